// A gap is a series of rows of one group in which a column has no value. A column's usual gap is
// the longest that has ended several times in the training log, such as a nightly pause. A column
// is dead while its gap is clearly longer. A death never ends, and one repair does not recur, so
// neither becomes usual.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <string_view>

namespace signet {

/// The usual gap of a sensor that the machine does not have. Such a column is never dead.
inline constexpr std::uint64_t kEndlessGap = std::numeric_limits<std::uint64_t>::max();
/// The longest other gap.
inline constexpr std::uint64_t kGapRowsMax = std::numeric_limits<std::int32_t>::max();
/// No column is dead before its gap has this number of rows.
inline constexpr std::uint64_t kDeadAfterRowsMin = 10;

/// The usual gap of each column, in rows. Columns without one are not listed.
using ColumnGaps = std::map<std::string, std::uint64_t>;
/// By group_key(). The group "" also stands for all groups that are not listed. Empty if no log is
/// known.
using UsualGaps = std::map<std::uint64_t, ColumnGaps>;

/// The length of gap from which a column with this usual gap is dead.
std::uint64_t dead_after_rows(std::uint64_t usual_gap);

std::uint64_t usual_gap(const UsualGaps& gaps, std::string_view group, const std::string& column);

/// Makes `gaps` suit a further log, whose gaps are `other`. A column stays endless only if both
/// logs lack its sensor.
void add_gaps(const ColumnGaps& other, ColumnGaps& gaps);
void add_gaps(const UsualGaps& other, UsualGaps& gaps);

/// A log looks as if a sensor had never existed once its last value has been rotated away. This
/// gives such columns the gaps that they have in `earlier`, those of the same board's last model.
void remember_dead_columns(const UsualGaps& earlier, UsualGaps& gaps);

}  // namespace signet
