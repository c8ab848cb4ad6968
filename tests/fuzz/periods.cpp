// Tables of periods, with a log that they label.
#include <string>
#include <vector>

#include "core/input/periods/period_table.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {

void fuzz_periods(ByteView input) {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 100;
  spec.gathers_classes = true;
  spec.normal_class = "normal";
  spec.series.group_column = "pump";
  spec.series.dates = input.size() % 2 == 0 ? DateOrder::Unknown : DateOrder::DayFirst;
  const auto table = parse_period_table(input, "log.labels", spec);
  const std::string log =
      "time,pump,x\n2026-03-04T14:05:00+01:00,a,1\n2026-03-04T23:59:00+01:00,b,2\n"
      "2026-03-14T00:00:00+01:00,a,3\n";
  const auto data =
      load_dataset(spec, "log.csv", Part::Train,
                   files_of({{"log.csv", bytes_of(log)}, {"log.labels", to_bytes(input)}}));
  const bool is_gzip = input.size() > 1 && input[0] == std::byte{0x1f};
  SIGNET_CHECK(table || !data || is_gzip, "a broken table labels no rows");
  if (!table) return;
  for (const Period& period : table->periods)
    SIGNET_CHECK(period.contains(period.from) && !(period.to && period.contains(*period.to)),
                 "a period has its start, and not its end");
}

std::vector<Bytes> periods_seeds() {
  return {
      bytes_of("from,to,label\n2026-03-04 14:05,2026-03-04 14:40,clog\n2026-03-14,,\n"),
      bytes_of("\xEF\xBB\xBFsep=;\r\nFaults;;\r\nnote;From;To;Label;pump\r\n\"a\nb\";04.03.2026 "
               "14:05;5/3/2026 2:40 PM;\xDF;a\r\n# no\r\n;13/03/26;;leak;b"),
      bytes_of("from\tto\tlabel\n1772629500\t2026-03-04T15:00+01:00\t\"cl\"\"og\"\n"
               "Mar 4, 2026 23:00\t\tleak\n"),
      bytes_of({"\xFF\xFE"
                "f\0r\0o\0m\0,\0t\0o\0,\0l\0a\0b\0e\0l\0\n\0",
                30})};
}

}  // namespace signet::test
