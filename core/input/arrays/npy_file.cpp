#include "core/input/arrays/npy_file.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <string_view>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/arrays/npy_header.hpp"

namespace signet {
namespace {

// Conversions from the types of files, saturating where C++ leaves the result undefined.
void keep_number(double from, float& to) {
  constexpr double largest = std::numeric_limits<float>::max();
  const bool beyond = std::abs(from) > largest;  // true for infinity, false for NaN
  to = beyond ? std::copysign(std::numeric_limits<float>::infinity(), from < 0 ? -1.0F : 1.0F)
              : static_cast<float>(from);
}
void keep_number(float from, float& to) {
  to = from;
}
void keep_number(std::uint8_t from, std::uint8_t& to) {
  to = from;
}
template <std::integral T>
void keep_number(T from, float& to) {
  to = static_cast<float>(from);
}
template <std::integral T>
void keep_number(T from, std::int64_t& to) {
  to = std::in_range<std::int64_t>(from) ? static_cast<std::int64_t>(from)
                                         : std::numeric_limits<std::int64_t>::max();
}
/// Values that are not integers are no labels; see kNoLabel.
constexpr std::int64_t kNoLabel = std::numeric_limits<std::int64_t>::min();
void keep_number(double from, std::int64_t& to) {
  constexpr double exact_max = 9007199254740992;  // 2^53
  const bool whole = std::abs(from) <= exact_max && std::trunc(from) == from;
  to = whole ? static_cast<std::int64_t>(from) : std::isnan(from) ? kMissingLabel : kNoLabel;
}
void keep_number(float from, std::int64_t& to) {
  keep_number(static_cast<double>(from), to);
}

/// IEEE 754 binary16, for which gcc 12 has no portable type.
struct Half {
  std::uint16_t bits;

  float value() const {
    const int exponent = bits >> 10 & 0x1F;
    const auto fraction = static_cast<float>(bits & 0x3FF);
    float size = std::ldexp(fraction, -24);
    if (exponent == 31)
      size = fraction == 0 ? std::numeric_limits<float>::infinity()
                           : std::numeric_limits<float>::quiet_NaN();
    else if (exponent > 0)
      size = std::ldexp(1024 + fraction, exponent - 25);
    return (bits & 0x8000) != 0 ? -size : size;
  }
};
template <typename To>
void keep_number(Half from, To& to) {
  keep_number(from.value(), to);
}

/// Iterates over an array in C order and returns the position of each element in the file.
class ElementPlaces {
 public:
  ElementPlaces(const std::vector<std::size_t>& shape, bool fortran_order)
      : shape_(shape), index_(shape.size()), steps_(shape.size()) {
    std::size_t step = 1;
    for (std::size_t i = 0; i < shape.size(); ++i) {
      const std::size_t axis = fortran_order ? i : shape.size() - 1 - i;
      steps_[axis] = step;
      step *= shape[axis];
    }
  }

  std::size_t next() {
    const std::size_t place = place_;
    for (std::size_t axis = shape_.size(); axis-- > 0;) {
      place_ += steps_[axis];
      if (++index_[axis] < shape_[axis]) break;
      place_ -= index_[axis] * steps_[axis];
      index_[axis] = 0;
    }
    return place;
  }

 private:
  const std::vector<std::size_t>& shape_;
  std::vector<std::size_t> index_, steps_;
  std::size_t place_ = 0;
};

template <typename From, typename To>
std::vector<To> convert_numbers(ByteView data, const NpyHeader& header) {
  std::vector<To> values(data.size() / sizeof(From));
  const auto convert = [&](std::size_t place, To& to) {
    keep_number(load_number<From>(data.data() + place * sizeof(From), header.big_endian), to);
  };
  if (!header.fortran_order) {
    for (std::size_t i = 0; i < values.size(); ++i) convert(i, values[i]);
    return values;
  }
  ElementPlaces places(header.shape, true);
  for (To& value : values) convert(places.next(), value);
  return values;
}

/// A type in files, and its conversion.
struct NpyType {
  std::string_view name;
  std::size_t width;
  std::vector<float> (*to_floats)(ByteView, const NpyHeader&);
  std::vector<std::int64_t> (*to_labels)(ByteView, const NpyHeader&);
};
template <typename T>
constexpr NpyType npy_type(std::string_view name) {
  return {name, sizeof(T), convert_numbers<T, float>, convert_numbers<T, std::int64_t>};
}
constexpr std::array kNpyTypes = {
    npy_type<float>("f4"),         npy_type<double>("f8"),        npy_type<Half>("f2"),
    npy_type<std::uint8_t>("u1"),  npy_type<std::int8_t>("i1"),   npy_type<std::uint16_t>("u2"),
    npy_type<std::int16_t>("i2"),  npy_type<std::uint32_t>("u4"), npy_type<std::int32_t>("i4"),
    npy_type<std::uint64_t>("u8"), npy_type<std::int64_t>("i8"),  npy_type<std::uint8_t>("b1")};

/// A .npy file whose length agrees with its header.
struct NpyFile {
  NpyHeader header;
  const NpyType* type = nullptr;
  ByteView data;
};

/// Text of the header, after magic number, version and length.
Result<std::string_view> npy_header_text(ByteView bytes, const std::string& file) {
  constexpr std::string_view magic = "\x93NUMPY";
  const std::string_view all(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  if (!all.starts_with(magic))
    return error_in({file}, ErrorKind::Malformed,
                    "not a .npy file, because it does not start with \\x93NUMPY",
                    "write it with "
                    "numpy.save");
  if (all.size() < 12)
    return error_in(
        {file}, ErrorKind::Malformed,
        "has only " + std::to_string(all.size()) + " bytes, but a .npy header has at least 12",
        "the file is truncated: copy it again", Cause::Truncated);
  const int major = std::to_integer<int>(bytes[6]);
  if (major < 1 || major > 3)
    return error_in({file}, ErrorKind::Malformed,
                    ".npy version " + std::to_string(major) + " is not known (only 1 to 3 are)",
                    "write it again with numpy.save");
  const std::size_t start = major == 1 ? 10 : 12;
  const std::size_t length = major == 1 ? load_number<std::uint16_t>(bytes.data() + 8, false)
                                        : load_number<std::uint32_t>(bytes.data() + 8, false);
  if (length > all.size() - start)
    return error_in({file}, ErrorKind::Malformed,
                    "its header should have " + std::to_string(length) + " bytes, but has only " +
                        std::to_string(all.size() - start),
                    "the file is truncated: copy it again", Cause::Truncated);
  return all.substr(start, length);
}

const NpyType* npy_type_of(const NpyHeader& header) {
  for (const NpyType& type : kNpyTypes)
    if (type.name == header.type) return &type;
  return nullptr;
}

/// `bytes` may be only the start of a file of `size` bytes.
Result<NpyFile> open_npy(ByteView bytes, std::size_t size, const std::string& file) {
  const auto text = npy_header_text(bytes, file);
  if (!text) return text.error();
  auto header = read_npy_header(*text);
  if (!header)
    return error_in({file}, ErrorKind::Malformed,
                    "its header " + quoted_text(*text) + " cannot be read",
                    "write it again with numpy.save");
  const NpyType* const type = npy_type_of(*header);
  if (type == nullptr)
    return error_in({file}, ErrorKind::Mismatch,
                    "its numbers have the unsupported type " + quoted_text(header->type),
                    "save them as floats (f2 to f8), integers (i1 to i8, u1 to u8) or booleans "
                    "(b1), for example with astype('float32')");
  const auto start = static_cast<std::size_t>(
      reinterpret_cast<const std::byte*>(text->data() + text->size()) - bytes.data());
  if (auto fits = check_file_size(file, size, start, header->shape, type->width); !fits)
    return fits.error();
  return NpyFile{*std::move(header), type, bytes.subspan(start)};
}

}  // namespace

Result<NpyFeatures> NpyFeatures::open(std::string file, std::size_t size, Bytes start,
                                      ReadMore more) {
  NpyFeatures features;
  features.file_ = std::move(file);
  features.more_ = std::move(more);
  features.size_ = size;
  features.read_ = start.size();
  features.bytes_ = std::move(start);
  const auto lacks_header = [&] {
    const auto text = npy_header_text(features.bytes_, features.file_);
    return !text && text.error().cause == Cause::Truncated;
  };
  for (std::size_t count = 128; features.read_ < features.size_; count = 2 * features.read_) {
    if (auto filled = features.fill(count); !filled) return filled.error();
    if (!lacks_header()) break;
  }
  auto npy = open_npy(features.bytes_, features.size_, features.file_);
  if (!npy) return npy.error();
  features.header_ = std::move(npy->header);
  features.used_ = features.bytes_.size() - npy->data.size();
  features.data_bytes_ = features.size_ - features.used_;
  return features;
}

Status NpyFeatures::fill(std::size_t count) {
  if (bytes_.size() - used_ >= count) return {};
  bytes_.erase(bytes_.begin(),
               bytes_.begin() + static_cast<std::ptrdiff_t>(std::exchange(used_, 0)));
  bytes_.reserve(std::min(count, size_));
  while (bytes_.size() < count && read_ < size_) {
    const auto piece = more_();
    if (!piece) return piece.error();
    bytes_.insert(bytes_.end(), piece->begin(), piece->end());
    read_ += piece->size();
    if (piece->empty() || read_ > size_) size_ = read_;
  }
  return {};
}

Result<FeatureArray> NpyFeatures::next() {
  constexpr std::size_t kBlockBytes = std::size_t{1} << 16;
  FeatureArray array{header_.shape, {}, samples_done_};
  std::size_t bytes = data_bytes_;
  if (!header_.fortran_order && !array.shape.empty() && bytes > 0) {
    const std::size_t sample_bytes = bytes / array.shape[0], left = array.shape[0] - samples_done_;
    samples_done_ += array.shape[0] = std::min(left, kBlockBytes / sample_bytes + 1);
    array.after = left - array.shape[0];
    bytes = array.shape[0] * sample_bytes;
  }
  if (auto filled = fill(bytes); !filled) return filled.error();
  if (bytes_.size() - used_ < bytes)
    return error_in({file_}, ErrorKind::Malformed, "became shorter while it was read",
                    "write it under another name, and then rename it", Cause::Truncated);
  const ByteView data = ByteView(bytes_).subspan(std::exchange(used_, used_ + bytes), bytes);
  if (header_.type == "u1") {
    array.values = convert_numbers<std::uint8_t, std::uint8_t>(data, header_);
  } else {
    array.values = npy_type_of(header_)->to_floats(data, header_);
  }
  if (array.after == 0) bytes_ = Bytes();
  return array;
}

Result<std::vector<std::int64_t>> parse_npy_labels(ByteView bytes, const std::string& file,
                                                   bool skips_fractions) {
  const auto npy = open_npy(bytes, bytes.size(), file);
  if (!npy) return npy.error();
  const std::vector<std::size_t>& shape = npy->header.shape;
  if (shape.empty() || element_count(std::span(shape).subspan(1)) != std::size_t{1})
    return error_in({file}, ErrorKind::Mismatch,
                    "labels must be one number per sample, but these have the shape (" +
                        shape_text(shape) + ")",
                    "if they are one-hot, save their argmax(axis=1)");
  auto labels = npy->type->to_labels(npy->data, npy->header);
  if (skips_fractions) std::ranges::replace(labels, kNoLabel, kMissingLabel);
  const auto none = std::ranges::find(labels, kNoLabel);
  if (none != labels.end()) {
    const auto at = static_cast<std::size_t>(none - labels.begin());
    return error_in(
        {file}, ErrorKind::Mismatch,
        "the label of sample " + std::to_string(at) + " is " +
            value_text(double{npy->type->to_floats(npy->data, npy->header)[at]}) +
            ", which is not an integer",
        "number the classes from 0, or set data.targets to predict numbers instead of classes",
        Cause::UnknownClass);
  }
  return labels;
}

Result<TargetArray> parse_npy_targets(ByteView bytes, const std::string& file) {
  auto npy = open_npy(bytes, bytes.size(), file);
  if (!npy) return npy.error();
  auto values = npy->type->to_floats(npy->data, npy->header);
  return TargetArray{std::move(npy->header.shape), std::move(values)};
}

}  // namespace signet
