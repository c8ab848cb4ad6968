#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/simulate/simulate_command.hpp"
#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/job/job.hpp"
#include "simulation/boards.hpp"

namespace signet {

/// A file or folder with training data.
struct BoardPath {
  std::string name, path;
  std::uint64_t later_rows = 0;                         ///< see paths_for_backtest()
  std::map<std::string, std::uint64_t> end_lines = {};  ///< see DataFiles

  bool operator==(const BoardPath&) const = default;
};

/// The files of this machine, as the training may see them.
DataFiles training_files(const SimulateCommand& command, const BoardPath& board = {});

/// The boards in the folder of --boards: each file or folder, except hidden ones and `test`. If
/// some files have an ending of the format, the other files are left out, with a line in `remarks`.
/// A board has the name of its file without the ending; characters that an agent's name cannot have
/// become "-". Fails with Missing if there is no board.
Result<std::vector<BoardPath>> find_boards(const std::string& folder, const std::string& format,
                                           const std::optional<std::string>& test,
                                           const ListFolder& list,
                                           std::vector<std::string>& remarks);

/// Path of the training data: that of the command line, or for idx the folder of Debian's package
/// dataset-fashion-mnist. Fails with Missing if neither is given or exists.
Result<std::string> data_folder(const SimulateCommand& command, const Job& job);

/// The boards of --boards, or else the one path that is dealt out, without a name.
Result<std::vector<BoardPath>> training_paths(const SimulateCommand& command, const Job& job);

/// The sizes of each board's data and of the test data, for a job that leaves them open.
struct FleetSizes {
  std::vector<DataSizes> boards;
  DataSizes test;
};
Result<FleetSizes> measure_fleet(const SimulateCommand& command, const Job& job,
                                 const std::vector<BoardPath>& paths);

/// The refusal of a job with periods whose boards have only its normal class. Logs the marks that
/// are not used.
Error error_without_faults(const SimulateCommand& command, const Job& job,
                           const std::vector<BoardPath>& paths, const FleetSizes& sizes);

struct SimulationData {
  SimulatedBoards boards;
  std::optional<Dataset> test;
  std::vector<BoardPath> paths = {};  ///< see training_paths()
};

/// Loads the data of `paths` and the test data, and logs what was read.
Result<SimulationData> load_simulation_data(const SimulateCommand& command, const Job& job,
                                            const std::vector<BoardPath>& paths);

}  // namespace signet
