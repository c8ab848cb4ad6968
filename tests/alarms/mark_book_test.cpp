#include "agent/offers/mark_client.hpp"
#include "tests/alarms/some_alarms.hpp"

namespace signet::alarm_tests {

Mark mark_at(std::int64_t first, const char* label = "clog") {
  return {.from = minute(first), .to = minute(first + 1), .label = label};
}

/// Exchanges messages until none is due, with a board that refuses the class "wrong". Returns their
/// number.
int exchange_marks(MarkBook& book, MarkClient& board) {
  board.connected();
  for (int turns = 1;; ++turns) {
    book.take_report(over_wire(ModelReport{{}, 1, {}, {}, board.report()}).marks);
    ModelOffers offers{"east"};
    book.complete(offers);
    board.take_offers(over_wire(offers));
    if (auto check = board.take_check()) {
      for (Mark& mark : check->received) {
        mark.outcome = mark.label == "wrong" ? MarkOutcome::Overlap : MarkOutcome::Taken;
        check->marks.push_back(mark);
      }
      board.checked(check->marks, std::nullopt);
    } else if (const auto part = board.take_wanted_marks()) {
      book.take_part(over_wire(*part), kNow);
    } else {
      return turns;
    }
  }
}

TEST_CASE("5,000 marks reach a new card and a new laptop, and a further one is refused",
          "[alarms]") {
  MarkBook book;
  // The refusals do not fit into a report.
  for (std::int64_t i = 0; std::cmp_less(i, kBoardMarksMax); ++i)
    REQUIRE(book.add(mark_at(i, i % 10 == 0 ? "wrong" : "clog"), "-x", kNow));
  const Status further = book.add(mark_at(-1), "-x", kNow);
  REQUIRE_FALSE(further);
  CHECK(further.error().message.contains("the limit is 5,000; remove one with --withdraw"));
  CHECK(further.error().message.contains("`signet label ' -x'`"));
  CHECK(MarkBook(book).add(mark_at(7, "leak"), "-x", kNow));

  MarkClient card({});
  CHECK(exchange_marks(book, card) == 26);
  CHECK((card.marks() == book.marks && !book.is_unsure));
  MarkBook new_laptop;
  CHECK(exchange_marks(new_laptop, card) == 26);
  CHECK((new_laptop == book));
  CHECK(exchange_marks(new_laptop, card) == 1);
}

TEST_CASE("a run waits for all parts of the marks", "[alarms]") {
  MarkBook book;
  for (std::int64_t i = 0; i < 201; ++i) REQUIRE(book.add(mark_at(i), "east", kNow));
  MarkClient card({});
  ModelOffers offers{"east"};
  book.complete(offers);
  card.take_offers(offers);
  card.checked(card.take_check().value_or(MarkClient::Check()).received, std::nullopt);
  CHECK(card.marks().size() == 200);
  CHECK(card.is_settling());
}

TEST_CASE("a restored list stays in doubt after a new mark, if its board sends no digest",
          "[alarms]") {
  MarkBook book;
  book.take_report({.until = 5});
  REQUIRE(book.add(mark_at(0), "east", kNow));
  book.take_report({.until = book.marks.back().number});
  CHECK(book.is_unsure);
  Mark withdrawal = mark_at(9);
  withdrawal.is_withdrawn = true;
  CHECK(book.add(withdrawal, "east", kNow));
  CHECK_FALSE(MarkBook().add(withdrawal, "east", kNow));
}

TEST_CASE("revoking ends an open mark where the board's log has ended", "[alarms]") {
  const LogTime present{1000 * kNow, 60};
  AlarmDesk desk;
  desk.put("east", *desk.with_marks("east", {{.from = minute(10), .label = "clog"}}, kNow));
  const std::uint64_t open = desk.book("east").marks.marks.at(0).number;
  LogTime end{present.clock_ms};
  SECTION("the board has told its newest row") {
    desk.report("east", {.marks = {.until = open, .newest_row = minute(99)}});
    desk.report("east", {.marks = {.until = open}});
    end = {minute(99).clock_ms + 1000};
  }
  SECTION("it has not") {}
  desk.forget("east", present);
  const Mark ended = desk.book("east").marks.marks.at(0);
  CHECK((ended.to == end && ended.number > open && ended.outcome == MarkOutcome::Waiting));
}

TEST_CASE("a rename that would pass the limit of marks is refused", "[alarms]") {
  AlarmBook old, spare;
  for (std::int64_t i = 0; std::cmp_less(i, kBoardMarksMax); ++i)
    old.marks.marks.push_back(mark_at(i));
  REQUIRE(spare.marks.add(mark_at(-1), "spare", kNow));
  AlarmDesk desk;
  desk.put("east", old);
  desk.put("spare", spare);
  const auto renamed = desk.renamed("spare", "east", kNow);
  REQUIRE_FALSE(renamed);
  CHECK(renamed.error().message.contains("over 5,000"));
}

}  // namespace signet::alarm_tests
