#include <nlohmann/json.hpp>

#include "coordinator/page/fleet_json.hpp"
#include "tests/coordinator/page/page_scene.hpp"

namespace signet {
namespace page_fleet_test {

using nlohmann::json;
using test::board_with_model;

json fleet_of(const PageSnapshot& snapshot, const FleetSelection& selection = {}) {
  return json::parse(fleet_json(snapshot, selection));
}

json each(const json& list, const char* key) {
  json values = json::array();
  for (const json& one : list) values.push_back(one[key]);
  return values;
}

TEST_CASE("the fleet lists boards with problems first, and counts each board once",
          "[coordinator][page]") {
  PageSnapshot snapshot;
  for (const char* name : {"a", "b", "c", "d", "e", "f", "g", "h", "i"})
    snapshot.models.push_back(board_with_model(name));
  auto& boards = snapshot.models;
  boards[0].models[0].live_error = boards[0].models[0].live_trivial_error = 2;
  boards[1].models[0].live_error = 2.5;
  boards[1].models[0].live_trivial_error = 2;
  boards[3].models[0].state = boards[4].models[0].state = ModelState::Declined;
  boards[3].models[0].declines = boards[4].models[0].declines = 3;
  boards[4].connected = false;
  boards[5].models[0].state = ModelState::Failed;
  boards[8].models[0].state = ModelState::Private;
  snapshot.agents.resize(2);
  snapshot.agents[0].name = "g";
  snapshot.agents[0].state = AgentState::Lost;
  snapshot.agents[1].name = "h";
  snapshot.agents[1].failed = true;
  snapshot.agents[1].remark = "gave up";

  const json fleet = fleet_of(snapshot);
  CHECK(each(fleet["boards"], "name") == json({"f", "h", "e", "g", "d", "b", "a", "c", "i"}));
  CHECK(each(fleet["problems"], "problem") == json({"failed", "absent", "declined", "inaccurate"}));
  CHECK(each(fleet["problems"], "boards") == json({2, 2, 1, 1}));
  CHECK(fleet["boards"][1]["failure"] == "gave up");
  CHECK(fleet["boards"][2]["problems"] == json::array({"absent", "declined"}));
  CHECK(fleet["boards"][2]["heard"] == 4000);
  CHECK(fleet["boards"][3]["connected"] == false);
  CHECK(fleet["boards"][5]["models"][0]["live_trivial_error"] == 2);
}

TEST_CASE("after a good run, the fleet has exactly the problems of the jobs",
          "[coordinator][page]") {
  PageSnapshot snapshot;
  for (const char* name : {"a", "b", "forgotten"})
    snapshot.models.push_back(board_with_model(name));
  snapshot.models[2].connected = false;
  snapshot.status.jobs = {{.name = "room", .good_run = "1"}};
  CHECK(fleet_of(snapshot)["problems"].empty());
  CHECK(fleet_of(snapshot)["connected"] == 2);
  snapshot.status.jobs[0].problems = {{Problem::OddData, "", {"b"}}};
  CHECK(fleet_of(snapshot)["problems"] == json::parse(R"([{"problem": "odd_data", "boards": 1}])"));
  CHECK(each(fleet_of(snapshot)["boards"], "name") == json({"b", "a", "forgotten"}));
}

TEST_CASE("a board that is away has the state and the remedy of its job's health",
          "[coordinator][page]") {
  PageSnapshot snapshot;
  for (const char* name : {"a", "b", "c"}) snapshot.models.push_back(board_with_model(name));
  snapshot.models[1].connected = snapshot.models[2].connected = false;
  snapshot.status.jobs = {{.name = "room", .good_run = "1"}};
  snapshot.status.jobs[0].problems = {{Problem::Absent, "", {"b"}, true, "Check it."},
                                      {Problem::Reconnecting, "", {"c"}, false}};
  const auto board = [&](const char* name) {
    return fleet_of(snapshot, {.name = name})["boards"][0];
  };
  CHECK(board("a")["states"] == json::parse(R"([{"text": "connected", "mood": "good"}])"));
  CHECK(board("a")["remedies"].empty());
  CHECK(board("b")["states"] == json::parse(R"([{"text": "not connected", "mood": "wait"}])"));
  CHECK(each(board("b")["remedies"], "remedy") == json::array({"Check it."}));
  CHECK(board("c")["states"] == json::parse(R"([{"text": "reconnecting", "mood": "off"}])"));
}

TEST_CASE("the list of a job has only its own boards and problems", "[coordinator][page]") {
  PageSnapshot snapshot;
  for (const char* name : {"a", "b", "lacking", "new", "other"})
    snapshot.models.push_back(board_with_model(name));
  snapshot.models[1].models.push_back({"wind", ModelState::Pending});
  snapshot.models[2].models = snapshot.models[3].models = {};
  snapshot.models[4].models = {{"wind", ModelState::OtherData}};
  snapshot.status.jobs = {{.name = "room", .good_run = "1"}, {.name = "wind", .good_run = "2"}};
  snapshot.status.jobs[0].problems = {{Problem::Inaccurate, "", {"a"}, false}};
  snapshot.status.jobs[1].problems = {{Problem::OddData, "", {"b"}},
                                      {Problem::NoModel, "", {"lacking"}}};
  const auto listed = [&](const char* job, const char* key) {
    return each(fleet_of(snapshot, {.job = job})["boards"], key);
  };
  CHECK(listed("room", "name") == json::array({"a", "b"}));
  CHECK(listed("room", "problems") == json::parse("[[], []]"));
  CHECK(listed("wind", "name") == json::array({"b", "lacking"}));
  CHECK(listed("wind", "problems") == json::parse(R"([["odd_data"], ["no_model"]])"));
  CHECK(listed("", "name") == json::array({"new", "other"}));
  CHECK(fleet_of(snapshot, {.job = ""})["problems"] == fleet_of(snapshot)["problems"]);
}

TEST_CASE("a board's model only leads to a run if both its name and its number are listed",
          "[coordinator][page]") {
  PageSnapshot snapshot;
  snapshot.runs = std::make_shared<const std::vector<RunResult>>(
      std::vector<RunResult>{{"1", "room", "00000000000000ab"}});
  for (const char* name : {"a", "b", "c", "d"}) snapshot.models.push_back(board_with_model(name));
  snapshot.models[0].models[0].run = "00000000000000aa";  // from another coordinator
  snapshot.models[3].models[0] = {"room", ModelState::Pending};
  const json fleet = fleet_of(snapshot);
  CHECK(fleet["in_use"] == json::parse(R"([{"job": "room", "id": "1", "listed": true, "boards": 2},
                                    {"job": "room", "id": "1", "listed": false, "boards": 1}])"));
  CHECK(fleet["boards"][0]["models"][0]["listed"] == false);
  CHECK(fleet["boards"][1]["models"][0]["listed"] == true);
}

TEST_CASE("the answer for 1000 boards is small, and a search finds any of them",
          "[coordinator][page]") {
  PageSnapshot snapshot;
  for (const std::string& name : test::many_boards()) {
    snapshot.models.push_back(board_with_model(name));
    snapshot.models.back().models[0].id = name;
  }
  CHECK(fleet_json(snapshot, {}).size() < 8000);
  CHECK(fleet_of(snapshot)["total"] == 1000);
  const json found = fleet_of(snapshot, {.find = "D-177", .count_max = 2});
  CHECK(found["matching"] == 10);
  CHECK(each(found["boards"], "name") == json::array({"board-1770", "board-1771"}));
  CHECK(fleet_of(snapshot, {.name = "board-1777"})["matching"] == 1);
  CHECK(fleet_of(snapshot, {.name = "board-177"})["matching"] == 0);
}

}  // namespace page_fleet_test
}  // namespace signet
