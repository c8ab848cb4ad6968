#include "coordinator/deployment/mark_book.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace {

/// Larger numbers are invented, and would leave no room for further marks.
constexpr std::uint64_t kMarkNumberMax = std::numeric_limits<std::uint64_t>::max() / 2;

bool is_taken_mark(const Mark& mark) {
  return mark.outcome == MarkOutcome::Taken;
}

bool is_unrefused(const Mark& mark) {
  return is_taken_mark(mark) || mark.waits();
}

/// A report lists only the newest refusals, so an older mark keeps the outcome that it has.
void use_outcomes(const MarkReport& report, std::vector<Mark>& marks) {
  std::map<std::uint64_t, MarkOutcome> refused;
  for (const RefusedMark& one : report.refused) refused[one.number] = one.outcome;
  const std::uint64_t listed_from = refused.size() < kSentMarksMax ? 0 : refused.begin()->first;
  for (Mark& mark : marks) {
    const auto found = refused.find(mark.number);
    if (mark.number > report.until) {
      mark.outcome = MarkOutcome::Waiting;
    } else if (found != refused.end()) {
      mark.outcome = found->second;
    } else if (mark.number >= listed_from || mark.outcome == MarkOutcome::Waiting) {
      mark.outcome = MarkOutcome::Taken;
    }
  }
  drop_replaced(marks, is_taken_mark);
}

/// The board may have spelled the class differently.
bool has_mark(const std::vector<Mark>& marks, const Mark& mark) {
  const auto found = std::ranges::lower_bound(marks, mark.number, {}, &Mark::number);
  return found != marks.end() && found->number == mark.number && found->starts_with(mark) &&
         found->to == mark.to && found->is_withdrawn == mark.is_withdrawn;
}

/// On the mark's own clock.
LogTime end_of_endless(const Mark& mark, const std::optional<LogTime>& end,
                       const LogTime& present) {
  constexpr std::int64_t kLengthMinMs = 1000;
  const bool fits = end && ms_between(mark.from, *end) > 0;
  LogTime to = mark.from;
  to.clock_ms += std::max(kLengthMinMs, ms_between(mark.from, fits ? *end : present));
  return to.is_valid() ? to : present;
}

}  // namespace

void drop_replaced(std::vector<Mark>& marks, bool (*counts)(const Mark&)) {
  std::multimap<std::int64_t, const Mark*> by_start;
  for (const Mark& mark : marks)
    if (counts(mark)) by_start.emplace(mark.from.utc_ms(), &mark);
  std::vector<Mark> rest;
  for (const Mark& mark : marks) {
    const auto [first, end] = by_start.equal_range(mark.from.utc_ms());
    if (std::none_of(first, end, [&mark](const auto& one) { return one.second->replaces(mark); }))
      rest.push_back(mark);
  }
  marks = std::move(rest);
}

std::size_t MarkBook::count() const {
  return static_cast<std::size_t>(std::ranges::count(marks, false, &Mark::is_withdrawn));
}

bool MarkBook::has(Mark mark) const {
  mark.number = std::numeric_limits<std::uint64_t>::max();
  const auto newest = std::find_if(marks.rbegin(), marks.rend(),
                                   [&mark](const Mark& earlier) { return mark.replaces(earlier); });
  if (newest == marks.rend() || newest->is_withdrawn) return false;
  const bool ends_alike =
      newest->to && mark.to ? ms_between(*newest->to, *mark.to) == 0 : newest->to == mark.to;
  return ends_alike && lower_case(newest->label) == lower_case(mark.label);
}

void MarkBook::complete(ModelOffers& offers) const {
  offers.marks_after = until;
  offers.marks = marks_after(marks, until);
  if (has_waiting()) offers.last_mark = marks.back().number;
  if (is_unsure && !has_waiting() && until != 0)
    offers.wanted_marks_after = returned.empty() ? 0 : returned.back().number;
}

std::uint64_t MarkBook::last_number() const {
  return std::max(marks.empty() ? 0 : marks.back().number, until > kMarkNumberMax ? 0 : until);
}

void MarkBook::append(Mark mark, std::int64_t now) {
  mark.number = std::max(last_number() + 1,
                         static_cast<std::uint64_t>(std::max<std::int64_t>(now, 0)) * 1000);
  mark.outcome = MarkOutcome::Waiting;
  if (mark.is_withdrawn)
    std::erase_if(marks, [&mark](const Mark& earlier) { return mark.replaces(earlier); });
  marks.push_back(std::move(mark));
}

Status MarkBook::add(Mark mark, const std::string& board, std::int64_t now) {
  const std::string list = "`signet label " + name_word(board) + "`";
  if (until > kMarkNumberMax)
    return make_error(ErrorKind::Full, quoted_text(board) + " reports a mark that was never made",
                      "revoke the board, and let it join again");
  mark.number = std::numeric_limits<std::uint64_t>::max();
  const auto replaced = std::find_if(marks.rbegin(), marks.rend(), [&mark](const Mark& earlier) {
    return mark.replaces(earlier);
  });
  const bool is_listed = replaced != marks.rend() && !replaced->is_withdrawn;
  if (mark.is_withdrawn && !is_listed && !is_unsure)
    return make_error(ErrorKind::Missing, "no mark of " + quoted_text(board) + " has this start",
                      list + " lists them with their times and groups");
  if (replaced != marks.rend() && mark.job.empty()) mark.job = replaced->job;
  // A withdrawal is kept for an old card that still has its mark.
  if (marks.size() >= kListedMarksMax / 2)
    if (const auto spent = std::ranges::find_if(
            marks, [](const Mark& one) { return one.is_withdrawn && is_taken_mark(one); });
        spent != marks.end())
      marks.erase(spent);
  const bool is_further = !mark.is_withdrawn && !is_listed;
  const bool makes_room = mark.is_withdrawn && is_listed;
  if ((is_further && count() >= kBoardMarksMax) ||
      (!makes_room && marks.size() >= kListedMarksMax / 2))
    return make_error(ErrorKind::Full,
                      quoted_text(board) + " has " + with_commas(count()) +
                          " marks, and the limit is " + with_commas(kBoardMarksMax),
                      "remove one with --withdraw, such as a dismissal of rows that the log no "
                      "longer has; " +
                          list + " lists them");
  append(std::move(mark), now);
  return {};
}

void MarkBook::take_report(const MarkReport& report) {
  // The board has a mark that was made after this list was saved.
  const bool is_ahead =
      report.until > until && !std::ranges::binary_search(marks, report.until, {}, &Mark::number);
  use_outcomes(report, marks);
  if (std::exchange(until, report.until) != report.until) returned.clear();
  is_unsure = is_unsure || is_ahead;
  if (!has_waiting() && (report.digest != 0 || until == 0))
    is_unsure = until != 0 && report.digest != digest_of_marks(marks);
  if (!is_unsure) returned.clear();
  // A board that has just started has not read its log yet.
  if (report.newest_row) newest_row = report.newest_row;
}

void MarkBook::take_part(const BoardMarks& part, std::int64_t now) {
  const std::uint64_t wanted = returned.empty() ? 0 : returned.back().number;
  if (!is_unsure || part.until != until || part.after != wanted || part.marks.empty() ||
      until > kMarkNumberMax)
    return;
  std::ranges::copy(part.marks, std::back_inserter(returned));
  const bool fits = returned.size() + marks.size() <= kListedMarksMax;
  if (fits && returned.back().number != until) return;
  std::vector<Mark> of_board = std::exchange(returned, {});
  // The board's outcomes may have changed between two parts.
  if (!fits || digest_of_marks(of_board) != part.digest) return;
  adopt(std::exchange(marks, std::move(of_board)), now);
  is_unsure = false;
}

void MarkBook::adopt(std::vector<Mark> others, std::int64_t now) {
  std::multimap<std::int64_t, const Mark*> by_start;
  for (const Mark& mark : marks)
    if (is_unrefused(mark)) by_start.emplace(mark.from.utc_ms(), &mark);
  std::erase_if(others, [&](const Mark& other) {
    const auto [first, end] = by_start.equal_range(other.from.utc_ms());
    return has_mark(marks, other) || std::any_of(first, end, [&other](const auto& one) {
             return one.second->replaces(other);
           });
  });
  for (Mark& other : others) append(std::move(other), now);
}

void MarkBook::hand_on(std::optional<LogTime> end, const LogTime& present) {
  // A period excludes its end.
  if (newest_row && (!end || ms_between(*end, *newest_row) >= 0))
    end = LogTime{newest_row->clock_ms + 1000, newest_row->offset_min};
  std::vector<Mark> all = std::exchange(*this, {.until = last_number()}).marks;
  // With new numbers, they correct those of a card that joins again.
  const bool has_endless =
      std::ranges::any_of(all, [](const Mark& mark) { return !mark.to && !mark.is_withdrawn; });
  for (Mark& mark : all) {
    if (!mark.to && !mark.is_withdrawn) mark.to = end_of_endless(mark, end, present);
    mark.outcome = MarkOutcome::Waiting;
    has_endless ? append(std::move(mark), present.utc_ms() / 1000)
                : marks.push_back(std::move(mark));
  }
  until = 0;
}

}  // namespace signet
