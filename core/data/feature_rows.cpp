#include "core/data/feature_rows.hpp"

#include <algorithm>
#include <atomic>
#include <cstring>
#include <numeric>
#include <optional>
#include <utility>

#include "core/base/check.hpp"

namespace signet {
namespace {

/// Size of the blocks for reading all rows.
constexpr std::size_t kBlockBytes = std::size_t{1} << 20;

/// Reorders the values of each row: value i comes from place order[i].
template <typename T>
void move_values(std::vector<T>& values, std::span<const std::size_t> order, std::vector<T>& row) {
  row.resize(order.size());
  for (std::size_t start = 0; start < values.size(); start += order.size()) {
    for (std::size_t i = 0; i < order.size(); ++i) row[i] = values[start + order[i]];
    std::ranges::copy(row, values.begin() + static_cast<std::ptrdiff_t>(start));
  }
}

}  // namespace

struct FeatureRows::KnownMoments {
  /// Keeps the first result. Threads that ask at the same time each compute their own.
  class Kept {
   public:
    Result<ColumnMoments> of(const FeatureRows& rows, std::vector<double> centres) {
      if (is_ready_ && moments_) return *moments_;
      ColumnMoments found(std::move(centres));
      const Status read = rows.for_each([&found](const FeatureView& some) {
        std::visit([&found](const auto& raw) { found.add(raw); }, some);
      });
      if (!read) return read.error();
      if (!is_claimed_.exchange(true)) {
        moments_ = found;
        is_ready_ = true;
      }
      return found;
    }

   private:
    std::atomic<bool> is_claimed_ = false, is_ready_ = false;
    std::optional<ColumnMoments> moments_;
  };

  Kept around_zero, around_means;
};

void FeatureRows::forget_moments() {
  known_ = std::make_shared<KnownMoments>();
}

Result<ColumnMoments> FeatureRows::moments() const {
  return known_->around_zero.of(*this, std::vector<double>(width_));
}

Result<ColumnMoments> FeatureRows::centred_moments() const {
  const auto plain = moments();
  if (!plain) return plain.error();
  std::vector<double> means(width_);
  for (std::size_t i = 0; i < width_; ++i) means[i] = plain->count(i) > 0 ? plain->mean(i) : 0;
  return known_->around_means.of(*this, std::move(means));
}

FeatureRows::FeatureRows(Values values, std::size_t width)
    : values_(std::make_shared<Values>(std::move(values))), width_(width), size_(0) {
  SIGNET_CHECK(width > 0, "a sample needs at least one feature");
  const std::size_t count = std::visit([](const auto& raw) { return raw.size(); }, *values_);
  SIGNET_CHECK(count % width == 0, "features end inside a sample");
  size_ = count / width;
  forget_moments();
}

FeatureRows::FeatureRows(std::shared_ptr<const ValueFile> file, bool of_bytes, std::size_t rows,
                         std::size_t width)
    : width_(width), size_(rows), file_(std::move(file)), of_bytes_(of_bytes) {
  SIGNET_CHECK(width > 0 && file_ != nullptr, "a sample needs at least one feature");
  forget_moments();
}

bool FeatureRows::are_bytes() const {
  return file_ == nullptr ? std::holds_alternative<std::vector<std::uint8_t>>(*values_) : of_bytes_;
}

Result<FeatureView> FeatureRows::read(std::size_t first, std::size_t count,
                                      RowBuffer& buffer) const {
  SIGNET_CHECK(first <= size_ && count <= size_ - first, "rows that are not there");
  if (file_ == nullptr)
    return std::visit(
        [&](const auto& raw) {
          return FeatureView(std::span(raw).subspan(first * width_, count * width_));
        },
        *values_);
  const auto read_into = [&](auto& values) -> Result<FeatureView> {
    values.resize(count * width_);
    const auto into = std::as_writable_bytes(std::span(values));
    if (auto done = file_->read(std::uint64_t{first} * row_bytes(), into); !done)
      return done.error();
    return FeatureView(std::span(std::as_const(values)));
  };
  if (is_whole()) return of_bytes_ ? read_into(buffer.bytes) : read_into(buffer.floats);
  std::vector<std::size_t> indices(count);
  std::iota(indices.begin(), indices.end(), first);
  return read(indices, buffer);
}

Result<FeatureView> FeatureRows::read(std::span<const std::size_t> indices,
                                      RowBuffer& buffer) const {
  const std::size_t count = indices.size() * width_;
  if (are_bytes()) {
    buffer.bytes.resize(count);
  } else {
    buffer.floats.resize(count);
  }
  if (file_ != nullptr) {
    const auto into = of_bytes_ ? std::as_writable_bytes(std::span(buffer.bytes))
                                : std::as_writable_bytes(std::span(buffer.floats));
    if (auto done = read_runs(indices, into); !done) return done.error();
    put_in_order(buffer);
  } else {
    const auto copy = [&](const auto& from, auto& to) {
      for (std::size_t i = 0; i < indices.size(); ++i)
        std::copy_n(from.data() + indices[i] * width_, width_, to.data() + i * width_);
    };
    if (const auto* bytes = std::get_if<std::vector<std::uint8_t>>(values_.get());
        bytes != nullptr) {
      copy(*bytes, buffer.bytes);
    } else {
      copy(std::get<std::vector<float>>(*values_), buffer.floats);
    }
  }
  if (are_bytes()) return FeatureView(std::span<const std::uint8_t>(buffer.bytes));
  return FeatureView(std::span<const float>(buffer.floats));
}

Result<FeatureRows::Values> FeatureRows::all_values() const {
  RowBuffer buffer;
  std::vector<std::size_t> indices(size_);
  std::iota(indices.begin(), indices.end(), std::size_t{0});
  if (auto rows = read(indices, buffer); !rows) return rows.error();
  if (are_bytes()) return Values(std::move(buffer.bytes));
  return Values(std::move(buffer.floats));
}

/// Reads consecutive rows with one call.
Status FeatureRows::read_runs(std::span<const std::size_t> indices,
                              std::span<std::byte> into) const {
  const auto place = [&](std::size_t i) {
    return all_ ? std::uint64_t{indices[i]} : std::uint64_t{picked_[indices[i]]};
  };
  for (std::size_t first = 0; first < indices.size();) {
    std::size_t end = first + 1;
    while (end < indices.size() && place(end) == place(end - 1) + 1) ++end;
    const auto part = into.subspan(first * row_bytes(), (end - first) * row_bytes());
    if (auto done = file_->read(place(first) * row_bytes(), part); !done) return done;
    first = end;
  }
  return {};
}

void FeatureRows::put_in_order(RowBuffer& buffer) const {
  if (order_.empty()) return;
  SIGNET_CHECK(!of_bytes_, "only tables have columns in an order of their own");
  move_values(buffer.floats, order_, buffer.row);
}

Status FeatureRows::for_each(const std::function<void(FeatureView)>& visit) const {
  RowBuffer buffer;
  const std::size_t most = file_ == nullptr ? std::max<std::size_t>(1, size_)
                                            : std::max<std::size_t>(1, kBlockBytes / row_bytes());
  for (std::size_t first = 0; first < size_; first += most) {
    const auto rows = read(first, std::min(most, size_ - first), buffer);
    if (!rows) return rows.error();
    visit(*rows);
  }
  return {};
}

Status FeatureRows::for_each_float(const std::function<void(std::span<const float>)>& visit) const {
  return for_each([&](const FeatureView& rows) { visit(std::get<std::span<const float>>(rows)); });
}

void FeatureRows::reorder(const std::vector<std::size_t>& order) {
  SIGNET_CHECK(order.size() == width_, "an order has one entry for each value of a row");
  forget_moments();
  if (file_ == nullptr) {
    Values moved = *values_;
    std::visit(
        [&](auto& raw) {
          std::decay_t<decltype(raw)> row;
          move_values(raw, order, row);
        },
        moved);
    values_ = std::make_shared<Values>(std::move(moved));
    return;
  }
  std::vector<std::size_t> changed = order;
  for (std::size_t& from : changed)
    if (!order_.empty()) from = order_[from];
  order_ = std::move(changed);
}

FeatureRows FeatureRows::pick(std::span<const std::size_t> indices) const {
  for (const std::size_t index : indices) SIGNET_CHECK(index < size_, "a sample that is not there");
  if (file_ == nullptr)
    return std::visit(
        [&](const auto& raw) {
          std::decay_t<decltype(raw)> picked(indices.size() * width_);
          for (std::size_t i = 0; i < indices.size(); ++i)
            std::copy_n(raw.data() + indices[i] * width_, width_, picked.data() + i * width_);
          return FeatureRows(std::move(picked), width_);
        },
        *values_);
  FeatureRows rows = *this;
  rows.forget_moments();
  rows.picked_.clear();
  rows.picked_.reserve(indices.size());
  for (const std::size_t index : indices)
    rows.picked_.push_back(all_ ? static_cast<std::uint32_t>(index) : picked_[index]);
  rows.all_ = false;
  rows.size_ = indices.size();
  return rows;
}

namespace {

/// Whole rows of floats from another file, changed.
class ChangedFile final : public ValueFile {
 public:
  ChangedFile(std::shared_ptr<const ValueFile> file, std::size_t width,
              FeatureRows::ChangeRow change)
      : file_(std::move(file)), width_(width), change_(std::move(change)) {}

  bool is_on_disk() const override { return file_->is_on_disk(); }
  Status write(std::uint64_t /*at*/, ByteView /*bytes*/) override {
    return Error{ErrorKind::Denied, "changed rows cannot be written"};
  }

  Status read(std::uint64_t at, std::span<std::byte> into) const override {
    if (auto done = file_->read(at, into); !done) return done;
    std::vector<float> row(width_);
    const std::size_t bytes = width_ * sizeof(float);
    for (std::size_t i = 0; i < into.size(); i += bytes) {
      std::memcpy(row.data(), &into[i], bytes);
      change_(static_cast<std::size_t>((at + i) / bytes), row);
      std::memcpy(&into[i], row.data(), bytes);
    }
    return {};
  }

 private:
  std::shared_ptr<const ValueFile> file_;
  std::size_t width_;
  FeatureRows::ChangeRow change_;
};

}  // namespace

void FeatureRows::change(ChangeRow change) {
  SIGNET_CHECK(!are_bytes(), "rows of floats");
  forget_moments();
  if (values_) {
    if (values_.use_count() > 1) values_ = std::make_shared<Values>(*values_);
    const std::span values(std::get<std::vector<float>>(*values_));
    for (std::size_t row = 0; row < size_; ++row) change(row, values.subspan(row * width_, width_));
    return;
  }
  std::vector<std::uint32_t> own_rows(picked_.empty() ? 0 : std::ranges::max(picked_) + 1);
  for (std::uint32_t row = 0; row < picked_.size(); ++row) own_rows[picked_[row]] = row;
  auto in_file = [own_rows = std::move(own_rows), order = order_, change = std::move(change)](
                     std::size_t row, std::span<float> values) {
    if (!own_rows.empty()) row = own_rows[row];
    if (order.empty()) return change(row, values);
    std::vector<float> ordered(values.size());
    for (std::size_t i = 0; i < order.size(); ++i) ordered[i] = values[order[i]];
    change(row, ordered);
    for (std::size_t i = 0; i < order.size(); ++i) values[order[i]] = ordered[i];
  };
  file_ = std::make_shared<ChangedFile>(std::move(file_), width_, std::move(in_file));
}

void FeatureRows::leave_out(const std::vector<bool>& is_left_out) {
  const auto kept =
      static_cast<std::size_t>(std::count(is_left_out.begin(), is_left_out.end(), false));
  if (values_.use_count() == 1) {
    std::visit([&](auto& raw) { erase_rows(raw, is_left_out); }, *values_);
    size_ = kept;
    forget_moments();
    return;
  }
  std::vector<std::size_t> indices;
  indices.reserve(kept);
  for (std::size_t row = 0; row < size_; ++row)
    if (!is_left_out[row]) indices.push_back(row);
  *this = pick(indices);
}

}  // namespace signet
