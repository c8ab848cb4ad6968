#pragma once

#include <concepts>
#include <type_traits>

#include "coordinator/control/answers.hpp"
#include "coordinator/control/model_alarms.hpp"
#include "coordinator/round/evaluation/class_recall.hpp"
#include "core/base/mistakes.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

// The fields of each answer with their keys, for writing and reading: calls `visit(key, field)`.
// `Answer` is the struct, const for writing. visit.later() is for fields that the first release
// does not write. A struct with a function each_field() can be a field of another one.

/// `Value` is `Kind`, with or without const.
template <typename Value, typename Kind>
concept Is = std::same_as<std::remove_const_t<Value>, Kind>;

template <typename Answer, typename Visit>
void each_finding_field(Answer& a, Visit&& visit) {
  visit.later("weakest_class", a.weakest.name);
  visit.later("weakest_recall", a.weakest.recall);
  visit.later("weakest_on_trained_rows", a.weakest.on_trained_rows);
  visit.later("weakest_boards", a.weakest.boards);
  visit.later("finds_all_classes", a.weakest.all_are_found);
  visit.later("normal_class", a.false_alarms.normal_class);
  visit.later("false_alarms_in_1000", a.false_alarms.in_1000);
  visit.later("normal_samples", a.false_alarms.samples);
  visit.later("new_classes", a.new_classes);
  visit.later("is_of_faults", a.is_of_faults);
}

template <typename Answer, typename Visit>
void each_adapted_field(Answer& a, Visit&& visit) {
  visit.later("adapted_accuracy", a.adapted.accuracy);
  visit.later("adapted_loss", a.adapted.loss);
  visit.later("adapted_mean_error", a.adapted.mean_error);
}

template <typename Counts, typename Visit>
void each_traffic_field(Counts& traffic, Visit&& visit) {
  visit.later("bytes_up_per_agent", traffic.up);
  visit.later("bytes_down_per_agent", traffic.down);
}

template <typename Answer, typename Visit>
void each_standing_field(Answer& a, Visit&& visit) {
  visit.later("standing", a.standing);
  visit.later("withheld", a.withheld);
  visit.later("losses", a.losses);
  visit.later("declined_by", a.declined_by);
  visit.later("good", a.good);
  visit.later("is_declined", a.is_declined);
}

template <typename Answer, typename Visit>
void each_status_field(Answer& a, Visit&& visit) {
  visit("job", a.job);
  visit("run", a.run);
  visit("state", a.state);
  visit("waiting", a.waiting);
  visit("round", a.round);
  visit("rounds", a.rounds);
  visit("agents_wanted", a.agents_wanted);
  visit("agents_known", a.agents_known);
  visit("agents_live", a.agents_live);
  visit("agents_ready", a.agents_ready);
  visit("quorum", a.quorum);
  visit("votes", a.votes);
  visit("answers", a.answers);
  visit("awaited_count", a.awaited_count);
  visit("awaited", a.awaited);
  visit("deadline_s", a.deadline_s);
  visit("rate", a.rate);
  visit("train_loss", a.train_loss);
  visit("test_accuracy", a.test.accuracy);
  visit("loss_ratio", a.loss_ratio);
  visit("refused", a.refused);
  visit("bytes_up", a.bytes_up);
  visit("bytes_down", a.bytes_down);
  visit("training_s", a.training_s);
  visit("uptime_s", a.uptime_s);
  visit("ended", a.ended);
  visit.later("test_loss", a.test.loss);
  visit.later("model", a.model);
  visit.later("holdout_accuracy", a.holdout.accuracy);
  visit.later("holdout_loss", a.holdout.loss);
  visit.later("holdout_boards", a.holdout_boards);
  visit.later("holdout_classes", a.holdout_classes);
  visit.later("holdout_worst", a.holdout_worst_board);
  visit.later("holdout_worst_accuracy", a.holdout_worst.accuracy);
  visit.later("holdout_worst_loss", a.holdout_worst.loss);
  visit.later("quality", a.quality);
  visit.later("id", a.id);
  visit.later("serving", a.serving);
  visit.later("problem", a.problem);
  visit.later("rule", a.rule);
  visit.later("test_classes", a.test_classes);
  visit.later("confusion", a.confusion);
  visit.later("differences", a.differences);
  visit.later("best_model", a.best_model);
  visit.later("best_accuracy", a.best.accuracy);
  visit.later("best_loss", a.best.loss);
  visit.later("privacy_epsilon", a.privacy_epsilon);
  visit.later("privacy_delta", a.privacy_delta);
  visit.later("privacy_spent", a.privacy_spent);
  visit.later("test_mean_error", a.test.mean_error);
  visit.later("holdout_mean_error", a.holdout.mean_error);
  visit.later("holdout_worst_mean_error", a.holdout_worst.mean_error);
  visit.later("best_balanced_accuracy", a.best.balanced_accuracy);
  visit.later("best_mean_error", a.best.mean_error);
  visit.later("holdout_share", a.holdout_share);
  visit.later("outcome", a.outcome);
  visit.later("slow_boards", a.slow_boards);
  visit.later("jobs", a.jobs);
  visit.later("unknown_boards", a.unknown_boards);
  each_standing_field(a.judged, visit);
  visit.later("continued", a.continued);
  visit.later("model_outcome", a.model_outcome);
  visit.later("offered_model", a.offered_model);
  visit.later("retired_jobs", a.retired_jobs);
  each_traffic_field(a.traffic, visit);
}

void each_field(Is<ClassRecall> auto& a, auto&& visit) {
  visit("name", a.name);
  visit("recall", a.recall);
  visit("boards", a.boards);
  visit.later("board_count", a.board_count);
  visit.later("held_out_boards", a.held_out_boards);
}

void each_field(Is<AlarmCount> auto& a, auto&& visit) {
  visit("name", a.name);
  visit("days", a.days);
  visit("newest_age_days", a.newest_age_days);
  visit.later("count", a.count);
}

void each_field(Is<JobHealth> auto& a, auto&& visit) {
  visit("name", a.name);
  visit("healthy", a.healthy);
  visit("text", a.text);
  visit("good_run", a.good_run);
  visit("good_time", a.good_time);
  visit("boards", a.boards);
  visit("missing", a.missing);
  visit("absent", a.absent);
  visit("odd", a.odd);
  visit("stale", a.stale);
  visit.later("problems", a.problems);
  visit.later("deployed_run", a.deployed_run);
  visit.later("overdue_after_s", a.overdue_after_s);
  visit.later("last_run", a.last_run);
  visit.later("losses", a.losses);
}

void each_field(Is<JobProblem> auto& a, auto&& visit) {
  visit("problem", a.kind);
  visit("text", a.text);
  visit("boards", a.boards);
  visit.later("needs_action", a.needs_action);
  visit.later("remedy", a.remedy);
  visit.later("command", a.command);
}

void each_field(Is<Quality> auto& a, auto&& visit) {
  // Not "round": scripts search the text of the status for that key.
  visit("evaluated_round", a.round);
  visit("accuracy", a.score.accuracy);
  visit("loss", a.score.loss);
  visit("trivial", a.trivial_answer);
  visit("trivial_accuracy", a.trivial.accuracy);
  visit("trivial_loss", a.trivial.loss);
  visit("classes", a.classes);
  visit("mean_recall", a.mean_recall);
  visit("rare_classes", a.rare_classes);
  visit("worst_board", a.worst_board);
  visit("worst_accuracy", a.worst.accuracy);
  visit("worst_loss", a.worst.loss);
  visit("start_accuracy", a.start.accuracy);
  visit("start_loss", a.start.loss);
  visit("start_train_loss", a.start_train_loss);
  visit("warnings", a.warnings);
  visit.later("mean_error", a.score.mean_error);
  visit.later("trivial_mean_error", a.trivial.mean_error);
  visit.later("worst_mean_error", a.worst.mean_error);
  visit.later("start_mean_error", a.start.mean_error);
  visit.later("targets", a.targets);
  visit.later("evaluated_samples", a.samples);
  visit.later("evaluated_boards", a.boards);
  each_adapted_field(a, visit);
  visit.later("adapted_boards", a.adapted_boards);
  visit.later("judged_boards", a.by_board.judged);
  visit.later("better_boards", a.by_board.better);
  visit.later("unclear_boards", a.by_board.unclear);
  visit.later("adapted_judged_boards", a.adapted_by_board.judged);
  visit.later("adapted_better_boards", a.adapted_by_board.better);
  visit.later("adapted_unclear_boards", a.adapted_by_board.unclear);
  visit.later("far_boards", a.far_boards);
  visit.later("is_earlier", a.is_earlier);
  visit.later("is_of_network", a.is_of_network);
  visit.later("untested_classes", a.untested_classes);
  visit.later("balanced_accuracy", a.score.balanced_accuracy);
  visit.later("trivial_balanced_accuracy", a.trivial.balanced_accuracy);
  visit.later("loss_has_risen", a.loss_has_risen);
  visit.later("end_train_loss", a.end_train_loss);
  each_finding_field(a, visit);
}

void each_field(Is<RareClass> auto& a, auto&& visit) {
  visit("name", a.name);
  visit("samples", a.samples);
  visit("recall", a.recall);
  visit("precision", a.precision);
}

void each_field(Is<ClassAnswer> auto& a, auto&& visit) {
  visit("name", a.name);
  visit("samples", a.samples);
  visit("accuracy", a.accuracy);
  visit("taken_for", a.taken_for);
}

void each_field(Is<ColumnDifference> auto& a, auto&& visit) {
  visit("board", a.board);
  visit("column", a.column);
  visit("mean", a.mean);
  visit("usual_mean", a.usual_mean);
  visit("usual_deviation", a.usual_deviation);
}

template <typename Budget, typename Visit>
void each_budget_field(Budget& budget, Visit&& visit) {
  visit.later("epsilon_max", budget.limit);
  visit.later("epsilon_total", budget.spent);
  visit.later("epsilon_left", budget.left);
}

template <typename Answer, typename Visit>
void each_agent_field(Answer& a, Visit&& visit) {
  visit("name", a.name);
  visit("key", a.key);
  visit("state", a.state);
  visit("heard_s", a.heard_s);
  visit("votes", a.votes);
  visit("abstentions", a.abstentions);
  visit("last_abstention", a.last_abstention);
  visit("late", a.late);
  visit("refused", a.refused);
  visit("resyncs", a.resyncs);
  visit("response_s", a.response_s);
  visit("mismatch", a.mismatch);
  visit("wrong_signs", a.wrong_signs);
  visit("weight", a.weight);
  visit("remark", a.remark);
  visit.later("holdout_accuracy", a.holdout.accuracy);
  visit.later("holdout_loss", a.holdout.loss);
  visit.later("holdout_samples", a.holdout_samples);
  visit.later("heat_c", a.heat_c);
  visit.later("load", a.load);
  visit.later("paused", a.paused);
  visit.later("failed", a.failed);
  visit.later("epsilon_spent", a.epsilon_spent);
  each_budget_field(a.budget, visit);
  visit.later("holdout_mean_error", a.holdout.mean_error);
  each_adapted_field(a, visit);
  each_board_finding(a.findings, visit);
}

void each_field(Is<BoardResult> auto& a, auto&& visit) {
  visit("name", a.name);
  visit("holdout_samples", a.holdout_samples);
  visit("accuracy", a.score.accuracy);
  visit("loss", a.score.loss);
  visit("remark", a.remark);
  visit.later("mean_error", a.score.mean_error);
  visit.later("votes", a.votes);
  visit.later("abstentions", a.abstentions);
  visit.later("late", a.late);
  visit.later("mismatch", a.mismatch);
  each_adapted_field(a, visit);
  each_board_finding(a.findings, visit);
}

void each_field(Is<BoardFindings> auto& findings, auto&& visit) {
  each_board_finding(findings, visit);
}

void each_field(Is<ClassMistakes> auto& a, auto&& visit) {
  visit("samples", a.samples);
  visit("wrong", a.wrong);
}

void each_field(Is<Drift> auto& d, auto&& visit) {
  visit("column", d.column);
  visit("from_ms", d.from.clock_ms);
  visit("from_offset_min", d.from.offset_min);
  visit("to_ms", d.to.clock_ms);
  visit("to_offset_min", d.to.offset_min);
}

void each_field(Is<AlarmReport> auto& a, auto&& visit) {
  visit("left_out_percent", a.left_out_percent);
  visit.later("unanswered_in_1000", a.unanswered_in_1000);
  visit.if_any("drift", a.drift);
}

void each_field(Is<ModelAlarms> auto& a, auto&& visit) {
  visit("left_out_percent", a.left_out_percent);
  visit("classes", a.classes);
  visit.later("unanswered_in_1000", a.unanswered_in_1000);
}

}  // namespace signet
