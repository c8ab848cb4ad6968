#include "coordinator/results/export_queue.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace export_queue_test {

constexpr std::uint64_t kAmple = 1'000'000'000'000;

Instant at(int second) {
  return Instant(std::chrono::seconds(second));
}

OfferedModel model(std::uint64_t round, std::optional<double> accuracy = {},
                   std::size_t parameters = 2) {
  return {std::make_shared<const SnapshotRecord>(
              SnapshotRecord{RoundId{round}, 0, std::vector<float>(parameters)}),
          {accuracy}};
}

/// 0 if there is no model.
std::uint64_t round_of(const std::optional<OfferedModel>& taken) {
  return taken ? taken->snapshot->next_round.value : 0;
}

TEST_CASE("each best model is exported at once, and no other", "[coordinator][results]") {
  ExportQueue queue({0.5}, false, kAmple, at(0));
  std::vector<std::uint64_t> exported;
  for (const double accuracy : {0.4, 0.6, 0.7, 0.7, 0.65, 0.9}) {
    queue.add_evaluated(model(exported.size() + 1, accuracy), false);
    exported.push_back(round_of(queue.take(at(1))));
  }
  CHECK(exported == std::vector<std::uint64_t>{0, 2, 3, 0, 0, 6});
  queue.add_evaluated(model(7, 0.8), true);
  CHECK(round_of(queue.take(at(1))) == 7);
}

TEST_CASE("an endless run exports its newest model each minute after its data changed",
          "[coordinator][results]") {
  const bool endless = GENERATE(true, false);
  ExportQueue queue({}, endless, kAmple, at(0));
  queue.add_evaluated(model(1, 0.99), false);
  CHECK(round_of(queue.take(at(0))) == 1);
  queue.add_evaluated(model(2, 0.1), false);
  queue.add_evaluated(model(3, 0.8), false);
  CHECK(round_of(queue.take(at(59))) == 0);
  CHECK(round_of(queue.take(at(60))) == (endless ? 3 : 0));
  CHECK(round_of(queue.take(at(600))) == 0);
}

TEST_CASE("a best model that waits for the limit of writes is exported at the end",
          "[coordinator][results]") {
  // Models may write 8 MB a day, 1.6 MB of them at once.
  ExportQueue queue({}, true, 80'000'000, at(0));
  queue.add_evaluated(model(1, 0.5, 500'000), false);
  CHECK(round_of(queue.take(at(0))) == 1);
  queue.add_evaluated(model(2, 0.9), false);
  queue.add_evaluated(model(3, 0.6), false);
  queue.add_unevaluated(model(4));
  CHECK(round_of(queue.take(at(5000))) == 0);
  SECTION("or when the limit allows it") {
    CHECK(round_of(queue.take(at(6000))) == 2);
    CHECK(round_of(queue.take_best()) == 0);
  }
  SECTION("whatever the limit") {
    CHECK(round_of(queue.take_best()) == 2);
  }
}

TEST_CASE("without evaluations a model is exported every ten minutes", "[coordinator][results]") {
  ExportQueue queue({}, false, kAmple, at(0));
  CHECK(queue.wants_unevaluated(at(0)));
  queue.add_unevaluated(model(1));
  CHECK(round_of(queue.take(at(0))) == 1);
  CHECK_FALSE(queue.wants_unevaluated(at(599)));
  CHECK(queue.wants_unevaluated(at(600)));
  queue.add_evaluated(model(2, 0.1), false);
  CHECK(round_of(queue.take(at(1))) == 2);
}

}  // namespace export_queue_test
}  // namespace signet
