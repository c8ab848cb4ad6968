#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/data_storage.hpp"
#include "core/data/feature_rows.hpp"

namespace signet {

/// Collects rows of equal width: in memory up to storage.memory_max bytes, and beyond that all in a
/// file. T is std::uint8_t or float. Functions fail like the file.
template <typename T>
class RowCollector {
 public:
  /// Reads the rows in order, after all were added.
  class Cursor {
   public:
    /// With `frees`, it frees the rows behind it, which nobody may read any more.
    Cursor(RowCollector& rows, bool frees) : rows_(rows), frees_(frees) {}
    /// There must be another row. It is valid until the next call.
    Result<std::span<const T>> next();

   private:
    RowCollector& rows_;
    bool frees_;
    std::size_t block_ = 0;
    std::vector<T> buffer_;
    std::span<const T> rest_;
  };

  RowCollector(std::size_t width, DataStorage storage);

  /// Expects this number of rows. If they do not fit into memory, all go to the file. Otherwise,
  /// they get one block, which finish() need not copy, but a Cursor cannot free in parts.
  void prepare(std::size_t rows);
  /// Appends whole rows.
  Status add(std::span<const T> values);
  /// Visits all rows in order, in blocks. `visit` may change a block, and then returns true.
  Status pass(const std::function<bool(std::span<T>)>& visit);

  /// All values in memory, whatever the limit is.
  Result<std::vector<T>> take_all() &&;
  Result<FeatureRows> finish() &&;

 private:
  std::size_t blocks_in_file() const;
  Result<std::span<T>> read_block(std::size_t number, std::vector<T>& buffer);
  Status write_blocks();

  std::size_t width_, block_values_;
  DataStorage storage_;
  std::shared_ptr<ValueFile> file_;
  // They follow the values of the file. A single vector would double its memory when it grows.
  std::vector<std::vector<T>> blocks_;
  std::uint64_t written_ = 0, held_ = 0;  // values in the file and in blocks_
};

extern template class RowCollector<std::uint8_t>;
extern template class RowCollector<float>;

}  // namespace signet
