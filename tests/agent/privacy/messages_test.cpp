// Tests the messages of a board in a private job, using the real readers, learner and session.
#include <string>
#include <vector>

#include "agent/data/board_data.hpp"
#include "agent/privacy/board_privacy.hpp"
#include "core/platform/files/files.hpp"
#include "tests/agent/privacy/private_jobs.hpp"
#include "tests/agent/session/session_fixture.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet {
namespace private_messages_test {

constexpr const char* kHeader = "a,b,c,d,e,f,label\n";
constexpr std::uint64_t kRounds = 12;

std::string table(int rows) {
  std::string text = kHeader;
  Rng rng(1);
  for (int row = 0; row < rows; ++row) {
    for (int column = 0; column < 6; ++column) text += std::to_string(rng.normal()) + ",";
    text += std::to_string(row % 2) + "\n";
  }
  return text;
}

/// A board with a limit, and a coordinator that asks for everything that the protocol has.
class Board {
 public:
  Board(const std::string& rows, const std::string& job_text)
      : fixture(1, "ada", job_text.find("privacy") != std::string::npos),
        job_(test::job_of(job_text)),
        privacy_(*BoardPrivacy::open({100, 1e-5, ledger()})) {
    write(rows);
    fixture.job_text = canonical_text(job_);
    fixture.step(TimePassed{});
    keep();
  }

  std::string ledger() const { return folder_ / "privacy.ledger"; }

  std::size_t samples() const { return learner_->data() != nullptr ? learner_->data()->size() : 0; }

  void write(const std::string& rows) {
    REQUIRE(write_file_atomically(folder_ / "train.csv", view_bytes(rows)));
  }

  bool votes_on_noise() {
    const auto load = [this](const DataSpec& spec) { return data_.load(spec); };
    const auto learner = privacy_.make_learner(job_, "ada", load);
    return learner && learner->data() == nullptr;
  }

  void join() {
    fixture.welcome(0, false);
    const auto load = [this](const DataSpec& spec) { return data_.load(spec); };
    learner_ = job_.privacy.enabled() ? privacy_.make_learner(job_, "ada", load)
                                      : Learner::create(job_, "ada", *load(job_.data));
    if (!learner_) {
      fixture.step(DataFailed{learner_.error()});
      return keep();
    }
    fixture.step(DataLoaded{learner_->summary(), fixture.other.initial()});
    keep();
    fixture.welcome(0);
    if (fixture.exit) return keep();
    learner_->set_normalisation(fixture.normalisation);
  }

  void vote() {
    REQUIRE(fixture.training.has_value());
    const RoundId round = std::exchange(fixture.training, std::nullopt).value_or(RoundId{});
    VoteTerms terms;
    terms.compare = true;
    terms.carry = round.value > 2;
    terms.samples_full = 1000;
    terms.units = {168};
    learner_->use_run(fixture.run);
    learner_->use_terms(terms, AgentId{3});
    fixture.step(Trained{&learner_->learn(round, fixture.other.at(round.value).parameters())});
    keep();
  }

  /// `later` replaces the data in the middle of the run.
  std::vector<Bytes> whole_run(const std::string& later = "") {
    join();
    for (std::uint64_t round = 0; round < kRounds && !fixture.exit; ++round) {
      vote();
      if (round == 5 && !later.empty()) renew(later);
      if (round == 8) reconnect(round);
      const SignVector signs = fixture.other.signs_of(round), ties = fixture.other.ties_of(round);
      fixture.hear(Update{fixture.run, RoundId{round}, test::kAgentRate,
                          fixture.other.at(round).digest(), 2000, 3, signs.bytes(),
                          ties.empty() ? ByteView{} : ties.bytes(), true});
      keep();
      fixture.pass(std::chrono::seconds(2));
      keep();
    }
    fixture.goodbye(GoodbyeReason::Finished, kRounds);
    keep();
    return headers_;
  }

  test::SessionFixture fixture;

 private:
  void renew(const std::string& rows) {
    write(rows);
    const auto data = data_.renew();
    REQUIRE((data && *data != nullptr && learner_->renew(*data)));
    fixture.step(DataChanged{learner_->summary()});
    keep();
  }

  void reconnect(std::uint64_t round) {
    fixture.step(Connected{});
    keep();
    for (int welcome = 0; welcome < 2; ++welcome) {
      fixture.welcome(round);
      keep();
    }
  }

  /// Keeps all fields but those that are computed from the noised gradient.
  void keep() {
    for (Message message : std::exchange(fixture.sent, {})) {
      if (auto* vote = std::get_if<Vote>(&message)) {
        vote->local = 0;
        std::ranges::fill(vote->overflows, 0);
      }
      headers_.push_back(encode(message).front());
    }
  }

  test::TemporaryFolder folder_;
  Job job_;
  BoardData data_{folder_.path(), ""};
  BoardPrivacy privacy_;
  Result<Learner> learner_ = Error{ErrorKind::Missing, "not loaded"};
  std::vector<Bytes> headers_;
};

std::vector<Bytes> sent_with(const std::string& rows, const std::string& later = "") {
  return Board(rows, test::private_job_text(3, kRounds)).whole_run(later);
}

TEST_CASE("tables that differ in one row give equal messages, but for the noised fields",
          "[privacy]") {
  const std::string rows = table(40);
  const std::vector<Bytes> usual = sent_with(rows);
  CHECK(usual.size() > 2 * kRounds);
  for (const char* row : {"1,2,3,4,5,6,2\n", "3e38,-3e38,1e30,0,0,0,1\n", ",NA,3,4,5,6,0\n",
                          "1,2,3,4,5,6,\n", "1,secret,3,4,5,6,0\n", "1,2,3,4,5,6,77\n", "1,2\n"}) {
    CAPTURE(row);
    CHECK(sent_with(rows + row) == usual);
    CHECK(sent_with(rows, rows + row) == usual);
    CHECK(sent_with(std::string(kHeader) + row) == usual);
  }
  CHECK(sent_with(kHeader) == usual);
}

TEST_CASE("a bad row does not keep a board from using the others", "[privacy]") {
  Board board(table(5) + "1,secret,3,4,5,6,0\n1,2,3,4,5,6,77\n1,2\n1,2,3,4,5,6,2\n",
              test::private_job_text());
  board.join();
  CHECK(board.samples() == 6);
}

TEST_CASE("wrong columns or odd classes of a coordinator do not show who has usable rows",
          "[privacy]") {
  const std::string job = test::private_job_text();
  const auto with_columns = [&](const std::string& rows, std::vector<std::string> columns) {
    Board board(rows, job);
    board.fixture.normalisation.columns = std::move(columns);
    board.fixture.normalisation.classes = {"other"};
    return board.whole_run();
  };
  const std::vector<std::string> wrong{"x"}, reversed{"f", "e", "d", "c", "b", "a"};
  CHECK(with_columns(table(1), wrong) == with_columns(kHeader, wrong));
  CHECK(with_columns(table(1), reversed) == with_columns(kHeader, reversed));

  std::string odd = job;
  odd.replace(odd.find("classes = 3"), 11, R"(classes = ["x", "y", "not in the header"])");
  CHECK(Board(table(1), odd).whole_run() == Board(table(1) + "1,2,3,4,5,6,x\n", odd).whole_run());
}

TEST_CASE("without privacy, the same comparison finds the row", "[privacy]") {
  const auto plain = [](int rows) { return Board(table(rows), test::kSmallJobText).whole_run(); };
  CHECK(plain(40) == plain(40));
  CHECK(plain(40) != plain(41));
}

TEST_CASE("the signs of a private vote do not follow from the job's seed", "[privacy]") {
  Board one(table(40), test::private_job_text()), other(table(40), test::private_job_text());
  CHECK(one.whole_run() == other.whole_run());
  CHECK(one.fixture.vote_signs != other.fixture.vote_signs);
  const Vote& last = one.fixture.votes.back();
  CHECK(last.epsilon ==
        static_cast<float>(test::plan_of(test::private_job_text()).epsilon_after(kRounds)));
  CHECK((last.loss == 0 && last.samples == 0 && !last.agreement));
}

TEST_CASE("a board with a limit refuses other jobs before it loads its data", "[privacy]") {
  test::SessionFixture fixture(1, "ada", true);
  SECTION("without privacy") {}
  SECTION("with held-out samples") {
    fixture.job_text = test::private_job_text();
    fixture.holdout = 0.1;
  }
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  CHECK(fixture.loads == 0);
  REQUIRE(fixture.sent.size() == 1);
  CHECK(fixture.last_sent<Goodbye>()->reason == GoodbyeReason::Failed);
  CHECK(fixture.exit.value_or(Exit{}).ending == Ending::BadJob);
}

TEST_CASE("a wrong header is reported without its place or content", "[privacy]") {
  Board board("a,b,label\n1,2,0\n", test::private_job_text());
  const std::vector<Bytes> sent = board.whole_run();
  CHECK(board.fixture.exit.value_or(Exit{}).ending == Ending::BadData);
  CHECK(to_text(sent.back()).find("the data cannot be used; see the board's log") !=
        std::string::npos);
  const auto goodbye = decode(std::vector<ByteView>{sent.back()});
  REQUIRE(goodbye);
  CHECK(std::get<Goodbye>(*goodbye).hindrance == Hindrance::Other);
}

TEST_CASE("the text of a label does not make a board report an error", "[privacy]") {
  const std::vector<Bytes> usual = sent_with(table(40));
  CHECK(sent_with(std::string(kHeader) + "1,2,3,4,5,6,not in the header\n") == usual);
  CHECK(sent_with(std::string(kHeader) + "1,not in the header,3,4,5,6,0\n") == usual);
}

TEST_CASE("the length of a window does not show how many rows a board has", "[privacy]") {
  std::string job = test::private_job_text();
  job.replace(job.find("classes = 3"), 11, "classes = 3, window = { rows = 4, step = 4 }");
  Board board(table(3), job);
  CHECK(board.votes_on_noise());
}

TEST_CASE("a board does not warn of its spent budget after the last round", "[privacy]") {
  Board board(table(40), test::private_job_text(3, 1));
  board.join();
  board.vote();
  board.fixture.update(0);
  board.vote();
  CHECK(board.fixture.votes.back().abstention == Abstention::BudgetSpent);
  CHECK(board.fixture.warnings.empty());
}

TEST_CASE("a board warns if its budget is spent before the last round", "[privacy]") {
  Board board(table(40), test::private_job_text(3, 2));
  Ledger spent;
  REQUIRE(spent.add(board.fixture.run, test::plan_of(test::private_job_text(3, 2)).mechanism, 1));
  REQUIRE(write_file_atomically(board.ledger(), view_bytes(spent.text())));
  board.join();
  board.vote();
  board.fixture.update(0);
  board.vote();
  CHECK(board.fixture.warned("abstains: the privacy budget of this run is spent"));
}

TEST_CASE("a board with a damaged ledger says so, and votes when it is repaired", "[privacy]") {
  Board board(table(40), test::private_job_text(3, 1));
  REQUIRE(write_file_atomically(board.ledger(), view_bytes("x")));
  board.join();
  board.vote();
  CHECK(board.fixture.votes.back().abstention == Abstention::Paused);
  CHECK(board.fixture.votes.back().reason == "the privacy ledger is damaged; see the board's log");
  CHECK(board.fixture.warned(board.ledger()));
  REQUIRE(write_file_atomically(board.ledger(), view_bytes(Ledger().text())));
  board.fixture.pass(std::chrono::seconds(6));
  board.vote();
  CHECK(board.fixture.votes.back().abstention == Abstention::None);
  board.fixture.update(0);
  board.vote();
  CHECK(board.fixture.votes.back().abstention == Abstention::BudgetSpent);
  CHECK(board.fixture.votes.back().reason == "the privacy budget of this run is spent");
}

}  // namespace private_messages_test
}  // namespace signet
