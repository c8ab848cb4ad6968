#include "cli/simulate/simulate_later_rows.hpp"

#include <utility>
#include <vector>

#include "coordinator/model/given_model.hpp"
#include "core/base/error.hpp"
#include "core/data/eras.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/fault_search.hpp"
#include "core/predict/alarms/log_judge.hpp"
#include "core/predict/alarms/quiet_blocks.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/own_levels.hpp"

namespace signet {
namespace simulate_later_rows_detail {

/// Gives the card the levels of the first rows, or of all if the log has none of those.
Status add_levels(const Dataset& log, std::int64_t until_ms, ModelCard& card) {
  std::vector<std::size_t> indices;
  for (std::size_t i = 0; i < log.size(); ++i)
    if (log.origins().ms[i] <= until_ms) indices.push_back(i);
  Dataset first = indices.size() < kGroupMin ? log : log.pick(indices);
  Normalisation order;
  order.columns = card.feature_names;
  if (auto aligned = first.align(order); !aligned) return aligned;
  return add_own_levels(first, card);
}

Status keep_training_rows(const Job& job, TrainedModel model, std::int64_t until_ms,
                          const std::string& path, const DataFiles& files, Dataset& log) {
  model.card.eras.clear();  // They may be those of another board.
  if (job.normalise == Normalise::Level)
    if (auto added = add_levels(log, until_ms, model.card); !added) return added;
  const ModelCard card = model.card;
  const auto alarms = LogJudge(std::move(model), job, path, files).alarms(log, until_ms);
  if (!alarms) return alarms.error();
  // The logs of other boards may begin before the model's training data.
  leave_out_rows_near_alarms(log, job, {kBeforeAllRows, until_ms}, *alarms, card);
  return check_rows_left(log, job.data);
}

/// Without a model in use, all unmarked rows are healthy.
Status keep_all_rows(const Job& job, SimulationData& data) {
  if (job.normalise != Normalise::Level) return {};
  for (SimulatedBoard& board : data.boards) {
    Dataset moved = *board.data;
    move_to_newest_era(moved, job.data);
    if (!moved.notes().eras.empty()) board.data = std::make_shared<const Dataset>(std::move(moved));
  }
  return {};
}

}  // namespace simulate_later_rows_detail

Status leave_out_rows_near_alarms(const SimulateCommand& command, const Job& job,
                                  SimulationData& data) {
  using simulate_later_rows_detail::keep_all_rows;
  if (!takes_labels_from_periods(job.data)) return {};
  if (job.start.empty()) return keep_all_rows(job, data);
  const auto file = read_file(start_path(job, command.job_file));
  const auto start = file ? read_shared_model(*file) : file.error();
  // Other files only give parameters, and their errors are those of the start.
  if (!start || !names_faults(start->card)) return keep_all_rows(job, data);
  const auto period = start->card.trained_period;
  if (!period) {
    log_warning(
        "the starting model does not say when its training data end, so all unmarked rows count as "
        "normal; to leave out those near its alarms, start from a board's model file");
    return keep_all_rows(job, data);
  }
  for (std::size_t i = 0; i < data.boards.size(); ++i) {
    SimulatedBoard& board = data.boards[i];
    if (board.data->size() == 0) continue;
    // Without --boards, one log was dealt out.
    const std::string& path = data.paths[data.paths.size() == 1 ? 0 : i].path;
    Dataset rest = *board.data;
    const Status kept = simulate_later_rows_detail::keep_training_rows(
        job, finished_model(start->card, start->parameters, nullptr), period->second, path,
        training_files(command), rest);
    if (!kept) return with_prefix("model.start: board " + board.name + ": ", kept.error());
    if (const std::uint32_t percent = rest.notes().left_out_percent; percent > 0)
      log_info(
          "{}: {} % of the rows are left out, because they are near alarms of the starting model",
          board.name, percent);
    board.data = std::make_shared<const Dataset>(std::move(rest));
  }
  return {};
}

}  // namespace signet
