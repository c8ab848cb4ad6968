#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/data/array.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// The samples of a file, or a block of them. `shape` is [samples, ...]; the values follow row by
/// row. Bytes stay bytes, all other types become float.
struct FeatureArray {
  std::vector<std::size_t> shape;
  std::variant<std::vector<std::uint8_t>, std::vector<float>> values;
  std::size_t before = 0, after = 0;  ///< the file's samples in other blocks

  std::size_t file_samples() const { return before + shape[0] + after; }
};

/// Checks the length of a file against its header, before memory is allocated for the values. Fails
/// with Malformed, naming both lengths.
Status check_file_size(const std::string& file, std::size_t there, std::size_t header_bytes,
                       std::span<const std::size_t> shape, std::size_t element_bytes);

/// Shape of a sample in an array [samples, ...]. It must suit `input`, unless that is empty: both
/// need the same number of values, and, without dimensions of 1, must be equal, or one of them
/// flat. Fails with Mismatch if there are no samples or features, or if the shapes differ.
Result<std::vector<std::size_t>> sample_shape_for(const std::string& file,
                                                  std::span<const std::size_t> shape,
                                                  std::span<const std::size_t> input);

/// Converts samples from [height, width, channels] to [channels, height, width]. `input` is the
/// shape that the model expects; it determines how flat samples are interpreted.
void put_channels_first(std::span<const std::size_t> input, FeatureArray& array);

/// Fails with Malformed at the first infinite value, naming its sample and position; `width` is the
/// number of values per sample, and `first` the number of the first sample. With independent rows,
/// such values become missing ones.
Status accept_values(Reading& reading, const std::string& file, std::span<float> values,
                     std::size_t width, std::size_t first = 0);
/// The same for an array that has samples.
Status accept_values(Reading& reading, const std::string& file, FeatureArray& array);

/// The largest label for `classes` classes that a 32-bit label can hold; `classes` must be above 0.
std::int64_t largest_label(std::size_t classes);

/// A label that is NaN in its file.
inline constexpr std::int64_t kMissingLabel = std::numeric_limits<std::int64_t>::min() + 1;

/// The labels of `file` for the `samples` of the file `features`; missing ones are -1. Fails with
/// Mismatch if their number differs, or at the first one that is no class; with independent rows,
/// such a label is missing.
Result<std::vector<std::int32_t>> checked_labels(const DataSpec& spec,
                                                 const Result<std::vector<std::int64_t>>& labels,
                                                 const std::string& file,
                                                 const std::string& features, std::size_t samples);

Error count_mismatch(const std::string& file, std::size_t count, const char* what,
                     const std::string& features, std::size_t samples);

/// `path` with `other` in place of `own` in its name. Fails with Missing if the name lacks `own`.
Result<std::string> file_beside(const std::string& path, const std::string& own,
                                const std::string& other);

/// Checks the first block and calls sink.begin(). Fails like accept_values().
Status begin_array(Reading& reading, const std::string& file, FeatureArray& array, RowSink& sink);
/// Passes its samples on. `labels` and `targets` are empty, or have entries for all samples of the
/// file.
Status add_array(const FeatureArray& array, std::span<const std::int32_t> labels,
                 std::span<const float> targets, RowSink& sink);

}  // namespace signet
