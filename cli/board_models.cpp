#include "cli/board_models.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include <fmt/format.h>

#include "cli/runs_tables.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/alarm_words.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace board_models_detail {

std::string result_text(const ModelAnswer& model, const TextLayout& layout) {
  const ModelScore& score = model.score;
  if (model.is_of_faults && !layout.is_full())
    return score_text(score, {},
                      model.has_alarm_report() ? ScoreStyle::FalseAlarms : ScoreStyle::Mistakes);
  if (score.balanced_accuracy)
    return fmt::format("{:.1f} % balanced", 100 * *score.balanced_accuracy);
  if (score.accuracy) return fmt::format("{:.1f} %", 100 * *score.accuracy);
  if (score.mean_error) return "error " + short_number(*score.mean_error);
  return score.loss ? "loss " + short_number(*score.loss) : "-";
}

std::string live_text(const ModelAnswer& model) {
  if (!model.live_error || !model.live_trivial_error) return "-";
  return short_number(*model.live_error) + " (trivial " + short_number(*model.live_trivial_error) +
         ")";
}

std::string state_text(const ModelAnswer& model) {
  if (model.state == ModelState::Current && model.check == OfferCheck::NotCompared)
    return "current, not compared";
  switch (model.state) {
    case ModelState::Unknown: return "no model";
    case ModelState::Pending: return "run " + model.offered + " is offered";
    case ModelState::Declined: return "declined run " + model.offered;
    case ModelState::Failed: return "failed to take run " + model.offered;
    case ModelState::OtherData: return "has other data";
    case ModelState::NoFiles: return "saves no models";
    case ModelState::HeldBack: return "run " + model.offered + " is held back";
    case ModelState::Current:
    case ModelState::Private: break;
  }
  return to_string(model.state);
}

std::string contact_text(const BoardModelsAnswer& board) {
  if (board.connected) return "connected";
  return board.heard ? date_text(*board.heard) : "never";
}

std::string left_out_line(const BoardModelsAnswer& board, const ModelAnswer& model) {
  return fmt::format(
      "{}: {} % of its rows are anomalies that the job {} does not learn{}\n", board.name,
      model.left_out_percent, model.job,
      model.command.empty() ? "" : "; if they are normal, run `" + model.command + "`");
}

std::string alarm_lines(const BoardModelsAnswer& board, const ModelAnswer& model) {
  if (!model.alarms) return "";
  std::string text;
  for (const AlarmCount& one : model.alarms->classes)
    text += fmt::format("{}: unanswered alarms: {}\n", model.job,
                        alarms_text(board.name, one.name, one.count));
  if (!text.empty())
    text += fmt::format("{}: to confirm or dismiss them, run `signet alarms {}`\n", model.job,
                        name_word(board.name));
  return text;
}

/// For each job with periods, the rows that its boards name and leave out, and the silent boards.
std::string report_lines(std::span<const BoardModelsAnswer> boards) {
  std::map<std::string, std::vector<std::string>> silent;
  for (const BoardModelsAnswer& board : boards)
    for (const ModelAnswer& model : board.models) {
      if (model.alarms) silent.try_emplace(model.job);
      if (model.alarms_unknown) silent[model.job].push_back(board.name);
    }
  std::string text;
  for (const auto& [job, names] : silent) {
    if (const std::string shares = last_week_text(boards, job); !shares.empty())
      text += fmt::format("{}: {}\n", job, shares);
    if (const std::string shares = left_out_text(boards, job); !shares.empty())
      text += fmt::format("{}: rows near alarms are left out: {}\n", job, shares);
    if (!names.empty())
      text += fmt::format("{}: alarms are not reported by {}; `signet alarms` says why\n", job,
                          names_text(names));
  }
  return text;
}

TableRow row_of(const BoardModelsAnswer& board, const ModelAnswer& model,
                const TextLayout& layout) {
  const std::string& run = model.id.empty() ? model.run : model.id;
  return {model.job.empty() ? "-" : model.job,
          board.name,
          run.empty() ? "-" : run,
          date_text(model.since.value_or(0)),
          result_text(model, layout) + (model.loses_to_trivial ? " (worse than trivial)" : ""),
          live_text(model),
          state_text(model),
          contact_text(board)};
}

}  // namespace board_models_detail

Result<std::vector<BoardModelsAnswer>> ask_for_models(const CoordinatorLink& coordinator) {
  std::vector<BoardModelsAnswer> boards;
  for (bool more = true; more;) {
    auto part =
        coordinator.ask(models_question(boards.empty() ? "" : boards.back().name), read_models);
    if (!part) return part.error();
    std::ranges::move(part->boards, std::back_inserter(boards));
    more = part->more;
  }
  return boards;
}

std::string models_table(std::span<const BoardModelsAnswer> boards, const TextLayout& layout) {
  using namespace board_models_detail;
  if (boards.empty()) return "no boards yet\n";
  std::vector<TableRow> rows;
  std::string reasons;
  bool has_live_errors = false;
  for (const BoardModelsAnswer& board : boards) {
    if (board.models.empty()) {
      rows.push_back(row_of(board, ModelAnswer(), layout));
      constexpr std::size_t kStateColumn = 6;
      if (!board.retired_jobs.empty()) rows.back()[kStateColumn] = "its job is retired";
    }
    const bool has_own_job = std::ranges::any_of(
        board.models, [](const ModelAnswer& one) { return one.state != ModelState::OtherData; });
    for (const ModelAnswer& model : board.models) {
      if (has_own_job && model.state == ModelState::OtherData) continue;
      rows.push_back(row_of(board, model, layout));
      has_live_errors = has_live_errors || model.live_error;
      if (model.left_out_percent > 0) reasons += left_out_line(board, model);
      reasons += alarm_lines(board, model);
      const bool is_usual = model.state == ModelState::Current && model.check == OfferCheck::Usual;
      if (!is_usual && model.state != ModelState::OtherData && !model.reason.empty())
        reasons += fmt::format("{}{}: {}\n", board.name,
                               model.offered.empty() ? "" : ", run " + model.offered, model.reason);
    }
  }
  reasons += report_lines(boards);
  std::ranges::stable_sort(rows, {}, [](const TableRow& row) { return row.front(); });
  const bool all_connected = std::ranges::all_of(boards, &BoardModelsAnswer::connected);
  TextTable table({{"JOB"},
                   {"BOARD"},
                   {"RUN"},
                   {"SINCE", Shown::IfRoom},
                   {"RESULT"},
                   {"LIVE ERROR", shown_if(has_live_errors)},
                   {"STATE"},
                   {"LAST CONTACT", shown_if(!all_connected, Shown::IfRoom)}});
  for (TableRow& row : rows) table.add(std::move(row));
  if (!reasons.empty()) table.add_lines("\n" + reasons);
  return table.text(layout);
}

std::string offer_summary(std::span<const BoardModelsAnswer> boards, const std::string& id) {
  const std::map<ModelState, std::string> labels{
      {ModelState::Current, "in use on"},       {ModelState::Declined, "declined by"},
      {ModelState::Failed, "not yet taken by"}, {ModelState::Pending, "still offered to"},
      {ModelState::HeldBack, "held back from"}, {ModelState::Private, "received by"}};
  std::map<std::string, std::vector<std::string>> names;
  for (const BoardModelsAnswer& board : boards)
    for (const ModelAnswer& model : board.models)
      if (model.offered == id && labels.contains(model.state))
        names[labels.at(model.state)].push_back(board.name);
  std::string text;
  for (const auto& [label, of_label] : names)
    text += fmt::format("its model is {} {}\n", label, names_text(of_label));
  return text;
}

}  // namespace signet
