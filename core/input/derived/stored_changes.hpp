#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/data/feature_rows.hpp"
#include "core/data/storage/packed_numbers.hpp"
#include "core/input/derived/deriver.hpp"
#include "core/input/derived/window_changes.hpp"

namespace signet {

/// The samples of data.derive = "changes" in about a fifth of their memory. It keeps the rows and
/// the few inputs that do not follow from them, and computes the others whenever they are read.
class StoredChanges final : public ValueFile {
 public:
  StoredChanges(const DataSpec& spec, const std::vector<std::string>& columns);

  /// The memory that it needs.
  std::uint64_t bytes_for(std::uint64_t rows, std::uint64_t samples) const {
    return sizeof(float) * (rows * columns_ + samples * kept_places_.size());
  }
  /// Takes the places of all rows that will be added.
  void prepare(const PackedList<SeriesPlace>& places, std::size_t samples);
  /// `sample` has the inputs of the sample that ends with this row, and is empty if none does.
  void add(const SeriesPlace& place, std::span<const float> row, std::span<const float> sample);
  /// Makes an input missing in all samples.
  void drop(std::size_t input) { dropped_.push_back(input); }

  bool is_on_disk() const override { return false; }
  Status write(std::uint64_t at, ByteView bytes) override;
  /// Reads whole samples.
  Status read(std::uint64_t at, std::span<std::byte> into) const override;

 private:
  struct Series {
    std::size_t end = 0;     ///< its next row goes to this row of rows_
    std::size_t length = 0;  ///< of its last window
  };

  WindowChanges window_;
  std::size_t columns_, length_, inputs_ = 0;
  std::vector<std::size_t> kept_places_, dropped_;
  std::map<std::uint32_t, Series> series_;
  std::vector<float> rows_;       // one series after the other
  std::vector<float> kept_;       // [samples, kept_places_]
  PackedNumbers ends_, lengths_;  // of each sample's window, in rows
};

}  // namespace signet
