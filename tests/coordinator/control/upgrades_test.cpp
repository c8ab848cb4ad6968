#include <string>

#include "coordinator/control/migrations.hpp"
#include "coordinator/control/run_list.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "tests/support/catch.hpp"

namespace signet::upgrades_test {

/// Deployments of version 1, as release 0.5 wrote them.
Json first_file() {
  return parse_json(R"({"version": 1, "last_id": 70, "offers": [],
    "boards": [{"name": "a", "software": "signet 0.2.704", "heard": 5, "support": 1, "models": []},
               {"name": "b", "software": "signet 0.5.1", "heard": 5, "support": 2, "models": []}],
    "jobs": [{"name": "room", "good_run": 7, "good_time": 100,
              "boards": {"a": 0, "b": 1, "c": 2}}]})");
}

/// As release 0.6 wrote them. Board c has helped with run 7, and was absent from run 8.
Json file_with_details() {
  Json file = first_file();
  Json& job = file["jobs"][0];
  const Json board = parse_json(R"({"absence": "", "detail": "", "odd": false,
    "has_slow_rows": false, "absent_since": 0, "loses_to_trivial": true, "samples": 300,
    "helped": 7})");
  job["board_details"] = {{"a", board}, {"b", board}, {"c", board}};
  job["board_details"]["a"].update(parse_json(R"({"helped": 6, "absent_since": 90})"));
  job["board_details"]["b"].update(parse_json(R"({"odd": true, "has_slow_rows": true})"));
  job["board_details"]["c"].update(
      parse_json(R"({"absence": "paused", "detail": "too hot: 82 C", "absent_since": 200})"));
  job["last_run"] = parse_json(R"({"number": 8, "time": 200, "label": "", "classes": [],
    "needs_all": true, "withhold_days": null, "boards_min": 1, "loss_has_risen": false,
    "settings": 3})");
  return file;
}

DeploymentRecord read_whole(const Json& file) {
  const auto record = read_deployments(print_json(file));
  REQUIRE(record);
  const auto again = read_deployments(deployments_text(*record));
  REQUIRE(again);
  CHECK((*again == *record));
  return *record;
}

TEST_CASE("the numbers of a job's boards become their findings", "[upgrades]") {
  const DeploymentRecord record = read_whole(first_file());
  const JobHistory& job = record.jobs.at("room");
  CHECK((job.boards.at("a") == JobBoard()));
  CHECK((job.boards.at("b") == JobBoard{.last = {.odd = true}}));
  CHECK((job.boards.at("c") == JobBoard{.last = {{Absence::Off}}}));
  for (const char* board : {"a", "b", "c"}) CHECK(job.reference.part_of(board).in_model);
  CHECK((job.runs == std::vector<JudgedRun>{{7, 100, Standing::Good}}));
  CHECK(job.reference.is_unread);
  CHECK(job.last_offer == 70);
  CHECK(job.last.number == 0);
  CHECK(record.boards.at("a").support == ModelSupport::Offers);
  CHECK(record.boards.at("b").support == ModelSupport::NoFiles);
}

TEST_CASE("the details of a job's boards give their findings and the withholding", "[upgrades]") {
  const JobHistory job = read_whole(file_with_details()).jobs.at("room");
  CHECK((job.boards.at("a") == JobBoard{{}, 90}));
  CHECK((job.boards.at("b") == JobBoard{{.odd = true, .slow_rows = 1}}));
  CHECK(
      (job.boards.at("c") == JobBoard{{{Absence::Paused, "too hot: 82 C", Hindrance::Heat}}, 200}));
  CHECK((job.reference.part_of("a") == BoardPart{false, 300, 6, true}));
  CHECK((job.reference.part_of("c") == BoardPart{true, 300, 7, true}));
  CHECK(job.reference.withheld_since == 200);
  CHECK(job.last.number == 8);
}

TEST_CASE("version 2 gets the last run that was good as its reference", "[upgrades]") {
  struct Case {
    const char *first, *second;  // the runs of two offers
    const char* review;          // of the second
    std::uint64_t reference, other;
    Standing standing;  // of run 7
  };
  for (const Case& one : {Case{"5", "7", "passed", 7, 5, Standing::Good},
                          {"5", "7", "open", 5, 7, Standing::InReview},
                          {"5", "7", "declined", 5, 7, Standing::Declined},
                          {"3", "7", "declined", 3, 7, Standing::Declined},
                          {"7", "3", "", 3, 0, Standing::Good}}) {
    Json file = parse_json(R"({"version": 2, "last_id": 2, "offers": [], "boards": [],
      "schedules": [], "jobs": [{"name": "room", "good_run": 7, "good_time": 700, "last_offer": 2,
      "earlier_run": 5, "earlier_time": 500, "withheld_since": 0, "worse_since": 710,
      "boards": {}}]})");
    if (one.standing == Standing::Declined) file["jobs"][0]["declined_runs"] = {"7"};
    for (const std::string run : {one.first, one.second}) {
      Json offer = parse_json(R"({"id": 1, "job": "room", "run": 1, "digest": 1, "bytes": 9,
        "backbone_bytes": 0, "forced": false, "boards": [], "path": "", "job_text": ""})");
      offer.update({{"run_name", run}, {"automatic", run != "3"}});
      if (run == one.second) offer["review"] = one.review;
      file["offers"].push_back(offer);
    }
    INFO(one.first << ", " << one.second << " " << one.review);
    const JobHistory job = read_whole(file).jobs.at("room");
    CHECK(job.reference.run == one.reference);
    CHECK(job.spare_reference.value_or(Reference()).run == one.other);
    CHECK(job.standing_of(7) == one.standing);
    CHECK(std::to_string(job.deployed) == one.second);
  }
}

TEST_CASE("a schedule of 0.8 keeps its meaning", "[upgrades]") {
  Json file = file_with_details();
  const auto schedule_with = [&file](int overdue_after_s, int started) {
    file["schedules"][0] = {{"job", "room"},
                            {"overdue_after_s", overdue_after_s},
                            {"started", started},
                            {"is_retired", false}};
    return read_whole(file).schedules.at("room");
  };
  CHECK((schedule_with(60, 5) == JobSchedule{60, 5, false, 70}));
  // That release had no start while a rollback suspended the age.
  CHECK((schedule_with(60, 0) == JobSchedule{60, 200, false, 0}));
  CHECK((schedule_with(0, 0) == JobSchedule()));
}

TEST_CASE("deployments of version 1 with a value of another type are damaged", "[upgrades]") {
  const std::string place = GENERATE(
      "/last_id", "/boards", "/boards/0", "/boards/0/support", "/jobs", "/jobs/0", "/jobs/0/boards",
      "/jobs/0/boards/a", "/jobs/0/board_details", "/jobs/0/board_details/a",
      "/jobs/0/board_details/a/odd", "/jobs/0/board_details/a/findings/odd", "/jobs/0/last_run",
      "/schedules", "/schedules/0");
  INFO(place);
  Json file = file_with_details();
  file[Json::json_pointer(place)] = "text";
  const auto record = read_deployments(print_json(file));
  REQUIRE_FALSE(record);
  CHECK(record.error().kind == ErrorKind::Corrupt);
}

/// The attendance in a result that has these fields instead of the present ones.
Attendance attendance_in(const Json& fields) {
  Json saved = parse_json(to_text(pack_results({5, {}, {{"attic", 10, {0.9, 0.1}, ""}}})));
  Json& board = saved["boards"][0];
  for (const char* key : {"absence", "absence_detail", "hindrance"}) board.erase(key);
  board.update(fields);
  const auto results = unpack_results(view_bytes(print_json(saved)));
  REQUIRE(results);
  return results->boards.at(0).findings.attendance;
}

TEST_CASE("a board that dropped out without a saved reason was off", "[upgrades]") {
  CHECK(attendance_in({{"dropped_out", true}}) == Attendance{Absence::Off});
  CHECK(attendance_in({{"dropped_out", false}}) == Attendance());
}

TEST_CASE("the saved text of a reason gives its hindrance, unless that is saved", "[upgrades]") {
  const auto hindrance_of = [](const char* text) {
    return attendance_in({{"absence", "paused"}, {"absence_detail", text}}).hindrance;
  };
  CHECK(hindrance_of("slowed: warm (76 C)") == Hindrance::Rest);
  CHECK(hindrance_of("too hot (82 C)") == Hindrance::Heat);
  CHECK(hindrance_of("throttled because of heat") == Hindrance::Heat);
  CHECK(hindrance_of("a data file is missing; see the board's log") == Hindrance::MissingFile);
  CHECK(hindrance_of("its alarms are unanswered") == Hindrance::UnansweredAlarms);
  CHECK(hindrance_of("the loss of the trainer is not finite") == Hindrance::TrainerData);
  CHECK(hindrance_of("no trainer is connected") == Hindrance::Trainer);
  CHECK(hindrance_of("on battery (20 %)") == Hindrance::Other);
  CHECK(attendance_in({{"absence_detail", "too hot"}, {"hindrance", "other"}}).hindrance ==
        Hindrance::Other);
}

}  // namespace signet::upgrades_test
