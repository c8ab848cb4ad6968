#include "coordinator/control/migrations.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "coordinator/control/json_fields.hpp"
#include "coordinator/control/released_reasons.hpp"
#include "coordinator/deployment/deployments.hpp"
#include "core/data/summary.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {

namespace migrations_detail {

/// Returns false if `upgrade` does for an entry of the list at `key`. The list may be missing.
template <typename Upgrade>
bool migrate_each(Json& object, const char* key, Upgrade upgrade) {
  const auto list = object.find(key);
  return list == object.end() || (list->is_array() && std::ranges::all_of(*list, upgrade));
}

Json findings_json(const BoardFindings& findings) {
  Json json = Json::object();
  each_board_finding(findings, FieldWriter{json});
  return json;
}

/// Releases up to 0.5 saved only a number for each of a job's boards.
std::optional<Json> board_of_number(unsigned number, std::uint64_t good_run) {
  constexpr unsigned kOdd = 1, kAbsent = 2;
  if (number > kAbsent) return std::nullopt;
  const BoardFindings found{.attendance = {number == kAbsent ? Absence::Off : Absence::None},
                            .odd = number == kOdd};
  return Json{{"absent_since", 0}, {"loses_to_trivial", false}, {"samples", 0U},
              {"helped", 0U},      {"in_model", good_run != 0}, {"findings", findings_json(found)}};
}

/// Releases up to 0.10 saved four of the findings, beside the board's other fields. Release 0.6
/// saved no "in_model".
std::optional<Json> board_of_details(Json board, std::uint64_t good_run) {
  BoardFindings found;
  bool has_slow_rows = false;
  std::uint64_t helped = 0;
  FieldReader reader{board, ""};
  reader("absence", found.attendance.absence);
  reader("detail", found.attendance.detail);
  reader("odd", found.odd);
  reader("has_slow_rows", has_slow_rows);
  reader("helped", helped);
  if (!reader.wrong.empty()) return std::nullopt;
  found.attendance.hindrance = hindrance_of_released(found.attendance.detail);
  found.slow_rows = has_slow_rows ? 1 : 0;
  for (const char* key : {"absence", "detail", "odd", "has_slow_rows"}) board.erase(key);
  board.emplace("in_model", good_run != 0 && helped == good_run);
  board.emplace("findings", findings_json(found));
  return board;
}

/// Release 0.6 saved no "withheld_since". It is the earliest absence of a board of the model.
std::int64_t first_absence(const Json& boards) {
  std::int64_t first = 0;
  for (const Json& board : boards) {
    bool in_model = false;
    std::int64_t since = 0;
    FieldReader reader{board, ""};
    reader("in_model", in_model);
    reader("absent_since", since);
    if (in_model && since != 0 && (first == 0 || since < first)) first = since;
  }
  return first;
}

bool migrate_job(Json& job, std::uint64_t last_id) {
  std::uint64_t good_run = 0;
  std::map<std::string, unsigned> numbers;
  FieldReader reader{job, ""};
  reader("good_run", good_run);
  reader("boards", numbers);
  if (!reader.wrong.empty()) return false;
  const auto details = job.find("board_details");
  Json boards = Json::object();
  for (const auto& [name, number] : numbers) {
    if (details != job.end() && !details->contains(name)) return false;
    auto board = details != job.end() ? board_of_details(details->at(name), good_run)
                                      : board_of_number(number, good_run);
    if (!board) return false;
    boards[name] = *std::move(board);
  }
  job.erase("board_details");
  job.emplace("last_offer", last_id);
  job.emplace("withheld_since", first_absence(boards));
  job["boards"] = std::move(boards);
  return true;
}

std::int64_t end_of_last_run(const Json& file, const std::string& name) {
  std::int64_t time = 0;
  for (const Json& job : file.at("jobs"))
    if (job.contains("name") && job.at("name") == name && job.contains("last_run"))
      FieldReader{job.at("last_run"), ""}("time", time);
  return time;
}

/// Release 0.8 saved no "last_offer", and erased the start at a rollback.
bool migrate_schedule(Json& schedule, const Json& file, std::uint64_t last_id) {
  std::string job;
  std::int64_t overdue_after_s = 0, started = 0;
  FieldReader reader{schedule, ""};
  reader("job", job);
  reader("overdue_after_s", overdue_after_s);
  reader("started", started);
  if (!reader.wrong.empty()) return false;
  if (schedule.contains("last_offer")) return true;
  schedule["last_offer"] = overdue_after_s != 0 && started > 0 ? last_id : 0;
  if (overdue_after_s != 0 && started <= 0) schedule["started"] = end_of_last_run(file, job);
  return true;
}

/// What the offers of version 2 say about a job.
struct OffersToAll {
  std::uint64_t last = 0;    ///< the run of the last one
  std::uint64_t chosen = 0;  ///< that of the last one without a review, if the owner has made it
  std::map<std::uint64_t, Json> reviews = {};
  std::set<std::string> odd_boards = {};  ///< of the last one
};

OffersToAll offers_to_all(const Json& file, const std::string& job, std::uint64_t good_run) {
  OffersToAll found;
  for (const Json& offer : file.at("offers")) {
    std::string of_job, run_name, review;
    std::vector<std::string> boards;
    bool automatic = false;
    FieldReader reader{offer, ""};
    reader("job", of_job);
    reader("run_name", run_name);
    reader("boards", boards);
    reader("automatic", automatic);
    reader.later("review", review);
    if (of_job != job || !boards.empty()) continue;
    found.last = run_number(run_name);
    found.odd_boards.clear();
    reader.later("odd_boards", found.odd_boards);
    if (!review.empty()) found.reviews[found.last] = offer;
    if (review.empty() || (found.last != good_run && review != "declined"))
      found.chosen = automatic ? 0 : found.last;
  }
  return found;
}

/// The figures of the run that a job of version 2 has last offered.
Json reference_in(const Json& job) {
  Json reference{{"run", job["good_run"]}, {"time", job["good_time"]}};
  for (const char* key :
       {"label", "classes", "settings", "withheld_since", "loss_kind", "first_loss", "last_loss"})
    if (job.contains(key)) reference[key] = job[key];
  reference["boards"] = job["boards"];
  // Releases up to 0.6 saved no last run, and no sizes of the logs.
  reference["is_unread"] = !job.contains("last_run") && job["good_run"] != 0;
  return reference;
}

/// `held` are those from which the job's last offer was held back.
std::vector<std::string> odd_boards_of(const Json& job, const std::set<std::string>& held) {
  const bool has_classes = job.contains("classes") && !job["classes"].empty();
  std::vector<std::string> names;
  for (const auto& [name, board] : job["boards"].items()) {
    BoardFindings found;
    if (board.contains("findings")) each_board_finding(found, FieldReader{board["findings"], ""});
    const bool may_be_odd = found.odd || !found.attendance.took_part();
    if ((found.outvoted && !has_classes) || (may_be_odd && held.contains(name)))
      names.push_back(name);
  }
  return names;
}

/// Version 2 compared new runs with the last offered one, even if it was declined or rolled back.
bool add_history(Json& job, const Json& file) {
  std::string name;
  std::uint64_t good_run = 0, earlier_run = 0;
  std::int64_t good_time = 0, earlier_time = 0;
  std::vector<std::string> declined;
  FieldReader reader{job, ""};
  reader("name", name);
  reader("good_run", good_run);
  reader("good_time", good_time);
  reader.later("earlier_run", earlier_run);
  reader.later("earlier_time", earlier_time);
  reader.later("declined_runs", declined);
  if (!reader.wrong.empty() || !job.contains("boards") || !job["boards"].is_object()) return false;
  const Json own = reference_in(job);
  OffersToAll offers = offers_to_all(file, name, good_run);
  job["odd_boards"] = odd_boards_of(job, offers.odd_boards);

  // restore_histories() gives the runs without a time their places.
  std::map<std::uint64_t, std::pair<std::int64_t, const char*>> standings{
      {earlier_run, {earlier_time, "good"}}, {good_run, {good_time, "good"}}};
  for (const std::string& run : declined) standings[run_number(run)].second = "declined";
  const bool has_review = offers.last == good_run && offers.reviews.contains(good_run);
  if (has_review && offers.reviews[good_run]["review"] == "open")
    standings[good_run].second = "in_review";
  const bool is_good = standings[good_run].second == std::string_view("good");
  standings.erase(0);
  job["runs"] = Json::array();
  for (const auto& [number, standing] : standings) {
    Json run{{"number", number}, {"time", standing.first}, {"standing", standing.second}};
    for (const char* key : {"declined_by", "taken_by"})
      if (offers.reviews[number].contains(key)) run[key] = offers.reviews[number][key];
    job["runs"].push_back(std::move(run));
  }

  const bool goes_back = offers.chosen != 0 && offers.chosen != good_run;
  const std::uint64_t before = goes_back ? offers.chosen : earlier_run;
  const Json earlier{{"run", before}, {"time", earlier_time}, {"is_unread", before != 0}};
  const bool keeps_own = is_good && (!goes_back || offers.last != before);
  job["reference"] = keeps_own ? own : earlier;
  if (is_good && own.contains("withheld_since"))
    job["reference"]["withheld_since"] = own["withheld_since"];
  if (has_review) job["other_reference"] = keeps_own ? earlier : own;
  job["deployed"] = offers.last != 0 ? offers.last : good_run;
  return true;
}

/// Support 1 stood for an agent that knew no offers. The board takes them once it is upgraded.
bool migrate_support(Json& board) {
  if (!board.contains("support")) return false;
  if (board["support"] == 1) board["support"] = 0U;
  return true;
}

/// Releases up to 0.10 saved only the text of a board's reason, and those up to 0.5 no reason.
bool migrate_board_result(Json& board) {
  if (!board.is_object() || board.contains("hindrance")) return true;
  BoardFindings found;
  each_board_finding(found, FieldReader{board, ""});
  FieldWriter writer{board};
  writer("hindrance", hindrance_of_released(found.attendance.detail));
  if (found.dropped_out && found.attendance.took_part()) writer("absence", Absence::Off);
  return true;
}

}  // namespace migrations_detail

bool migrate_deployments(Json& file, std::uint64_t version) {
  using namespace migrations_detail;
  std::uint64_t last_id = 0;
  FieldReader reader{file, ""};
  reader("last_id", last_id);
  if (!reader.wrong.empty() || !file.contains("offers")) return false;
  for (const char* list : {"jobs", "schedules"}) file.emplace(list, Json::array());
  const bool is_second =
      version == 2 ||
      (migrate_each(file, "boards", migrate_support) &&
       migrate_each(file, "jobs", [&](Json& job) { return migrate_job(job, last_id); }) &&
       migrate_each(file, "schedules",
                    [&](Json& one) { return migrate_schedule(one, file, last_id); }));
  return is_second &&
         migrate_each(file, "jobs", [&file](Json& job) { return add_history(job, file); });
}

void migrate_results(Json& results) {
  migrations_detail::migrate_each(results, "boards", migrations_detail::migrate_board_result);
}

StoredEnding migrated_ending(const std::optional<StoredEnding>& saved, const StatusAnswer& status) {
  if (saved && (saved->how == StoredEnding::How::Open || saved->next_round.value == status.round))
    return *saved;
  StoredEnding ending = saved.value_or(StoredEnding{});
  const bool done = status.round >= status.rounds;
  ending.how = done ? StoredEnding::How::Done : StoredEnding::How::Stopped;
  ending.why = done ? std::to_string(status.rounds) + " rounds done" : "stopped";
  return ending;
}

void migrate_outcome(StatusAnswer& status) {
  if (status.state != RunStatus::Done || status.model_outcome != ModelOutcome::None) return;
  // The earliest releases saved only the score of the model that they offered.
  const bool offers_best = !status.best_model.empty() && status.offered_model == status.best_model;
  if (offers_best && !status.quality.is_earlier && !is_useful(status.quality))
    if (Quality best = earlier_quality(status.quality, 0, status.best); is_useful(best))
      status.quality = std::move(best);
  status.model_outcome = is_useful(status.quality) ? ModelOutcome::Useful : ModelOutcome::NotUseful;
}

void migrate_recalls(std::span<const ClassAnswer> evaluated, Coverage& last) {
  if (!last.classes.empty()) return;
  for (const ClassAnswer& one : evaluated)
    last.classes.push_back({one.name, one.samples >= kGroupMin ? one.accuracy : std::nullopt});
}

}  // namespace signet
