#include "core/data/storage/row_collector.hpp"

#include <algorithm>
#include <utility>

namespace signet {

constexpr std::uint64_t kCollectedBlockBytes = std::uint64_t{1} << 20;

template <typename T>
Result<std::span<const T>> RowCollector<T>::Cursor::next() {
  while (rest_.size() < rows_.width_) {
    if (frees_ && block_ > rows_.blocks_in_file())
      rows_.blocks_[block_ - rows_.blocks_in_file() - 1] = std::vector<T>();
    const auto block = rows_.read_block(block_++, buffer_);
    if (!block) return block.error();
    rest_ = *block;
  }
  return std::exchange(rest_, rest_.subspan(rows_.width_)).first(rows_.width_);
}

template <typename T>
RowCollector<T>::RowCollector(std::size_t width, DataStorage storage)
    : width_(width), storage_(std::move(storage)), blocks_(1) {
  const std::size_t unit = std::max<std::size_t>(width, 1);
  block_values_ = (std::size_t{kCollectedBlockBytes} / sizeof(T) + unit - 1) / unit * unit;
}

template <typename T>
void RowCollector<T>::prepare(std::size_t rows) {
  if (rows > storage_.memory_max / sizeof(T) / width_) {
    storage_.memory_max = std::min(storage_.memory_max, kCollectedBlockBytes);
  } else {
    blocks_.back().reserve(rows * width_);
  }
}

template <typename T>
Status RowCollector<T>::add(std::span<const T> values) {
  if (blocks_.back().size() + values.size() > std::max(block_values_, blocks_.back().capacity()))
    blocks_.emplace_back().reserve(block_values_);
  blocks_.back().insert(blocks_.back().end(), values.begin(), values.end());
  held_ += values.size();
  return held_ * sizeof(T) <= storage_.memory_max ? Status() : write_blocks();
}

template <typename T>
Status RowCollector<T>::pass(const std::function<bool(std::span<T>)>& visit) {
  std::vector<T> buffer;
  for (std::size_t number = 0; number < blocks_in_file() + blocks_.size(); ++number) {
    const auto block = read_block(number, buffer);
    if (!block) return block.error();
    if (!visit(*block) || number >= blocks_in_file()) continue;
    const std::uint64_t at = std::uint64_t{number} * block_values_ * sizeof(T);
    if (auto done = file_->write(at, std::as_bytes(*block)); !done) return done;
  }
  return {};
}

template <typename T>
Result<std::vector<T>> RowCollector<T>::take_all() && {
  if (written_ == 0 && blocks_.size() == 1 && blocks_[0].capacity() / 2 <= held_)
    return std::move(blocks_[0]);
  std::vector<T> all;
  all.reserve(static_cast<std::size_t>(written_ + held_));
  all.resize(static_cast<std::size_t>(written_));
  if (file_ != nullptr)
    if (auto done = file_->read(0, std::as_writable_bytes(std::span(all))); !done)
      return done.error();
  for (std::vector<T>& block : blocks_) {
    all.insert(all.end(), block.begin(), block.end());
    block = std::vector<T>();
  }
  return all;
}

template <typename T>
Result<FeatureRows> RowCollector<T>::finish() && {
  const std::size_t width = width_;
  if (file_ == nullptr) return FeatureRows(*std::move(*this).take_all(), width);
  if (auto done = write_blocks(); !done) return done.error();
  return FeatureRows(std::move(file_), sizeof(T) == 1, static_cast<std::size_t>(written_ / width),
                     width);
}

template <typename T>
std::size_t RowCollector<T>::blocks_in_file() const {
  return static_cast<std::size_t>((written_ + block_values_ - 1) / block_values_);
}

template <typename T>
Result<std::span<T>> RowCollector<T>::read_block(std::size_t number, std::vector<T>& buffer) {
  if (number >= blocks_in_file()) return std::span(blocks_.at(number - blocks_in_file()));
  const std::uint64_t at = std::uint64_t{number} * block_values_;
  buffer.resize(static_cast<std::size_t>(std::min<std::uint64_t>(block_values_, written_ - at)));
  if (auto done = file_->read(at * sizeof(T), std::as_writable_bytes(std::span(buffer))); !done)
    return done.error();
  return std::span(buffer);
}

template <typename T>
Status RowCollector<T>::write_blocks() {
  if (file_ == nullptr) {
    auto opened = storage_.open_file();
    if (!opened) return opened.error();
    file_ = *std::move(opened);
  }
  for (const std::vector<T>& block : blocks_) {
    if (auto done = file_->write(written_ * sizeof(T), std::as_bytes(std::span(block))); !done)
      return done;
    written_ += block.size();
  }
  blocks_ = std::vector<std::vector<T>>(1);
  held_ = 0;
  storage_.memory_max = std::min(storage_.memory_max, kCollectedBlockBytes / 4);
  return {};
}

template class RowCollector<std::uint8_t>;
template class RowCollector<float>;

}  // namespace signet
