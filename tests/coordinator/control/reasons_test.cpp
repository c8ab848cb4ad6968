// From an agent's reason, through the codec, to the coordinator's waits, absences and remedies.
#include <string>
#include <vector>

#include "agent/session/disclosure.hpp"
#include "coordinator/control/job_health.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "core/base/cause.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::reasons_test {

using test::RoundFixture;

const Reason kRest{Hindrance::Rest, "slowed: warm (76 C)"};
const Reason kOnBattery{Hindrance::Other, "on battery (20 %)"};

Reason of_error(ErrorKind kind, Cause cause = Cause::None) {
  return public_data_error({kind, "", cause});
}

std::vector<Reason> all_reasons() {
  std::vector<Reason> all{kRest, test::kTooHot, kOnBattery};
  for (const ErrorKind kind : {ErrorKind::Malformed, ErrorKind::Mismatch, ErrorKind::Missing,
                               ErrorKind::Denied, ErrorKind::Full, ErrorKind::Corrupt})
    all.push_back(of_error(kind));
  for (int cause = 0; cause < static_cast<int>(Cause::Count); ++cause) {
    all.push_back(of_error(ErrorKind::Mismatch, static_cast<Cause>(cause)));
    all.push_back(public_trainer_problem({static_cast<Cause>(cause), ""}));
  }
  return all;
}

void send(RoundFixture& fixture, const Message& message) {
  const std::vector<Bytes> frames = encode(message);
  const auto decoded = decode(std::vector<ByteView>(frames.begin(), frames.end()));
  REQUIRE(decoded);
  fixture.tell(RoundFixture::peer_of("bob"), *decoded);
}

/// The health's problem with Bob after a run with this attendance, and a restart.
std::string problem_after(const Attendance& attendance) {
  Deployments before;
  before.note("room", RunEnded{{"room", {1, 100}, {{"bob", {}}}, {"bob"}}});
  before.note("room", RunEnded{{"room", {2, 200}, {{"bob", {attendance}}}}, Standing::Failed});
  const Deployments fleet(*read_deployments(deployments_text(before.record())));
  Connections connections;
  connections.note({}, {"bob", Hello{}, "bob"}, {});
  const std::vector<RunResult> runs{{"2", "room", "", RunStatus::Failed, "", {}, 200}};
  const JobProblem problem = job_health({fleet, connections, runs, {}, {}, 300})
                                 .at(0)
                                 .problems.at(1);  // after the failed run
  return to_string(problem.kind) +
         std::string(problem.remedy.starts_with("Improve the cooling") ? ", cooling" : "");
}

/// Bob answers each round with this reason.
std::string after_abstaining(const Reason& reason, Abstention abstention = Abstention::Paused) {
  Job job = test::round_job(2);
  job.stop.rounds = 3;
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob"});
  for (std::uint64_t round = 0; round < job.stop.rounds; ++round) {
    Vote vote = fixture.vote_of(SignVector());
    fill_abstention(abstention, reason, vote);
    send(fixture, vote);
    fixture.vote("ada");
    if (fixture.open().value == round) return "the round waits";
  }
  return problem_after(attendance_of(fixture.machine(), "bob"));
}

/// Bob declines a retraining with this reason.
std::string after_declining(const Reason& reason) {
  RoundFixture fixture(test::round_job(1));
  fixture.machine().await_boards({{"ada", "bob"}, {"ada", "bob"}, {}, true}, fixture.now);
  send(fixture, RoundFixture::hello_of("bob", false));
  send(fixture, Goodbye{.run = test::kRoundRun,
                        .reason = GoodbyeReason::Declined,
                        .text = reason.text,
                        .round = {},
                        .hindrance = reason.hindrance});
  fixture.join("ada");
  if (!fixture.machine().begun()) return "the run waits";
  return problem_after(attendance_of(fixture.machine(), "bob"));
}

TEST_CASE("each hindrance has its own wait or remedy", "[coordinator][control]") {
  CHECK(after_abstaining(kRest) == "the round waits");
  CHECK(after_abstaining(test::kTooHot) == "paused, cooling");
  CHECK(after_abstaining(kOnBattery) == "paused");
  CHECK(after_abstaining(public_trainer_problem({Cause::NoTrainer, ""})) == "no_trainer");
  CHECK(after_abstaining(public_trainer_problem({Cause::TrainerLossNotFinite, ""}),
                         Abstention::NotFinite) == "unfit_data");
  CHECK(after_declining(of_error(ErrorKind::Missing)) == "the run waits");
  CHECK(after_declining(of_error(ErrorKind::Mismatch)) == "unfit_data");
  CHECK(after_declining(of_error(ErrorKind::Mismatch, Cause::UnansweredAlarms)) == "only_alarms");
  CHECK(after_declining(of_error(ErrorKind::Mismatch, Cause::NoTrainerSocket)) == "no_trainer");
}

TEST_CASE("other words for a reason change no decision", "[coordinator][control]") {
  for (const Reason& reason : all_reasons()) {
    const std::string abstained = after_abstaining(reason), declined = after_declining(reason);
    for (const char* words : {"something else", "slowed: x", "too hot", "no trainer",
                              "a data file is missing", "its alarms are unanswered"}) {
      INFO(reason.text << " as " << words);
      CHECK(after_abstaining({reason.hindrance, words}) == abstained);
      CHECK(after_declining({reason.hindrance, words}) == declined);
    }
  }
}

TEST_CASE("a hindrance of a later release counts as any other", "[coordinator][control]") {
  const auto later = static_cast<Hindrance>(200);
  CHECK(after_abstaining({later, "too hot"}) == "paused");
  CHECK(after_declining({later, "a data file is missing"}) == "unfit_data");
}

}  // namespace signet::reasons_test
