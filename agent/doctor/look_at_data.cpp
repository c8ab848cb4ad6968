#include <array>
#include <optional>
#include <set>

#include "agent/doctor/judgements.hpp"
#include "core/input/description.hpp"
#include "core/input/formats/csv.hpp"

namespace signet {

namespace look_at_data_detail {

using Level = Finding::Level;

std::string shape_text(const std::vector<std::size_t>& shape) {
  std::string text;
  for (const std::size_t size : shape) text += (text.empty() ? "" : "x") + std::to_string(size);
  return text;
}

Finding describe(const std::string& path, const std::string& format, const Dataset& data) {
  std::string text =
      path + ": " + std::to_string(data.size()) + " samples of " + shape_text(data.sample_shape());
  if (format == "csv") text += " columns";
  const std::set<std::int32_t> classes(data.labels().begin(), data.labels().end());
  if (!classes.empty())
    text += ", " + std::to_string(classes.size()) + " classes from " +
            std::to_string(*classes.begin()) + " to " + std::to_string(*classes.rbegin());
  if (data.targets_count() > 0) text += ", " + std::to_string(data.targets_count()) + " targets";
  return {"data", Level::Ok, text};
}

/// For a table, the contents of each column, because only the job knows their roles.
std::vector<std::string> details_of(const std::string& path, bool table, const Dataset& data,
                                    const ReadFile& read_file) {
  std::vector<std::string> lines = signet::describe(data);
  if (table)
    if (auto columns = describe_table(path, read_file)) lines = *std::move(columns);
  const auto more = reservations(data.notes());
  lines.insert(lines.end(), more.begin(), more.end());
  return lines;
}

DataSpec spec_of(const std::string& format, std::size_t classes) {
  DataSpec spec;
  spec.format = format;
  spec.classes = classes;
  return spec;
}

}  // namespace look_at_data_detail

Finding look_at_data(const std::string& path, const ReadFile& read_file, const ListFolder& list) {
  using look_at_data_detail::spec_of;
  constexpr std::size_t kAnyLabel = std::size_t{1} << 30;
  const std::array specs = {spec_of("idx", kAnyLabel), spec_of("idx", 0), spec_of("csv", 0),
                            spec_of("npy", kAnyLabel), spec_of("npy", 0)};
  for (const DataSpec& spec : specs) {
    const auto data = load_dataset(spec, path, Part::Train, read_file);
    const bool table = spec.format == "csv";
    if (data) {
      Finding finding = look_at_data_detail::describe(path, spec.format, *data);
      finding.details = look_at_data_detail::details_of(path, table, *data, read_file);
      return finding;
    }
    // The job is unknown here, and may ignore a column of words or use it as the label.
    if (table && data.error().message.ends_with(kIgnoreIt)) {
      Finding finding{"data", Finding::Level::Warning, data.error().message,
                      "nothing, where the job has that column in data.label or data.ignore"};
      if (auto lines = describe_table(path, read_file)) finding.details = *std::move(lines);
      return finding;
    }
    if (data.error().kind != ErrorKind::Missing)
      return problem_of("data", data.error(), ExitCode::Data);
  }
  if (list)
    if (auto pictures = look_at_pictures(path, {read_file, list})) return *std::move(pictures);
  return {"data", Finding::Level::Problem,
          path +
              " has no training data: none of train-images-idx3-ubyte, train.csv and "
              "train-features.npy, nor any with .gz, and no pictures in folders",
          "put this board's data there, or set path in [data] of the configuration",
          ExitCode::Data};
}

}  // namespace signet
