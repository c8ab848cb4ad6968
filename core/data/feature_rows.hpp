#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/data/storage/column_moments.hpp"

namespace signet {

/// A file for values that do not fit into memory. An interface, because this module does no I/O.
class ValueFile {
 public:
  virtual ~ValueFile() = default;

  /// Both fail with the error of the device, which names the file. Reading beyond the end fails,
  /// too.
  virtual Status write(std::uint64_t at, ByteView bytes) = 0;
  virtual Status read(std::uint64_t at, std::span<std::byte> into) const = 0;
  /// False if it computes the values from others in memory.
  virtual bool is_on_disk() const { return true; }
};

/// Raw values of consecutive rows.
using FeatureView = std::variant<std::span<const std::uint8_t>, std::span<const float>>;

/// Reusable memory for rows from a file.
struct RowBuffer {
  std::vector<std::uint8_t> bytes;
  std::vector<float> floats, row;
};

/// Removes rows from `values`, which are [is_left_out.size(), width] or empty.
template <typename T>
void erase_rows(std::vector<T>& values, const std::vector<bool>& is_left_out) {
  if (values.empty()) return;
  const std::size_t width = values.size() / is_left_out.size();
  std::size_t kept = 0;
  for (std::size_t row = 0; row < is_left_out.size(); ++row)
    for (std::size_t i = 0; i < width && !is_left_out[row]; ++i)
      values[kept++] = values[row * width + i];
  values.resize(kept);
}

/// The features of all samples without normalisation: bytes stay bytes, and missing values are NaN.
/// They are in memory, or in a file from which rows are read on demand.
class FeatureRows {
 public:
  using Values = std::variant<std::vector<std::uint8_t>, std::vector<float>>;

  /// No rows.
  FeatureRows() : FeatureRows(Values(), 1) {}
  /// `width` values per sample, at least 1. The number of values must be a multiple of it.
  FeatureRows(Values values, std::size_t width);
  /// The first `rows` samples of `file`, as bytes or as floats.
  FeatureRows(std::shared_ptr<const ValueFile> file, bool of_bytes, std::size_t rows,
              std::size_t width);

  std::size_t size() const { return size_; }
  bool are_bytes() const;
  /// True if these are all rows of their file in its order, or if they are in memory.
  bool is_whole() const { return file_ == nullptr || (all_ && order_.empty()); }
  /// Null if they are in a file.
  const Values* in_memory() const { return values_.get(); }

  bool is_on_disk() const { return file_ != nullptr && file_->is_on_disk(); }

  /// Rows [first, first + count), as a view of memory or of `buffer`. Valid until either changes.
  /// Fails like the file.
  Result<FeatureView> read(std::size_t first, std::size_t count, RowBuffer& buffer) const;
  /// The rows of `indices`, in that order.
  Result<FeatureView> read(std::span<const std::size_t> indices, RowBuffer& buffer) const;

  /// A copy of all values. Fails like the file.
  Result<Values> all_values() const;

  /// Visits all rows in order, in blocks. Fails like the file.
  Status for_each(const std::function<void(FeatureView)>& visit) const;
  /// The same for rows of floats.
  Status for_each_float(const std::function<void(std::span<const float>)>& visit) const;

  /// The moments of each column, around 0 or, for precise variances, around its mean. They are
  /// computed only once. Both fail like the file.
  Result<ColumnMoments> moments() const;
  Result<ColumnMoments> centred_moments() const;

  /// Value i of each row comes from place order[i].
  void reorder(const std::vector<std::size_t>& order);
  /// The rows of `indices`: copies if they are in memory, otherwise references to the file.
  FeatureRows pick(std::span<const std::size_t> indices) const;
  /// Lets `change` alter each row of floats. Rows in a file are altered whenever they are read, so
  /// that the file is not written again.
  using ChangeRow = std::function<void(std::size_t row, std::span<float> values)>;
  void change(ChangeRow change);

  /// Removes rows; in place, unless a copy of this object shares them.
  void leave_out(const std::vector<bool>& is_left_out);

 private:
  struct KnownMoments;

  void forget_moments();
  Status read_runs(std::span<const std::size_t> indices, std::span<std::byte> into) const;
  std::size_t row_bytes() const { return width_ * (of_bytes_ ? 1 : sizeof(float)); }
  void put_in_order(RowBuffer& buffer) const;

  std::shared_ptr<Values> values_;  // copies share them; null with a file
  std::size_t width_, size_;
  std::shared_ptr<KnownMoments> known_;  // shared by the copies with the same values
  // For rows in a file:
  std::shared_ptr<const ValueFile> file_;
  bool of_bytes_ = false;
  std::vector<std::uint32_t> picked_;  // row i is row picked_[i] of the file; empty: all rows
  bool all_ = true;
  std::vector<std::size_t> order_;  // of the values in a row; empty: as in the file
};

}  // namespace signet
