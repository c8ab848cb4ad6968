#include "coordinator/console/quality_rows.hpp"

#include <cmath>
#include <sstream>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/platform/terminal.hpp"

namespace signet {
namespace quality_rows_detail {

/// No row for an empty score.
std::string score_row(const char* label, const ModelScore& score, const Quality& q,
                      const std::string& about, ScoreStyle measure = ScoreStyle::Usual) {
  if (!score.loss && !score.accuracy) return "";
  return table_row(
      label, score_text(score, q.targets, measure) + (about.empty() ? "" : "  (" + about + ")"));
}

/// The best model is the one with the lowest loss, so a squared error is shown as well.
std::string with_rms(const ModelScore& score, const Quality& q,
                     ScoreStyle measure = ScoreStyle::Usual) {
  const std::string text = score_text(score, q.targets, measure);
  const auto rms = score.rms_error();
  return score.mean_error && rms ? text + ", RMS " + human_error(*rms) : text;
}

std::string row_unless_empty(const char* label, const std::string& text) {
  return text.empty() ? "" : table_row(label, text);
}

std::string rare_row(const RareClass& rare) {
  return table_row(
      "rare class",
      fmt::format("'{}': recall {:.1f} %{}  ({})", rare.name, 100 * rare.recall,
                  rare.precision ? fmt::format(", precision {:.1f} %", 100 * *rare.precision) : "",
                  counted(rare.samples, "sample")));
}

/// Breaks `text` between words, so that the table fits into 100 columns.
std::string wrapped_rows(std::string label, const std::string& text) {
  constexpr std::size_t kWidth = 68;
  std::istringstream words(text);
  std::string rows, line;
  for (std::string word; words >> word; line += (line.empty() ? "" : " ") + word) {
    if (line.empty() || line.size() + word.size() < kWidth) continue;
    rows += table_row(label, line);
    label.clear();
    line.clear();
  }
  return rows + table_row(label, line);
}

std::string false_alarms_row(const Quality& q) {
  return row_unless_empty("false alarms",
                          false_alarms_text(q.false_alarms, q.adapted.known(), q.is_of_faults));
}

/// The rows of the score itself. `about` follows its figure.
std::string score_rows(const Quality& q, const std::string& about) {
  if (!q.score.accuracy && !q.targets.empty())
    return table_row("test result", with_rms(q.score, q) + about);
  if (q.score.balanced_accuracy)
    return table_row("test result", score_figure(q.score, {}) + about) +
           table_row("test accuracy", score_figure({q.score.accuracy}, {}));
  return table_row(q.score.accuracy ? "test accuracy" : "test loss",
                   score_figure(q.score, q.targets) + about);
}

}  // namespace quality_rows_detail

std::string score_figure(const ModelScore& score, const std::vector<std::string>& targets,
                         ScoreStyle measure) {
  if (measure != ScoreStyle::Usual && score.accuracy)
    return wrong_in_1000(*score.accuracy) + " in 1,000";
  if (score.balanced_accuracy)
    return fmt::format("{:.2f} % balanced", 100 * *score.balanced_accuracy);
  if (score.accuracy) return fmt::format("{:.2f} %", 100 * *score.accuracy);
  if (score.mean_error) return human_error(*score.mean_error);
  if (!score.loss) return "-";
  return targets.empty() ? human_loss(*score.loss) : "RMS " + human_error(std::sqrt(*score.loss));
}

std::string score_text(const ModelScore& score, const std::vector<std::string>& targets,
                       ScoreStyle measure) {
  if (measure != ScoreStyle::Usual && score.accuracy)
    return fmt::format("{} {} in 1,000", wrong_in_1000(*score.accuracy), noun_of(measure));
  const std::string unit = targets.size() == 1 ? " " + targets.front() : "";
  if (score.mean_error) return "mean error " + human_error(*score.mean_error) + unit;
  if (score.accuracy || !score.loss) return score_figure(score, targets);
  if (targets.empty()) return "loss " + human_loss(*score.loss);
  return "RMS error " + human_error(std::sqrt(*score.loss)) + unit;
}

Audience stdout_audience() {
  return stdout_is_terminal() ? Audience::Terminal : Audience::Pipe;
}

std::string weakest_text(const WeakestClass& weakest, Audience audience, bool is_of_faults) {
  const bool says_nothing = weakest.all_are_found && !is_of_faults;
  if (!weakest.recall || (says_nothing && audience == Audience::Terminal)) return "";
  return fmt::format("'{}': recall {:.1f} %{}{}", weakest.name, 100 * *weakest.recall,
                     weakest.on_trained_rows ? " (on trained rows)" : "",
                     weakest.boards > 0 ? ", measured on " + counted(weakest.boards, "board") : "");
}

std::string false_alarms_text(const FalseAlarms& alarms, bool adapts, bool is_of_faults) {
  if (!alarms.in_1000) return "";
  const std::string samples = " held-out samples of '" + alarms.normal_class + "'";
  if (is_of_faults)
    return fmt::format("{}{} ({} in 1,000{})", false_alarms_count_text(alarms), samples,
                       per_1000_text(alarms.count() == 0 ? 0 : *alarms.in_1000),
                       adapts ? ", before the boards adapt the model" : "");
  std::string text = per_1000_text(*alarms.in_1000) + " in 1,000" + samples;
  if (alarms.samples < 1000) text += ", measured on only " + std::to_string(alarms.samples);
  return adapts ? text + " (before the boards adapt the model)" : text;
}

std::string new_classes_text(const std::vector<std::string>& classes) {
  return classes.empty() ? "" : names_text(classes) + ", which the last good run lacked";
}

std::string result_row(const Quality& q, Audience audience, const std::string& note) {
  using namespace quality_rows_detail;
  if (q.is_untested() && !q.is_of_faults)
    return table_row("test accuracy", "untested, because all held-out samples have one class");
  std::string about =
      q.boards == 0 ? "" : "on the held-out samples of " + counted(q.boards, "board");
  if (measure_of(q) == ScoreStyle::FalseAlarms && q.boards > 0) about += ", all normal";
  if (!note.empty()) about += (about.empty() ? "" : ", ") + note;
  if (!about.empty()) about = "  (" + about + ")";
  if (!q.is_of_faults) return score_rows(q, about);
  if (audience == Audience::Pipe) return false_alarms_row(q) + score_rows(q, about);
  if (q.false_alarms.in_1000) return false_alarms_row(q);
  return table_row("test result", score_text(q.score, {}, measure_of(q)) + about);
}

std::string subject_rows(const Quality& q, const std::string& file) {
  const std::string rows = file.empty() ? "" : table_row("result of", file);
  return q.is_of_network ? rows + table_row("network alone", kNetworkAlone) : rows;
}

std::string trivial_row(const Quality& q) {
  return quality_rows_detail::score_row("trivial answer", q.trivial, q, q.trivial_answer);
}

std::string warning_rows(const Quality& q) {
  std::string rows;
  for (const std::string& text : q.warnings)
    rows += quality_rows_detail::wrapped_rows("WARNING", text);
  return rows;
}

std::string quality_rows(const Quality& q, Audience audience) {
  using namespace quality_rows_detail;
  const ScoreStyle measure = measure_for(q, audience);
  const std::string adapted =
      "on held-out samples; adapted on " + counted(q.adapted_boards, "board");
  std::string rows = score_row("boards' own models", q.adapted, q, adapted, measure) +
                     (measure == ScoreStyle::Usual ? trivial_row(q) : "") +
                     score_row("starting model", q.start, q, "", measure);
  // Without a mistake, no board is the worst.
  if (measure == ScoreStyle::Usual || q.worst.accuracy < 1)
    rows += score_row("worst board", q.worst, q, q.worst_board, measure);
  if (const BoardVerdicts& boards = q.adapted_boards > 0 ? q.adapted_by_board : q.by_board;
      !q.score.accuracy && boards.better > 0 && boards.better < boards.judged)
    rows += table_row("better than trivial",
                      fmt::format("on {} of {} boards", boards.better, boards.judged));
  if (!q.is_of_faults) rows += false_alarms_row(q);  // see result_row()
  rows += row_unless_empty("weakest class", weakest_text(q.weakest, audience, q.is_of_faults)) +
          row_unless_empty("new classes", new_classes_text(q.new_classes));
  for (const RareClass& rare : q.rare_classes) rows += rare_row(rare);
  return rows + warning_rows(q);
}

std::string last_model_row(const ModelScore& last, const Quality& q, Audience audience) {
  if (!q.is_earlier) return "";
  return quality_rows_detail::score_row("last model", last, q,
                                        "the result is that of round " + std::to_string(q.round),
                                        measure_for(q, audience));
}

std::string best_row(const std::optional<KeptModel>& best, const Quality& q, Audience audience) {
  if (!best) return "";
  const std::string after = best->round == 0 ? "" : " after " + counted(best->round, "round");
  return table_row("best model",
                   best->path + "  (" +
                       quality_rows_detail::with_rms(best->score, q, measure_for(q, audience)) +
                       after + ")");
}

}  // namespace signet
