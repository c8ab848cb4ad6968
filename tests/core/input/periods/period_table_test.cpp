#include "core/input/periods/period_table.hpp"

#include <string>

#include "core/base/cause.hpp"
#include "tests/support/catch.hpp"

namespace signet::period_table_test {

/// "FROM|TO|LABEL|GROUP" for each period, or the error.
std::string parsed(const std::string& text, const DataSpec& spec = {}) {
  const auto table = parse_period_table(view_bytes(text), "log.labels", spec);
  if (!table) {
    CHECK(table.error().cause == Cause::UnreadablePeriods);
    return table.error().message;
  }
  std::string all;
  for (const Period& period : table->periods)
    all += iso_text(period.from) + "|" + (period.to ? iso_text(*period.to) : "") + "|" +
           period.label + "|" + period.group + "\n";
  return all;
}

/// For characters up to U+00FF.
std::string utf16(const std::string& latin, bool big_endian) {
  std::string text = big_endian ? "\xFE\xFF" : "\xFF\xFE";
  for (const char c : latin) text += big_endian ? std::string{'\0', c} : std::string{c, '\0'};
  return text;
}

TEST_CASE("a table of periods is the same however people save it", "[periods]") {
  const std::string expected =
      "2026-03-04T14:05:00|2026-03-04T14:40:00|Stra\xC3\x9F|\n2026-03-14T23:50:00|||\n";
  const std::string tabs =
      "from\tto\tlabel\r\n2026-03-04 14:05\t2026-03-04 14:40\tStra\xDF\r\n2026-03-14 23:50\t\t\r\n";
  // NOLINTBEGIN(bugprone-suspicious-missing-comma): long tables take two lines
  for (const std::string& text : std::vector<std::string>{
           "from,to,label\n2026-03-04 14:05,2026-03-04 14:40,Stra\xC3\x9F\n2026-03-14 23:50,,",
           "\xEF\xBB\xBF\"From\",\"To\",\"Label\"\r\"2026-03-04T14:05:00\",\"2026-03-04T14:40:00\","
           "\" Stra\xC3\x9F \"\r,,\r\"2026-03-14T23:50\",\"\",\"\"\r",
           "sep=;\nFaults, by hand;;\n;;\nfrom;to;label;;\n04.03.2026 14:05;04.03.2026 14:40;"
           "Stra\xC3\x9F;;\n14.03.2026 23:50;;;;\n",
           "Pump 3,2026-04-01\nnote,label,to,from\n#1,Stra\xC3\x9F,3/4/2026 2:40 PM,3/4/2026 2:05 "
           "PM\n# a comment\n\"two\nlines\",NA,,3/14/2026 11:50 PM\n",
           "from | to | label | note\n04/03/26 14:05 | 04/03/26 14:40 | Stra\xC3\x9F | gepr\xFC | "
           "b\n"
           "from | to | label | note\n14/03/26 23:50 | |\n",
           "from,to,label\n\"Mar 4, 2026 14:05\",14:40 4 Mar 2026,Straß\n14-Mar-2026 23:50,,\n",
           utf16(tabs, false), utf16(tabs, true)}) {
    INFO(text);
    CHECK(parsed(text) == expected);
  }
  // NOLINTEND(bugprone-suspicious-missing-comma)
}

TEST_CASE("a table of periods is UTF-8 whatever the encoding of its log is", "[periods]") {
  DataSpec spec;
  spec.table.encoding = "windows-1252";
  spec.series.group_column = "Gerät";
  const std::string period = "\n2026-03-04 14:05,,", remedy = "; save the file as UTF-8";
  CHECK(parsed("from,to,label,Gerät" + period + "Stoß,Süd", spec) ==
        "2026-03-04T14:05:00||Stoß|Süd\n");
  CHECK(parsed("from,to,label" + period + "Sto\xDF", spec) ==
        "log.labels:2: the label 'Sto?' is not valid UTF-8" + remedy);
  CHECK(parsed("from,to,label,Gerät" + period + "clog,T\xFCr", spec) ==
        "log.labels:2: the group 'T?r' is not valid UTF-8" + remedy);
  CHECK(parsed("from,to,label,Ger\xE4t" + period + "clog,a", spec) ==
        "log.labels:1: the column name 'Ger?t' is not valid UTF-8" + remedy);
  CHECK(parsed(utf16("from,to,label\n", false).substr(2), spec) ==
        "log.labels:1: the text has the zero bytes of UTF-16, but no byte order mark" + remedy);
}

TEST_CASE("a wrong line of a table of periods is an error with its number", "[periods]") {
  const std::string start = "from,to,label\n2026-03-01 10:00,2026-03-01 11:00,clog\n";
  for (const auto& [line, problem] : std::vector<std::pair<std::string, std::string>>{
           {"2026-03-04 14:40,2026-03-04 14:05,clog", "before it begins"},
           {"2026-03-04,2026-03-04,clog", "ends when it begins"},
           {"2026-03-04 14:05,14:40,clog", "'14:40' has no date"},
           {",2026-03-04 14:40,clog", "'' is not a time"},
           {"yesterday,,clog", "'yesterday' is not a time"},
           {"2026-02-30 14:05,,clog", "is not a time"},
           {"2026-03-04 14:05 to 2026-03-04 14:40,,clog", "is not a time"},
           {"46085.587,46085.611,clog", "is not a time"},
           {"########,########,clog", "is not a time"},
           {"1.77E+09,,clog", "rounded number"},
           {"2026-03-04 14:05 CET,,clog", "name of a time zone"},
           {"2026-03-04T14:05[Europe/Rome],,clog", "name of a time zone"},
           {"2026-03-04 14:05Z,2026-03-04 14:40,clog", "only one end"},
           {"04/03/2026 14:05,,clog", "day or the month first"},
           {"13/03/2026 14:05,03/14/2026 14:05,clog", "another order"},
           {"2026-03-04 14:05,2026-03-04 14:40", "has 2 columns"},
           {"2026-03-04 14:05;2026-03-04 14:40;clog", "has 1 column"},
           {"2026-03-04 14:05,2026-03-04 14:40,clog, mild", "has 4 columns"},
           {"2026-03-04 14:05,2026-03-04 14:40,\"clog", "never closed"},
           {"2026-03-04,2026-03-05,\"clog\n2026-03-06,2026-03-07,leak\"", "encloses the next"},
           {"2026-03-01 10:59,2026-03-01 12:00,leak", "overlaps that of line 2"},
           {"2026-02-01,,", "has no label, but overlaps that of line 2"}}) {
    const std::string message = parsed(start + line + "\n");
    INFO(line << " gives " << message);
    CHECK(message.starts_with("log.labels:3: "));
    CHECK(message.find(problem) != std::string::npos);
  }
  CHECK(parsed("2026-03-04,,clog\nfrom,to,label\n").starts_with("log.labels:1: a period stands"));
  CHECK(parsed("from,to,label,To\n").starts_with("log.labels:1: the header has the column 'to'"));
}

TEST_CASE("a file without the header is no table of periods", "[periods]") {
  for (const std::string text : {"", "start,end,label\n", "cat\ndog\n", "PK\x03\x04"}) {
    const auto table = parse_period_table(view_bytes(text), "log.labels", {});
    REQUIRE_FALSE(table);
    CHECK(table.error().kind == ErrorKind::Mismatch);
  }
  CHECK(parsed("from,to,label").empty());
}

TEST_CASE("periods may touch, and overlap with one label or on other machines", "[periods]") {
  DataSpec spec;
  spec.series.group_column = "Pump";
  const std::string text =
      "from,to,label,pump\n2026-03-01,2026-03-03,clog,a\n2026-03-02,2026-03-04,clog,\n"
      "2026-03-04,2026-03-06,leak,a\n2026-03-05,,clog,b\n";
  CHECK(parsed(text, spec).ends_with("2026-03-04|2026-03-06|leak|a\n2026-03-05||clog|b\n"));
  CHECK(parsed(text).starts_with("log.labels:5: the period has the label 'clog', but overlaps"));
  CHECK(parsed(text + "2026-03-07,,leak,\n", spec).starts_with("log.labels:6: "));
}

TEST_CASE("the dates of a table of periods overrule data.dates", "[periods]") {
  DataSpec spec;
  spec.series.dates = DateOrder::DayFirst;
  const std::string text = "from,to,label\n03/04/2026,05/04/2026,clog\n";
  CHECK(parsed(text, spec) == "2026-04-03|2026-04-05|clog|\n");
  CHECK(parse_period_table(view_bytes(text), "t", spec)
            ->remarks.at(0)
            .starts_with("t:2: '03/04/2026' is read as 2026-04-03"));
  CHECK(parsed(text + "05/14/2026,,leak\n", spec).starts_with("2026-03-04|2026-05-04|clog"));
}

}  // namespace signet::period_table_test
