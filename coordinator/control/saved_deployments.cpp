#include "coordinator/control/saved_deployments.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/migrations.hpp"
#include "core/base/name.hpp"

namespace signet {

// The parts of a history. Each has one list of fields, for writing and for reading.

template <typename Losses, typename Visit>
void each_loss_field(Losses& l, Visit&& visit) {
  visit.later("loss_kind", l.kind);
  visit.later("first_loss", l.first);
  visit.later("last_loss", l.last);
}

void each_field(Is<FinishedRun> auto& r, auto&& visit) {
  visit("number", r.number);
  visit("time", r.time);
  visit("label", r.classes.label);
  visit("classes", r.classes.recalls);
  visit("needs_all", r.needs_all);
  visit("withhold_days", r.withhold_days);
  visit("boards_min", r.boards_min);
  visit("loss_has_risen", r.loss_has_risen);
  visit("settings", r.settings);
  visit.later("is_useful", r.is_useful);
  visit.later("alike_classes", r.alike_classes);
  visit.later("unmeasured", r.classes.unmeasured);
  visit.later("normal_class", r.normal_class);
  visit.later("compares_losses", r.compares_losses);
  visit.later("epsilon", r.epsilon);
  each_loss_field(r.losses, visit);
}

void each_field(Is<JobBoard> auto& b, auto&& visit) {
  visit("absent_since", b.absent_since);
  visit.later("findings", b.last);
}

void each_field(Is<BoardPart> auto& b, auto&& visit) {
  visit("in_model", b.in_model);
  visit("samples", b.usual_samples);
  visit("helped", b.helped);
  visit("loses_to_trivial", b.loses_to_trivial);
  visit.later("train_loss", b.train_loss);
}

void each_field(Is<Reference> auto& r, auto&& visit) {
  visit("run", r.run);
  visit("time", r.time);
  visit.later("settings", r.settings);
  visit.later("label", r.classes.label);
  visit.later("classes", r.classes.recalls);
  visit.later("unmeasured", r.classes.unmeasured);
  each_loss_field(r.losses, visit);
  visit.later("boards", r.boards);
  visit.later("withheld_since", r.withheld_since);
  visit.later("is_unread", r.is_unread);
}

void each_field(Is<LostClass> auto& c, auto&& visit) {
  each_field(c.earlier, visit);
  visit("how", c.how);
}

/// A history grows with each night, so a run has only the fields that say something.
void each_field(Is<JudgedRun> auto& r, auto&& visit) {
  visit("number", r.number);
  visit("time", r.time);
  visit("standing", r.standing);
  visit.if_any("absent", r.withheld.absent);
  visit.if_any("lost", r.withheld.lost);
  visit.if_any("ahead", r.withheld.ahead);
  visit.if_any("loss_has_risen", r.withheld.loss_has_risen);
  visit.if_any("loss_is_worse", r.withheld.loss_is_worse);
  visit.if_any("worse", r.withheld.worse);
  visit.if_any("recorded", r.withheld.recorded);
  visit.if_any("lacking", r.lacking);
  visit.if_any("declined_by", r.declined_by);
  visit.if_any("taken_by", r.taken_by);
}

void each_field(Is<JobHistory> auto& h, auto&& visit) {
  visit.if_any("runs", h.runs);
  visit.later("last_run", h.last);
  visit.later("boards", h.boards);
  visit.later("former_boards", h.former);
  visit.later("odd_boards", h.odd_boards);
  visit.later("reference", h.reference);
  visit.if_any("other_reference", h.spare_reference);
  visit("deployed", h.deployed);
  visit("last_offer", h.last_offer);
}

namespace saved_deployments_detail {

constexpr std::uint64_t kVersion = 4;
/// Version 4 lacks the boards' own counts of alarms, which are not read any more.
constexpr std::uint64_t kVersionOfHistories = 3;

template <typename Offer, typename Visit>
void each_offer_field(Offer& o, Visit&& visit) {
  visit("id", o.offer.id);
  visit("job", o.offer.job);
  visit("run", o.offer.run.value);
  visit("run_name", o.offer.run_name);
  visit("digest", o.offer.digest);
  visit("bytes", o.offer.bytes);
  visit("backbone_bytes", o.offer.backbone_bytes);
  visit("forced", o.offer.forced);
  visit.later("new_normal", o.offer.new_normal);
  visit("automatic", o.automatic);
  visit.later("odd_boards", o.odd_boards);
  visit("boards", o.boards);
  visit("path", o.path);
  visit("job_text", o.job_text);
  visit.later("review", o.offer.review);
  visit.later("first_loss", o.offer.first_loss);
}

template <typename Model, typename Visit>
void each_model_field(Model& m, unsigned& outcome, Visit&& visit) {
  visit("job", m.job);
  visit("offer", m.offer);
  visit("outcome", outcome);
  visit("reason", m.reason);
  visit("run", m.run.value);
  visit("run_name", m.run_name);
  visit("since", m.since);
  visit("accuracy", m.score.accuracy);
  visit("loss", m.score.loss);
  visit("mean_error", m.score.mean_error);
  visit("live_error", m.live_error);
  visit("live_trivial_error", m.live_trivial_error);
  visit("live_forecasts", m.live_forecasts);
  visit.later("unfit", m.unfit);
  visit.later("data_age_days", m.data_age_days);
  visit.later("left_out_percent", m.left_out_percent);
  visit.later("stays_unusual", m.stays_unusual);
  visit.later("loses_to_trivial", m.loses_to_trivial);
  visit.later("balanced_accuracy", m.score.balanced_accuracy);
  visit.later("alarms", m.alarms);
  visit.later("check", m.check);
  visit.if_any("dead_columns", m.newest_rows.dead_columns);
  visit.if_any("mispredicts", m.newest_rows.are_mispredicted);
}

template <typename Name, typename Schedule, typename Visit>
void each_schedule_field(Name& job, Schedule& s, Visit&& visit) {
  visit("job", job);
  visit("overdue_after_s", s.overdue_after_s);
  visit("started", s.started);
  visit("is_retired", s.is_retired);
  visit("last_offer", s.last_offer);
}

bool read_schedule(const Json& json, DeploymentRecord& record) {
  std::string job;
  JobSchedule schedule;
  FieldReader reader{json, ""};
  each_schedule_field(job, schedule, reader);
  record.schedules[job] = schedule;
  return reader.wrong.empty();
}

bool read_job(const Json& json, DeploymentRecord& record) {
  std::string name;
  FieldReader reader{json, ""};
  reader("name", name);
  return reader.wrong.empty() && from_json_value(json, record.jobs[name]);
}

Json json_of(const std::string& name, const BoardRecord& board) {
  Json models = Json::array();
  for (const BoardModel& model : board.models) {
    auto outcome = static_cast<unsigned>(model.outcome);
    each_model_field(model, outcome, FieldWriter{models.emplace_back(Json::object())});
  }
  Json json{{"name", name},
            {"software", board.software},
            {"heard", board.heard},
            {"support", static_cast<unsigned>(board.support)},
            {"models", std::move(models)}};
  if (!board.declines.empty()) json["declines"] = board.declines;
  if (board.is_far) json["is_far"] = true;
  if (board.budget.limit) each_budget_field(board.budget, FieldWriter{json});
  return json;
}

/// Calls `read` for each entry of the list at `key`; false if there is none, or if `read` fails.
template <typename Read>
bool read_each(const Json& object, const char* key, Read read) {
  const auto list = object.find(key);
  return list != object.end() && list->is_array() && std::ranges::all_of(*list, read);
}

bool read_model(const Json& json, BoardModel& model) {
  unsigned outcome = 0;
  FieldReader reader{json, ""};
  each_model_field(model, outcome, reader);
  if (!reader.wrong.empty() || outcome > static_cast<unsigned>(OfferOutcome::Waiting)) return false;
  model.outcome = static_cast<OfferOutcome>(outcome);
  return true;
}

bool read_board(const Json& json, DeploymentRecord& record) {
  std::string name;
  BoardRecord board;
  unsigned support = 0;
  FieldReader reader{json, ""};
  reader("name", name);
  reader("software", board.software);
  reader("heard", board.heard);
  reader("support", support);
  reader.later("declines", board.declines);
  reader.later("is_far", board.is_far);
  each_budget_field(board.budget, reader);
  board.support = static_cast<ModelSupport>(support);
  if (!reader.wrong.empty() ||
      (board.support != ModelSupport::Offers && board.support != ModelSupport::NoFiles))
    return false;
  auto& models = (record.boards[name] = std::move(board)).models;
  return read_each(json, "models",
                   [&](const Json& one) { return read_model(one, models.emplace_back()); });
}

bool read_offer(const Json& json, SavedOffer& saved) {
  FieldReader reader{json, ""};
  each_offer_field(saved, reader);
  const ModelOffer& offer = saved.offer;
  return reader.wrong.empty() && offer.id != 0 && is_name(offer.job) &&
         offer.backbone_bytes < offer.bytes && offer.bytes <= kOfferedBytesMax;
}

}  // namespace saved_deployments_detail

std::string deployments_text(const DeploymentRecord& record) {
  using namespace saved_deployments_detail;
  Json offers = Json::array(), boards = Json::array(), jobs = Json::array();
  for (const auto& [name, job] : record.jobs) jobs.emplace_back(object_of(job))["name"] = name;
  for (const SavedOffer& offer : record.offers)
    each_offer_field(offer, FieldWriter{offers.emplace_back(Json::object())});
  for (const auto& [name, board] : record.boards) boards.push_back(json_of(name, board));
  Json schedules = Json::array();
  for (const auto& [job, schedule] : record.schedules)
    each_schedule_field(job, schedule, FieldWriter{schedules.emplace_back(Json::object())});
  return print_json(Json{{"version", saved_deployments_detail::kVersion},
                         {"last_id", record.last_id},
                         {"revocations", record.revocations},
                         {"lost_holds", record.lost_holds},
                         {"offers", std::move(offers)},
                         {"boards", std::move(boards)},
                         {"jobs", std::move(jobs)},
                         {"schedules", std::move(schedules)}}) +
         "\n";
}

Result<DeploymentRecord> read_deployments(std::string_view text) {
  using namespace saved_deployments_detail;
  Json json = parse_json(text);
  DeploymentRecord record;
  std::uint64_t version = 0;
  FieldReader reader{json, ""};
  reader("version", version);
  if (version > saved_deployments_detail::kVersion)
    return Error{ErrorKind::Mismatch, "was written by a later release; update Signet"};
  const bool is_current = version >= saved_deployments_detail::kVersionOfHistories ||
                          migrate_deployments(json, version);
  reader("last_id", record.last_id);
  reader.later("revocations", record.revocations);
  reader.later("lost_holds", record.lost_holds);
  const bool whole =
      is_current && reader.wrong.empty() &&
      read_each(json, "offers",
                [&](const Json& one) { return read_offer(one, record.offers.emplace_back()); }) &&
      read_each(json, "boards", [&](const Json& one) { return read_board(one, record); }) &&
      read_each(json, "jobs", [&](const Json& one) { return read_job(one, record); }) &&
      read_each(json, "schedules", [&](const Json& one) { return read_schedule(one, record); });
  if (whole) return record;
  return Error{ErrorKind::Corrupt, "is damaged"};
}

}  // namespace signet
