#include "core/input/arrays/feature_array.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/bytes/file_names.hpp"

namespace signet {
namespace {

std::vector<std::size_t> without_ones(std::span<const std::size_t> shape) {
  std::vector<std::size_t> kept;
  for (const std::size_t n : shape)
    if (n != 1) kept.push_back(n);
  return kept;
}

}  // namespace

Status check_file_size(const std::string& file, std::size_t there, std::size_t header_bytes,
                       std::span<const std::size_t> shape, std::size_t element_bytes) {
  const std::size_t room = std::numeric_limits<std::size_t>::max() - header_bytes;
  const auto count = element_count(shape);
  if (!count || *count > room / element_bytes)
    return error_in(
        {file}, ErrorKind::Malformed,
        "its header gives the shape " + shape_text(shape) + ", which is too large for this machine",
        "the header is damaged: copy the file again", Cause::Damaged);
  const std::size_t expected = header_bytes + *count * element_bytes;
  if (there == expected) return {};
  return error_in(
      {file}, ErrorKind::Malformed,
      "has " + std::to_string(there) + " bytes, but its header implies " + std::to_string(expected),
      there < expected ? "the file is truncated: copy it again"
                       : "the file has extra bytes at its end: copy it again",
      there < expected ? Cause::Truncated : Cause::None);
}

Result<std::vector<std::size_t>> sample_shape_for(const std::string& file,
                                                  std::span<const std::size_t> shape,
                                                  std::span<const std::size_t> input) {
  if (shape.empty() || shape[0] == 0)
    return error_in({file}, ErrorKind::Mismatch, "0 samples",
                    "an agent needs at least one sample to learn from", Cause::NoSamples);
  std::vector<std::size_t> sample(shape.begin() + 1, shape.end());
  if (sample.empty()) sample.push_back(1);
  const auto count = element_count(sample);
  if (!count || *count == 0)
    return error_in({file}, ErrorKind::Mismatch,
                    "samples of shape " + shape_text(sample) + " hold no features",
                    "a sample needs at least one feature");
  if (input.empty()) return sample;

  const std::string found =
      sample.size() > 1 ? "the shape " + shape_text(sample) : counted(*count, "feature");
  const auto wrong_shape = [&](std::string_view remedy) {
    return error_in({file}, ErrorKind::Mismatch,
                    "samples have " + found + ", but the job's model expects the input shape " +
                        shape_text(input),
                    remedy, Cause::WrongInputShape);
  };
  if (count != element_count(input))
    return wrong_shape("use data of that shape, or correct the job");
  const auto a = without_ones(sample), b = without_ones(input);
  if (a.size() > 1 && b.size() > 1 && a != b)
    return wrong_shape(
        "only the layout of the values differs; if your data has its channels last, set "
        "data.channels = \"last\" or save it with channels first; otherwise correct the job");
  return sample;
}

void put_channels_first(std::span<const std::size_t> input, FeatureArray& array) {
  std::vector<std::size_t>& shape = array.shape;
  if (shape.size() == 2 && input.size() == 3 && element_count(input) == shape[1])
    shape = {shape[0], input[1], input[2], input[0]};
  if (shape.size() != 4) return;  // A single channel has no dimension.
  const std::size_t channels = shape[3], pixels = shape[1] * shape[2];
  std::visit(
      [&](auto& values) {
        std::decay_t<decltype(values)> sample(pixels * channels);
        for (auto start = values.begin(); start != values.end() && !sample.empty();
             start += static_cast<std::ptrdiff_t>(sample.size())) {
          for (std::size_t i = 0; i < sample.size(); ++i)
            sample[i % channels * pixels + i / channels] = start[static_cast<std::ptrdiff_t>(i)];
          std::ranges::copy(sample, start);
        }
      },
      array.values);
  shape = {shape[0], channels, shape[1], shape[2]};
}

Status accept_values(Reading& reading, const std::string& file, std::span<float> values,
                     std::size_t width, std::size_t first) {
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (!std::isinf(values[i])) continue;
    if (has_independent_rows(reading.spec)) {
      reading.remark({file}, "values that are infinite or above 3.4e38 count as missing");
      values[i] = NAN;
      continue;
    }
    return error_in({file}, ErrorKind::Malformed,
                    "value " + std::to_string(i % width) + " of sample " +
                        std::to_string(first + i / width) + " is infinite or above 3.4e38",
                    "replace it or leave the sample out", Cause::NotFinite);
  }
  return {};
}

Status accept_values(Reading& reading, const std::string& file, FeatureArray& array) {
  auto* floats = std::get_if<std::vector<float>>(&array.values);
  if (floats == nullptr) return {};
  return accept_values(reading, file, *floats, floats->size() / array.shape[0], array.before);
}

std::int64_t largest_label(std::size_t classes) {
  SIGNET_CHECK(classes > 0, "labels without classes");
  constexpr std::size_t limit = std::numeric_limits<std::int32_t>::max();
  return static_cast<std::int64_t>(std::min(classes - 1, limit));
}

Error count_mismatch(const std::string& file, std::size_t count, const char* what,
                     const std::string& features, std::size_t samples) {
  return make_error(ErrorKind::Mismatch,
                    file + " has " + std::to_string(count) + " " + what + ", but " + features +
                        " has " + std::to_string(samples) + " samples",
                    "both files must come from the same data set: copy them again");
}

Result<std::vector<std::int32_t>> checked_labels(const DataSpec& spec,
                                                 const Result<std::vector<std::int64_t>>& labels,
                                                 const std::string& file,
                                                 const std::string& features, std::size_t samples) {
  if (!labels) return labels.error();
  if (labels->size() != samples)
    return count_mismatch(file, labels->size(), "labels", features, samples);
  const std::int64_t largest = largest_label(spec.classes);
  const std::vector<float> codes = missing_numbers(spec);
  std::vector<std::int32_t> kept;
  kept.reserve(samples);
  for (const std::int64_t label : *labels) {
    const bool is_class = label >= 0 && label <= largest;
    if (!is_class && label != kMissingLabel && !has_independent_rows(spec) &&
        std::ranges::count(codes, static_cast<float>(label)) == 0)
      return error_in(
          {file}, ErrorKind::Mismatch,
          "the label of sample " + std::to_string(kept.size()) + " is " + std::to_string(label) +
              ", but the labels allowed are 0 to " + std::to_string(largest),
          "number the classes from 0, or correct the job's number of classes", Cause::UnknownClass);
    kept.push_back(is_class ? static_cast<std::int32_t>(label) : -1);
  }
  return kept;
}

Result<std::string> file_beside(const std::string& path, const std::string& own,
                                const std::string& other) {
  std::string name = without_gz(name_part(path));
  const std::size_t at = lower_case(name).rfind(own);
  if (at != std::string::npos) return folder_part(path) + name.replace(at, own.size(), other);
  return error_in({path}, ErrorKind::Missing, "cannot find the matching file of labels or targets",
                  "name both files alike, with '" + own + "' in this file's name and '" + other +
                      "' in the other's");
}

Status begin_array(Reading& reading, const std::string& file, FeatureArray& array, RowSink& sink) {
  const auto shape = sample_shape_for(file, array.shape, {});
  if (!shape) return shape.error();
  if (auto finite = accept_values(reading, file, array); !finite) return finite;
  return sink.begin({file, *shape, {}, array.file_samples()});
}

Status add_array(const FeatureArray& array, std::span<const std::int32_t> labels,
                 std::span<const float> targets, RowSink& sink) {
  const std::size_t samples = array.shape[0], targets_count = targets.size() / array.file_samples();
  const std::size_t width =
      std::visit([](const auto& all) { return all.size(); }, array.values) / samples;
  for (std::size_t i = 0; i < samples; ++i) {
    const auto features = [&](const auto& all) {
      return FeatureView(std::span(all).subspan(i * width, width));
    };
    const std::size_t sample = array.before + i;
    InputRow row{sample + 1, std::visit(features, array.values),
                 targets.subspan(sample * targets_count, targets_count),
                 labels.empty() ? -1 : labels[sample]};
    if (auto added = sink.add(row); !added) return added;
  }
  return {};
}

}  // namespace signet
