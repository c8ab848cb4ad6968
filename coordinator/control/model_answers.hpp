#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/control/model_alarms.hpp"
#include "coordinator/control/run_list.hpp"
#include "coordinator/deployment/alarm_book.hpp"
#include "coordinator/deployment/deployments.hpp"
#include "core/base/result.hpp"

namespace signet {

// Fields are the keys of `signet models --json`, which docs/formats.md lists.

/// The model of one job on one board.
struct ModelAnswer {
  std::string job;  ///< "" in the only entry of an agent that takes no offers, while there are none
  ModelState state = {};
  std::string reason = {};   ///< why the board has not taken the offer
  std::string offered = {};  ///< the run of the newest offer, as in `signet runs`; "": none
  // The model in use; "" and nullopt if there is none, or if it is not known:
  std::string id = {};                     ///< its run, as in `signet runs`
  std::string run = {};                    ///< 16 hexadecimal digits
  std::optional<std::int64_t> since = {};  ///< seconds since 1970
  ModelScore score = {};                   ///< on the board's held-out samples
  std::optional<double> live_error = {}, live_trivial_error = {};  ///< see BoardModel
  std::uint64_t live_forecasts = 0;
  std::uint64_t left_out_percent = 0;      ///< see BoardModel
  std::uint64_t declines = 0;              ///< offers that it has declined in a row
  bool loses_to_trivial = false;           ///< on the board's held-out samples
  bool is_rollback = false;                ///< the newest offer is a deployed earlier run
  std::optional<ModelAlarms> alarms = {};  ///< none without a report and unanswered alarms
  bool alarms_unknown = false;  ///< the job has alarms, but the board does not report them
  bool is_of_faults = false;    ///< see Quality; name_runs() sets it
  OfferCheck check = {};        ///< of the newest offer
  std::string command = {};     ///< the order that accepts the rows which it leaves out
  bool is_watched = false;      ///< the board reports the alarms of this model

  /// Such a board holds out no marked rows.
  bool has_alarm_report() const { return alarms && alarms->left_out_percent; }
  bool operator==(const ModelAnswer&) const = default;
};

struct BoardModelsAnswer {
  std::string name;
  std::string software = {};               ///< such as "signet 0.2.704"; "": never connected
  std::optional<std::int64_t> heard = {};  ///< its last message, in seconds since 1970
  bool connected = false;
  std::vector<ModelAnswer> models = {};        ///< sorted by job
  std::vector<std::string> retired_jobs = {};  ///< whose models it still has
  BoardBudget budget = {};

  bool operator==(const BoardModelsAnswer&) const = default;
};

/// Boards sorted by name.
struct ModelsAnswer {
  std::vector<BoardModelsAnswer> boards = {};
  bool more = false;  ///< request the next ones after the last name
};

/// The jobs that are offered to a board or that it has a model of, except retired ones. Does not
/// set `connected`.
BoardModelsAnswer answer_models(const Deployments& deployments, const std::string& board);
/// Adds what the board's book says of each job. `now` is in seconds since 1970.
void add_alarms(const AlarmBook& book, std::int64_t now, BoardModelsAnswer& board);
/// The problems that the entry shows by itself.
std::vector<Problem> problems_of(const ModelAnswer& model);
/// False if one of those problems is only a remark, because the owner could do nothing about it.
bool needs_action(Problem problem, const ModelAnswer& model);
/// Adds the ids that boards do not know, because their models were not offered to them, and
/// marks the models of jobs for faults.
void name_runs(std::span<const RunResult> runs, std::span<BoardModelsAnswer> boards);

// {"version": 1, "ask": "models", "after": "NAME"} is answered with {"boards": [...], "more":
// false}.
std::string models_question(std::string_view after);
/// For the coordinator: the name after which boards are listed; nothing for another question.
std::optional<std::string> read_models_question(std::string_view question);
std::string models_answer(const ModelsAnswer& answer);
/// For clients. Fails like read_status().
Result<ModelsAnswer> read_models(std::string_view answer);

/// {"boards": [...]} with a final line break, for programs.
std::string models_json(std::span<const BoardModelsAnswer> boards);

}  // namespace signet
