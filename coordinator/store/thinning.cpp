#include "coordinator/store/thinning.hpp"

#include <algorithm>
#include <bit>
#include <string_view>

namespace signet {
namespace thinning_detail {

/// The number in the first row, or `otherwise` if there is no row.
template <typename... Values>
Result<std::uint64_t> number_or(std::uint64_t otherwise, SqliteHandle& file, std::string_view sql,
                                const Values&... values) {
  auto rows = file.query(sql, values...);
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  return *any ? rows->unsigned_integer(0) : otherwise;
}

// Parameters of both statements: the first round, the end, and the length of a span. Several best
// evaluations are kept, because those at a stop do not count for stop.patience.
constexpr std::string_view kThinEvaluations =
    "WITH part AS (SELECT * FROM evaluations WHERE next_round >= ?1 AND next_round < ?2)"
    " DELETE FROM evaluations WHERE next_round >= ?1 AND next_round < ?2"
    " AND next_round NOT IN (SELECT min(next_round) FROM part GROUP BY next_round / ?3)"
    " AND next_round NOT IN (SELECT next_round FROM part WHERE test_accuracy IS NOT NULL"
    "   ORDER BY test_accuracy DESC, next_round LIMIT 20)"
    " AND next_round NOT IN (SELECT next_round FROM part WHERE test_loss IS NOT NULL"
    "   ORDER BY test_loss, next_round LIMIT 20)";
constexpr std::string_view kThinRounds =
    "DELETE FROM rounds WHERE round >= ?1 AND round < ?2 AND round % ?3 != 0"
    " AND NOT EXISTS (SELECT 1 FROM evaluations WHERE next_round = round + 1)";

}  // namespace thinning_detail

Status Thinning::step(SqliteHandle& file, RoundId before, RoundId oldest) {
  namespace detail = thinning_detail;
  if (!next_ && before.value / kPassEvery == oldest.value / kPassEvery) return {};
  if (oldest.value <= kWholeRounds + kSpansMax) return {};
  const std::uint64_t old = oldest.value - kWholeRounds, from = next_.value_or(0);
  const std::uint64_t span = std::bit_ceil((old + kSpansMax - 1) / kSpansMax);
  const auto reach = detail::number_or(
      old, file, "SELECT round FROM rounds WHERE round >= ? ORDER BY round LIMIT 1 OFFSET ?", from,
      kRowsPerStep);
  if (!reach) return reach.error();
  const auto whole = detail::number_or(
      0, file, "SELECT next_round FROM evaluations ORDER BY next_round DESC LIMIT 1 OFFSET ?",
      kWholeEvaluations);
  if (!whole) return whole.error();
  const std::uint64_t end = std::min(old, *reach);
  // An evaluation has the number of the round after it.
  if (auto done = file.run(detail::kThinEvaluations, from, std::min(end + 1, *whole), span); !done)
    return done;
  if (auto done = file.run(detail::kThinRounds, from, end, span); !done) return done;
  next_ = end < old ? std::optional(end) : std::nullopt;
  return {};
}

}  // namespace signet
