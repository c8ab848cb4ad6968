// An owner answers alarms for a long time, while cards, names, laptops, files and messages are
// lost. The board checks its marks against a real log, and saves them in real files.
#include <deque>
#include <filesystem>
#include <map>
#include <random>

#include "agent/offers/mark_client.hpp"
#include "agent/offers/report_pace.hpp"
#include "tests/alarms/marked_board.hpp"

namespace signet::alarm_tests {

/// The class of each mark in force, by its start.
using Answers = std::map<std::int64_t, std::string>;

Answers answers_in(const std::vector<Mark>& marks) {
  Answers answers;
  for (const Mark& mark : marks)
    if (mark.is_in_force()) answers[mark.from.clock_ms] = mark.label;
  return answers;
}

class MarkWorld {
 public:
  explicit MarkWorld(unsigned seed) : dice_(seed) { connect(); }

  /// Events that destroy a copy come after both sides have agreed, or the goal could not be met.
  void draw_event() {
    ++now_s_;
    const auto event = dice_() % 100;
    if (event < 45) return answer();
    if (event < 65) return deliver(dice_() % 4);
    if (event < 75) return connect();  // The messages on their way are lost.
    if (event < 80) return restart_agent();
    agree();
    if (event < 84) backup_ = encode_book("east", desk_.book("east"));
    if (event >= 84 && event < 89) restore();
    if (event >= 89 && event < 91) damage_book();
    if (event >= 91 && event < 93) damage_card();
    if (event >= 93) replace_card(event >= 96);
  }

  /// The laptop never calls a list right that differs from the board's, once it has heard of it.
  void check_laptop() const {
    const MarkBook& book = desk_.book("east").marks;
    const bool is_settled =
        std::ranges::none_of(book.marks, &Mark::waits) && to_laptop_.empty() && to_board_.empty();
    if (is_settled && !book.is_unsure) CHECK(answers_in(book.marks) == answers_in(client_.marks()));
  }

  void agree() {
    deliver(1000);
    REQUIRE((to_board_.empty() && to_laptop_.empty()));
    REQUIRE_FALSE(desk_.book("east").marks.is_unsure);
    REQUIRE(answers_in(desk_.book("east").marks.marks) == wanted_);
    REQUIRE(answers_in(read_marks(card_.config, card_.folder.path())) == wanted_);
    REQUIRE_FALSE(client_.is_settling());
  }

 private:
  void answer() {
    const auto slot = static_cast<std::int64_t>(dice_() % 30);
    Mark mark{.from = minute(10 * slot), .to = minute(10 * slot + 5)};
    mark.label = std::array{"clog", "normal", ""}.at(dice_() % 3);
    mark.is_withdrawn = dice_() % 4 == 0;
    const auto book = desk_.with_marks("east", {mark}, now_s_);
    REQUIRE((book || mark.is_withdrawn));
    if (!book) return;
    desk_.put("east", *book);
    if (mark.is_withdrawn) {
      wanted_.erase(mark.from.clock_ms);
    } else {
      wanted_[mark.from.clock_ms] = mark.label;
    }
    send_offers();
  }

  void restore() {
    desk_.put("east", decode_book(backup_)->second);
    report_digest_ = 0;
    connect();
  }
  void damage_book() {
    desk_.put("east", {.marks = {.is_unsure = true}});
    report_digest_ = 0;
    connect();
  }
  void damage_card() {
    std::filesystem::remove(card_.folder / "model.marks");
    restart_agent();
  }
  void replace_card(bool joins_as_spare) {
    desk_.forget("east", {1000 * now_s_, 0});
    report_digest_ = 0;
    if (joins_as_spare) desk_.put("east", *desk_.renamed("spare", "east", now_s_));
    std::filesystem::remove(card_.folder / "model.periods");
    damage_card();
  }
  void restart_agent() {
    client_ = MarkClient(read_marks(card_.config, card_.folder.path()));
    pace_ = {};
    connect();
  }

  void connect() {
    to_board_.clear();
    to_laptop_.clear();
    client_.connected();
    has_offers_ = false;
    last_offers_.reset();
    send_offers();
  }
  /// Like OfferServer, it repeats unchanged offers only if a report needs an answer.
  void send_offers(bool even_if_same = false) {
    ModelOffers offers{"east"};
    desk_.complete(offers);
    if (std::exchange(last_offers_, offers) == offers && !even_if_same) return;
    offers.report_digest = report_digest_;
    to_board_.push_back(over_wire(offers));
  }

  void deliver(std::size_t count) {
    for (; count > 0 && !(to_board_.empty() && to_laptop_.empty()); --count)
      to_laptop_.empty() || (!to_board_.empty() && dice_() % 2 == 0) ? turn_board() : turn_laptop();
  }
  void turn_board() {
    const ModelOffers offers = to_board_.front();
    to_board_.pop_front();
    pace_.take_offers(offers, !std::exchange(has_offers_, true), false);
    client_.take_offers(offers);
    if (auto check = client_.take_check()) {
      const auto newest_row = settle_and_save_marks(check->marks, check->received, card_.config,
                                                    card_.folder.path(), check->job);
      client_.checked(check->marks, newest_row);
    }
    const Instant now{std::chrono::seconds(now_s_)};
    if (ModelReport report{.marks = client_.report()};
        now >= pace_.due() && pace_.needs(now, report, false, false)) {
      to_laptop_.emplace_back(over_wire(report));
      pace_.sent(now, report, false);
    }
    if (const auto part = client_.take_wanted_marks()) to_laptop_.emplace_back(over_wire(*part));
  }
  void turn_laptop() {
    const ModelMessage message = to_laptop_.front();
    to_laptop_.pop_front();
    if (const auto* report = std::get_if<ModelReport>(&message)) {
      report_digest_ = report->digest;
      if (desk_.report("east", *report)) send_offers(true);
    } else if (desk_.receive("east", std::get<BoardMarks>(message), now_s_)) {
      send_offers();
    }
  }

  std::mt19937 dice_;
  std::int64_t now_s_ = kNow;
  Answers wanted_;
  AlarmDesk desk_;
  Bytes backup_ = encode_book("east", {});
  std::uint64_t report_digest_ = 0;
  std::optional<ModelOffers> last_offers_;
  MarkedBoard card_;
  MarkClient client_{{}};
  ReportPace pace_;
  bool has_offers_ = false;
  std::deque<ModelOffers> to_board_;
  std::deque<ModelMessage> to_laptop_;
};

TEST_CASE("after new cards, renames, restores and lost messages, both sides have all answers",
          "[alarms]") {
  for (unsigned seed = 0; seed < 12; ++seed) {
    MarkWorld world(seed);
    for (int event = 0; event < 250; ++event) {
      CAPTURE(seed, event);
      world.draw_event();
      world.check_laptop();
    }
    world.agree();
  }
}

}  // namespace signet::alarm_tests
