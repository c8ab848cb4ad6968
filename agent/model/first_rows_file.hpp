#pragma once

#include <optional>
#include <string>

#include "agent/model/board_models.hpp"
#include "core/base/ids.hpp"
#include "core/job/job.hpp"
#include "core/predict/alarms/quiet_blocks.hpp"

namespace signet {

/// Remembers the end of a board's first rows (quiet_blocks.hpp) for a job with periods. They end
/// when the board first takes a model that it has trained. The file is apart from the models, so
/// that no rollback, edited job or damaged model moves the end. Any thread may use it.
///
/// A board with a model but without the file, as after an upgrade, takes the end of that model's
/// training data, or else the end of its log.
class FirstRowsFile {
 public:
  /// Both must outlive the object.
  FirstRowsFile(const BoardModels& files, const Job& job);

  /// None while all rows are first rows. `log` has all samples of the job.
  std::optional<FirstRows> find(const Dataset& log) const;
  /// True if the end is unknown, and is to be that of the present log; see find().
  bool awaits_log() const;

  /// The board has voted in `run`.
  void note_training(RunId run) const;
  /// To be called before a model of `run` goes into use. `is_own_replica`: it is no offer. `log` is
  /// null if the board cannot read it. Fails like write_file_atomically().
  Status note_taking(RunId run, bool is_own_replica, const Dataset* log) const;

 private:
  struct State {
    std::optional<FirstRows> first = {};
    RunId trained_run = {};  ///< the last one, while `first` is unknown
  };

  std::optional<State> read() const;
  Status write(const State& state) const;
  std::optional<ModelCard> inherited_model() const;
  std::optional<State> present_state(const Dataset* log) const;
  FirstRows rows_until(std::int64_t until_ms, const Dataset* log) const;

  const BoardModels& files_;
  const Job& job_;
  std::string path_;
};

}  // namespace signet
