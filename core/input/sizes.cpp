#include "core/input/sizes.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/reading.hpp"
#include "core/input/rotated_logs.hpp"

namespace signet {
namespace {

class SizesSink final : public RowSink {
 public:
  Status begin(const RowLayout& layout) override {
    if (!shape.empty()) return {};
    shape = layout.shape;
    columns = layout.columns;
    return {};
  }
  Status add(InputRow& row) override {
    if (row.problem && !first_problem) first_problem = row.problem;
    if (row.problem) return {};
    ++rows;
    largest_label = std::max(largest_label, row.label);
    return {};
  }

  std::vector<std::size_t> shape;
  std::vector<std::string> columns;
  std::uint64_t rows = 0;
  std::int32_t largest_label = -1;
  std::optional<Error> first_problem;
};

/// Reads the first usable file of each class.
Status read_one_of_each_class(Reading& reading, const Sources& sources, SizesSink& sink) {
  std::set<std::string> done;
  for (const Source& source : sources.files) {
    if (done.contains(source.label) || (reading.has_labels() && source.label.empty())) continue;
    const std::uint64_t before = sink.rows;
    if (auto read = read_rows(reading, {{source}}, sink); !read) return read.error();
    if (sink.rows > before) done.insert(source.label);
  }
  return {};
}

Status check_free_text(const DataSizes& sizes, std::uint64_t samples, const std::string& path) {
  const auto counts = [&](const std::vector<std::string>& names) {
    return " (" + std::to_string(names.size()) + " different ones in " + std::to_string(samples) +
           " samples)";
  };
  if (is_free_text(sizes.classes.size(), samples))
    return error_in({path}, ErrorKind::Mismatch,
                    "nearly every sample has a different label" + counts(sizes.classes),
                    "correct data.label in the job, or list the classes in data.classes",
                    Cause::LabelsAreFreeText);
  for (const auto& [column, words] : sizes.words)
    if (is_free_text(words.size(), samples))
      return error_in(
          {path}, ErrorKind::Mismatch,
          "nearly every sample has a different word in the column " + quoted_text(column) +
              counts(words),
          "move the column to data.ignore, or list the words that matter in data.categories",
          Cause::WordsAreFreeText);
  return {};
}

Result<DataSizes> measure_sources(Reading reading, const std::string& path,
                                  const Sources& sources) {
  const DataSpec& spec = reading.spec;
  SizesSink sink;
  const bool of_files = format_named(spec.format).file_is_sample;
  const Status read =
      of_files ? read_one_of_each_class(reading, sources, sink) : read_rows(reading, sources, sink);
  if (!read) return read.error();
  const std::uint64_t samples = of_files ? sources.files.size() : sink.rows;
  if (sink.rows == 0)
    return sink.first_problem.value_or(error_in({path}, ErrorKind::Mismatch, "there are no samples",
                                                "at least one is needed", Cause::NoSamples));
  DataSizes sizes{.shape = std::move(sink.shape), .words = std::move(reading.found.notes.words)};
  if (spec.series.derives()) sizes.shape = {input_names(spec, sink.columns).size()};
  if (spec.series.keeps_windows())
    sizes.shape = {element_count(sizes.shape).value_or(0), 1, spec.series.rows};
  if (spec.gathers_classes) {
    sizes.classes = std::move(reading.found.notes.classes);
    sort_classes(sizes.classes);
  } else if (spec.classes == kClassesMax) {
    sizes.labels = static_cast<std::uint32_t>(sink.largest_label + 1);
  }
  if (auto plain = check_free_text(sizes, samples, path); !plain) return plain.error();
  return sizes;
}

}  // namespace

Result<DataSizes> measure_data(const DataSpec& spec, const std::string& path,
                               const DataFiles& files, Part part, ReadOptions options) {
  const auto format = find_format(spec.format);
  options.several = format && (*format)->file_is_sample;
  return read_part(spec, path, part, files, [&](const Sources& sources) {
    return measure_sources({spec, files, options}, path, sources);
  });
}

// Gathered words become inputs, and the model has outputs for the labels of unused rows, too.
bool can_measure_loaded(const DataSpec& spec, LoadedPart part) {
  const auto is_open = [](const Category& column) { return column.words.empty(); };
  if (std::ranges::any_of(spec.table.categories, is_open)) return false;
  if (spec.gathers_classes) return part.has_all_rows;
  return spec.classes != kClassesMax ||
         (part.has_all_rows && !part.is_shard && !spec.series.windows());
}

Result<DataSizes> measure_loaded(const DataSpec& spec, const std::string& path,
                                 const Dataset& data) {
  DataSizes sizes{.shape = {data.columns_count()}};
  if (spec.series.keeps_windows()) sizes.shape = {data.columns_count(), 1, spec.series.rows};
  if (spec.gathers_classes) {
    sizes.classes = data.notes().classes;
  } else if (spec.classes == kClassesMax && data.size() > 0) {
    sizes.labels = static_cast<std::uint32_t>(std::ranges::max(data.labels()) + 1);
  }
  const Status plain =
      check_free_text(sizes, data.notes().lines - data.notes().lines_left_out, path);
  return plain ? Result(std::move(sizes)) : plain.error();
}

DataSpec without_sizes(DataSpec spec) {
  spec.input.clear();
  spec.classes = std::min<std::size_t>(spec.classes, 1);
  return spec;
}

bool has_sizes_of(const Dataset& data, const DataSpec& spec) {
  const auto is_class = [&](std::int32_t label) { return std::cmp_less(label, spec.classes); };
  return (spec.input.empty() || element_count(spec.input) == data.features_count()) &&
         (spec.gathers_classes || std::ranges::all_of(data.labels(), is_class));
}

bool loads_alike(const Dataset& data, const DataSpec& loaded_with, const DataSpec& spec) {
  return without_sizes(spec) == without_sizes(loaded_with) && has_sizes_of(data, spec);
}

}  // namespace signet
