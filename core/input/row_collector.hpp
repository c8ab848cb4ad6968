#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/data_storage.hpp"
#include "core/data/feature_rows.hpp"

namespace signet {

/// Collects the features of successive samples: in memory up to storage.memory_max bytes, and
/// beyond that in a file. T is std::uint8_t or float.
template <typename T>
class RowCollector {
 public:
  RowCollector(std::size_t width, const DataStorage& storage)
      : width_(width), storage_(storage), bytes_max_(storage.memory_max) {}

  /// Prepares for this number of rows. If they do not fit into memory, all rows go to the file.
  void prepare(std::size_t rows) {
    if (rows > storage_.memory_max / sizeof(T) / width_) {
      bytes_max_ = std::min(bytes_max_, kBlockBytes);
    } else {
      tail_.reserve(rows * width_);
    }
  }
  /// Values that are not in the file yet. Callers append to them and then call flush(). The last
  /// row may be incomplete.
  std::vector<T>& tail() { return tail_; }
  /// Moves the rows to the file if there are too many. Fails like the file.
  Status flush() {
    const std::uint64_t bytes = std::uint64_t{tail_.size()} * sizeof(T);
    if (bytes <= bytes_max_) return {};
    bytes_max_ = std::min(bytes_max_, kBlockBytes);
    return write_tail();
  }

  /// Visits all rows in order, in blocks. `visit` may change a block, and then returns true.
  Status pass(const std::function<bool(std::span<T>)>& visit) {
    std::vector<T> block;
    const std::size_t most = std::max<std::size_t>(1, kBlockBytes / sizeof(T) / width_) * width_;
    for (std::uint64_t at = 0; at < written_; at += block.size()) {
      block.resize(static_cast<std::size_t>(std::min<std::uint64_t>(most, written_ - at)));
      const auto bytes = std::as_writable_bytes(std::span(block));
      if (auto done = file_->read(at * sizeof(T), bytes); !done) return done;
      if (!visit(block)) continue;
      if (auto done = file_->write(at * sizeof(T), bytes); !done) return done;
    }
    visit(tail_);
    return {};
  }

  Result<FeatureRows> finish() && {
    if (file_ == nullptr) {
      if (tail_.capacity() / 8 * 7 > tail_.size()) tail_.shrink_to_fit();
      return FeatureRows(std::move(tail_), width_);
    }
    if (auto done = write_tail(); !done) return done.error();
    return FeatureRows(std::move(file_), sizeof(T) == 1,
                       static_cast<std::size_t>(written_ / width_), width_);
  }

 private:
  static constexpr std::uint64_t kBlockBytes = std::uint64_t{1} << 20;

  Status write_tail() {
    if (file_ == nullptr) {
      auto opened = storage_.open_file();
      if (!opened) return opened.error();
      file_ = *std::move(opened);
    }
    const std::span<const T> rows = std::span(tail_).first(tail_.size() / width_ * width_);
    if (auto done = file_->write(written_ * sizeof(T), std::as_bytes(rows)); !done) return done;
    written_ += rows.size();
    // Unlike erase(), this frees the memory.
    tail_ = std::vector<T>(tail_.begin() + static_cast<std::ptrdiff_t>(rows.size()), tail_.end());
    return {};
  }

  std::size_t width_;
  const DataStorage& storage_;
  std::uint64_t bytes_max_;  // limit of tail_
  std::vector<T> tail_;
  std::shared_ptr<ValueFile> file_;  // null: all rows are in memory
  std::uint64_t written_ = 0;        // values
};

}  // namespace signet
