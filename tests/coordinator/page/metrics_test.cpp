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
  snapshot.agents[0].state = "lost";
  snapshot.agents[1].state = "left";
  const std::string text = metrics_text(snapshot);
  CHECK(has_line(text, "signet_board_up{board=\"ada\"} 0"));
  CHECK(text.find("signet_board_up{board=\"bob\"}") == std::string::npos);
  CHECK(has_line(text, "signet_board_up{board=\"cid\"} 1"));
}

TEST_CASE("metrics have failed and paused boards, and the test loss", "[coordinator][page]") {
  PageScene scene;
  PageSnapshot snapshot = *scene.snapshot();
  snapshot.agents[0].state = "left";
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

}  // namespace page_metrics_test
}  // namespace signet
