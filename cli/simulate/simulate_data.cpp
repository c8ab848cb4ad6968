#include "cli/simulate/simulate_data.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/name.hpp"
#include "core/base/shell_word.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/description.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/load.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/periods/unused_marks.hpp"
#include "core/input/sizes.hpp"
#include "core/job/board_figures.hpp"
#include "core/job/privacy_checks.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace simulate_data_detail {

constexpr const char* kFashionMnist = "/usr/share/datasets/fashion-mnist";
constexpr std::size_t kNameMax = 58;  // leaves room for a number

bool is_folder(const std::string& entry) {
  return entry.ends_with('/');
}

std::string board_name(const std::string& entry) {
  const std::string stem = is_folder(entry)
                               ? entry.substr(0, entry.size() - 1)
                               : std::filesystem::path(without_gz(entry)).stem().string();
  std::string name;
  for (const char c : stem) {
    if (is_name(std::string(1, c))) {
      name += c;
    } else if (!name.ends_with('-')) {
      name += '-';
    }
  }
  return name == "-" ? "board" : name.substr(0, kNameMax);
}

std::string unique_name(const std::string& wanted, std::set<std::string>& taken) {
  std::string name = wanted;
  for (int number = 2; !taken.insert(name).second; ++number)
    name = wanted + "-" + std::to_string(number);
  return name;
}

bool is_same_file(const std::string& a, const std::string& b) {
  std::error_code missing;
  return std::filesystem::equivalent(a, b, missing);
}

Status check_exists(const char* option, const std::string& path) {
  if (exists(path) || stands_for_files(path, list_folder)) return {};
  return Error{ErrorKind::Missing, std::string(option) + ": there is no " + path};
}

Result<Dataset> load_training(const SimulateCommand& command, const Job& job,
                              const BoardPath& board, bool describes) {
  auto data = load_dataset(training_data_spec(job), board.path, Part::Train,
                           training_files(command, board));
  if (!data) return data;
  const std::string who = board.name.empty() ? "" : board.name + ": ";
  if (describes) {
    for (const std::string& line : describe(*data, job.data)) log_info("{}{}", who, line);
  } else {
    log_info("{}{} samples", who, data->size());
  }
  for (const std::string& line : reservations(data->notes())) log_warning("{}{}", who, line);
  if (const std::string doubt = normalisation_warning(job, *data); !doubt.empty())
    log_warning("{}{}", who, doubt);
  return data;
}

Result<SimulatedBoards> load_boards(const SimulateCommand& command, const Job& job,
                                    const std::vector<BoardPath>& paths) {
  SimulatedBoards boards;
  for (const BoardPath& board : paths) {
    auto data = load_training(command, job, board, boards.empty());
    if (!data) return data.error();
    if (!command.boards_folder) return deal_out(job, *data, command.options.split);
    boards.push_back({board.name, std::make_shared<const Dataset>(*std::move(data))});
  }
  return boards;
}

/// Calls read(path, part) for the data of --test, or else for the test files in the folder of
/// --data. None if there are no such data.
template <typename T, typename Read>
Result<std::optional<T>> read_test(const SimulateCommand& command, const std::string& training,
                                   Read read) {
  const bool given = command.test_path.has_value();
  if (!given && command.boards_folder) return std::optional<T>();
  Result<T> test =
      read(command.test_path.value_or(training), given ? Part::Evaluation : Part::Test);
  if (!test && !given && test.error().kind == ErrorKind::Missing) return std::optional<T>();
  if (!test) return test.error();
  return std::optional<T>(*std::move(test));
}

}  // namespace simulate_data_detail

DataFiles training_files(const SimulateCommand& command, const BoardPath& board) {
  DataFiles files = files_in_encoding(command.encoding);
  files.end = command.test_from;
  files.end_lines = board.end_lines;
  return files;
}

Result<std::vector<BoardPath>> find_boards(const std::string& folder, const std::string& format,
                                           const std::optional<std::string>& test,
                                           const ListFolder& list,
                                           std::vector<std::string>& remarks) {
  using namespace simulate_data_detail;
  const std::string root = as_folder(folder);
  auto entries = list(root);
  if (!entries)
    return with_remedy(with_prefix("--boards: ", entries.error()),
                       "give a folder that contains one file or subfolder for each board");
  std::erase_if(*entries, [&](const std::string& entry) {
    return is_system_file(entry) || is_period_file(entry) ||
           (test && is_same_file(root + entry, *test));
  });
  const Format& known = format_named(format);
  const auto has_ending = [&](const std::string& entry) {
    return !known.file_is_sample && known.has_ending(entry);
  };
  // A board reads the rotated versions of its table.
  const std::set<std::string> names(entries->begin(), entries->end());
  std::erase_if(*entries, [&](const std::string& entry) {
    const std::string log = unrotated(with_rotation_last(entry));
    return known.has_columns() && log != without_gz(entry) && has_ending(log) &&
           names.contains(log);
  });
  const bool any_file = !known.file_is_sample && std::ranges::none_of(*entries, has_ending) &&
                        std::ranges::none_of(*entries, is_folder);
  std::vector<BoardPath> boards;
  std::vector<std::string> others;
  std::set<std::string> taken;
  for (const std::string& entry : *entries) {
    if (is_folder(entry) || any_file || has_ending(entry)) {
      boards.push_back({unique_name(board_name(entry), taken), root + entry});
    } else {
      others.push_back(entry);
    }
  }
  if (boards.empty())
    return Error{ErrorKind::Missing,
                 "--boards: the folder " + folder +
                     " has no boards; put the data of each board into its own " +
                     (known.file_is_sample ? "" : "file or ") + "subfolder"};
  if (!others.empty())
    remarks.push_back("--boards: these files are ignored: " + names_text(others));
  return boards;
}

Result<std::string> data_folder(const SimulateCommand& command, const Job& job) {
  using simulate_data_detail::kFashionMnist;
  if (command.data_path) {
    if (auto there = simulate_data_detail::check_exists("--data", *command.data_path); !there)
      return there.error();
    return *command.data_path;
  }
  if (job.data.format != "idx")
    return Error{ErrorKind::Missing,
                 "--data or --boards is needed; only jobs with data.format = \"idx\" have a "
                 "default data set"};
  if (exists(kFashionMnist)) return std::string(kFashionMnist);
  return Error{ErrorKind::Missing,
               std::string("the default data folder ") + kFashionMnist +
                   " is missing; install Debian's package dataset-fashion-mnist, or give "
                   "another folder with --data DIR"};
}

Result<std::vector<BoardPath>> training_paths(const SimulateCommand& command, const Job& job) {
  if (command.test_path)
    if (auto there = simulate_data_detail::check_exists("--test", *command.test_path); !there)
      return there.error();
  if (!command.boards_folder) {
    const auto folder = data_folder(command, job);
    if (!folder) return folder.error();
    return std::vector<BoardPath>{{"", *folder}};
  }
  std::vector<std::string> remarks;
  auto boards = find_boards(
      *command.boards_folder, job.data.format, command.test_path,
      [&](const std::string& folder) {
        auto entries = list_folder(folder);
        if (entries) std::erase(*entries, job.data.series.known_file);
        // The reading of its board remarks on such a file.
        if (entries && takes_labels_from_periods(job.data))
          std::erase_if(*entries, is_misnamed_period_file);
        return entries;
      },
      remarks);
  for (const std::string& line : remarks) log_warning("{}", line);
  return boards;
}

Result<FleetSizes> measure_fleet(const SimulateCommand& command, const Job& job,
                                 const std::vector<BoardPath>& paths) {
  const auto measure = [&](const std::string& path, Part part) {
    return measure_data(job.data, path, training_files(command), part);
  };
  FleetSizes sizes;
  for (const BoardPath& board : paths) {
    auto measured = measure_data(job.data, board.path, training_files(command, board), Part::Train);
    if (!measured) return measured.error();
    sizes.boards.push_back(*std::move(measured));
  }
  const auto test =
      simulate_data_detail::read_test<DataSizes>(command, paths.front().path, measure);
  if (!test) return test.error();
  sizes.test = test->value_or(DataSizes());
  return sizes;
}

Error error_without_faults(const SimulateCommand& command, const Job& job,
                           const std::vector<BoardPath>& paths, const FleetSizes& sizes) {
  bool has_marks = false;
  for (std::size_t i = 0; i < paths.size(); ++i)
    for (const std::string& remark :
         unused_marks(job.data, paths[i].path, sizes.boards.at(i), training_files(command))) {
      log_warning("{}", remark);
      has_marks = true;
    }
  if (command.test_from)
    return make_error(ErrorKind::Mismatch,
                      "no fault is marked before --test-from, so there is nothing to learn",
                      "choose a date after the first marked fault");
  if (has_marks)
    return make_error(ErrorKind::Mismatch,
                      "no marked fault can be used, so there is nothing to learn",
                      "correct what the warnings above name");
  const std::string& log = paths.front().path;
  return make_error(ErrorKind::Mismatch, "no fault is marked, so there is nothing to learn",
                    "copy a board's table of periods beside its log, such as " +
                        period_table_of_path(log, list_folder) + ", or mark a fault there, as in " +
                        "`signet-agent label --data " + shell_word(log) + " FROM TO CLASS`");
}

Result<SimulationData> load_simulation_data(const SimulateCommand& command, const Job& job,
                                            const std::vector<BoardPath>& paths) {
  auto boards = simulate_data_detail::load_boards(command, job, paths);
  if (!boards) return boards.error();
  auto test = simulate_data_detail::read_test<Dataset>(
      command, paths.front().path, [&](const std::string& path, Part part) {
        auto data = load_dataset(job.data, path, part, training_files(command));
        if (data)
          for (const std::string& line : reservations(data->notes()))
            log_warning("test data: {}", line);
        return data;
      });
  if (!test) return test.error();
  if (const std::string doubt = test_data_warning(job); *test && !doubt.empty())
    log_warning("{}", doubt);
  return SimulationData{*std::move(boards), *std::move(test), paths};
}

}  // namespace signet
