#include "coordinator/page/metrics.hpp"

#include "tests/coordinator/page/page_scene.hpp"

namespace signet {
namespace page_metrics_test {

using test::PageScene;

bool has_line(const std::string& text, const std::string& line) {
  return ("\n" + text).find("\n" + line + "\n") != std::string::npos;
}

TEST_CASE("metrics are lines with a name, labels and a number", "[coordinator][page]") {
  PageScene scene;
  const std::string text = metrics_text(*scene.snapshot());
  INFO(text);
  CHECK(text.ends_with("\n"));
  CHECK(has_line(text, "# TYPE signet_rounds_total counter"));
  CHECK(has_line(text, "signet_rounds_total 3"));
  CHECK(has_line(text, "signet_state{state=\"collecting\"} 1"));
  CHECK(has_line(text, "signet_state{state=\"waiting\"} 0"));
  CHECK(has_line(text, "signet_test_accuracy_ratio 0.75"));
  CHECK(has_line(text, "signet_received_bytes_total 1000"));
  CHECK(has_line(text, "signet_board_up{board=\"ada\"} 1"));
  CHECK(has_line(text, "signet_board_votes_total{board=\"bob\"} 3"));
}

TEST_CASE("a metric that is not known is left out, and a text stays one label",
          "[coordinator][page]") {
  PageScene scene({"ada"}, 0);
  PageSnapshot snapshot = *scene.snapshot();
  snapshot.status.test.accuracy = std::nullopt;
  snapshot.status.job = "a\"b\\c\nd";
  const std::string text = metrics_text(snapshot);
  INFO(text);
  CHECK(text.find("accuracy") == std::string::npos);
  CHECK(text.find("signet_info{training=\"a\\\"b\\\\c\\nd\",run=") != std::string::npos);
}

TEST_CASE("a silent board is down, and one that has left is not in the metrics",
          "[coordinator][page]") {
  PageScene scene;
  PageSnapshot snapshot = *scene.snapshot();
  snapshot.agents[0].state = AgentState::Lost;
  snapshot.agents[1].state = AgentState::Left;
  const std::string text = metrics_text(snapshot);
  CHECK(has_line(text, "signet_board_up{board=\"ada\"} 0"));
  CHECK(text.find("signet_board_up{board=\"bob\"}") == std::string::npos);
  CHECK(has_line(text, "signet_board_up{board=\"cid\"} 1"));
}

TEST_CASE("metrics have failed and paused boards, and the test loss", "[coordinator][page]") {
  PageScene scene;
  PageSnapshot snapshot = *scene.snapshot();
  snapshot.agents[0].state = AgentState::Left;
  snapshot.agents[0].failed = true;
  snapshot.agents[1].paused = true;
  snapshot.agents[2].holdout.loss = 0.5;
  snapshot.status.test.loss = 0.25;
  snapshot.seconds_left = 90;
  const std::string text = metrics_text(snapshot);
  for (const char* line : {"signet_board_up{board=\"ada\"} 0", "signet_board_up{board=\"bob\"} 1",
                           "signet_boards_paused 1", "signet_board_loss{board=\"cid\"} 0.5",
                           "signet_test_loss 0.25", "signet_remaining_seconds 90"})
    CHECK(has_line(text, line));
}

TEST_CASE("metrics have the boards' models, also of boards that are away", "[coordinator][page]") {
  PageSnapshot snapshot;
  snapshot.models = {test::board_with_model("ada"),
                     {"bob", "", {}, false, {{"room", ModelState::Pending}}}};
  snapshot.models[0].models[0].live_error = 2.5;
  snapshot.models[0].models[0].live_trivial_error = 4;
  const std::string text = metrics_text(snapshot);
  INFO(text);
  for (const char* line :
       {R"(signet_board_connected{board="ada"} 1)", R"(signet_board_connected{board="bob"} 0)",
        R"(signet_board_last_contact_timestamp_seconds{board="ada"} 4000)",
        R"(signet_board_model_state{board="ada",training="room",state="current"} 1)",
        R"(signet_board_model_state{board="bob",training="room",state="pending"} 1)",
        R"(signet_board_model_since_timestamp_seconds{board="ada",training="room"} 3000)",
        R"(signet_board_model_live_error{board="ada",training="room"} 2.5)",
        R"(signet_board_model_live_trivial_error{board="ada",training="room"} 4)"})
    CHECK(has_line(text, line));
  CHECK(text.find(R"(seconds{board="bob")") == std::string::npos);
}

TEST_CASE("a job's last run is the one that was done or failed last", "[coordinator][page]") {
  const auto run = [](const char* job, const char* state, std::int64_t time, bool good) {
    return RunResult{.id = "1",
                     .job = job,
                     .state = state_named<RunStatus>(state),
                     .time = time,
                     .judged = {.good = good}};
  };
  PageSnapshot snapshot;
  snapshot.runs = std::make_shared<const std::vector<RunResult>>(std::vector{
      run("useless", "done", 1'700'000'001, true), run("useless", "done", 1'700'000'002, false),
      run("resumed", "done", 9, true), run("resumed", "failed", 5, false),
      run("stopped", "done", 3, true), run("stopped", "stopped", 4, false),
      run("broken", "failed", 6, false), run("first", "", 7, false)});
  const std::string text = metrics_text(snapshot);
  INFO(text);
  for (const char* line :
       {R"(signet_job_last_run_good{training="useless"} 0)",
        R"(signet_job_last_run_good{training="resumed"} 1)",
        R"(signet_job_last_run_good{training="stopped"} 1)",
        R"(signet_job_last_run_good{training="broken"} 0)",
        R"(signet_job_last_good_run_timestamp_seconds{training="useless"} 1700000001)"})
    CHECK(has_line(text, line));
  CHECK(text.find(R"(seconds{training="broken")") == std::string::npos);
  CHECK(text.find("first") == std::string::npos);
}

TEST_CASE("metrics name the board and class of an alarm, and the boards that send no report",
          "[coordinator][page]") {
  PageSnapshot snapshot;
  snapshot.models = {test::board_with_model("ada"), test::board_with_model("bob"),
                     test::board_with_model("cid")};
  snapshot.models[0].models[0].alarms = {25, {{"a\"b", 1, 2, 3}}};
  snapshot.models[1].models[0].alarms_unknown = true;
  const std::string text = metrics_text(snapshot);
  INFO(text);
  for (
      const char* line :
      {R"(signet_board_unanswered_alarms{board="ada",training="room",class="a\"b"} 3)",
       R"(signet_board_unanswered_alarm_age_seconds{board="ada",training="room",class="a\"b"} 172800)",
       R"(signet_board_left_out_ratio{board="ada",training="room"} 0.25)",
       R"(signet_board_reports_alarms{board="ada",training="room"} 1)",
       R"(signet_board_reports_alarms{board="bob",training="room"} 0)"})
    CHECK(has_line(text, line));
  CHECK(text.find("signet_board_unanswered_alarms{") ==
        text.rfind("signet_board_unanswered_alarms{"));
  CHECK(text.find(R"(alarms{board="cid")") == std::string::npos);
}

}  // namespace page_metrics_test
}  // namespace signet
