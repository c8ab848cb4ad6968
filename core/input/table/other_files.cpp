#include "core/input/table/other_files.hpp"

#include <string>
#include <utility>

namespace signet {

std::optional<OtherKind> other_kind_of_file(std::string_view text) {
  constexpr OtherKind sheet{"a spreadsheet or an archive", "save the table as CSV"},
      packed{"compressed in a format other than gzip", "decompress it"};
  constexpr std::pair<std::string_view, OtherKind> kinds[] = {
      {"PK\x03\x04", sheet},
      {"\xD0\xCF\x11\xE0", sheet},
      {"\3757zXZ", packed},
      {"\x28\xB5\x2F\xFD", packed},
      {"BZh91AY", packed},
      {"SQLite format", {"a database", "export the table as CSV"}},
      {"PAR1\x15", {"a Parquet file", "export it as CSV"}}};
  for (const auto& [start, kind] : kinds)
    if (text.starts_with(start)) return kind;
  const std::size_t brace = text.find_first_not_of("[ \t\r\n");
  if (brace == std::string_view::npos || text[brace] != '{') return std::nullopt;
  const std::size_t quote = text.find_first_not_of(" \t\r\n", brace + 1);
  if (quote == std::string_view::npos || text[quote] != '"') return std::nullopt;
  return OtherKind{
      "JSON, but not one object per line",
      text.find('[') < brace
          ? "convert it, as with jq -c '.[]'"
          : "convert its longest list, as with jq -c '[.. | arrays] | max_by(length)[]'"};
}

std::optional<OtherKind> other_kind_of_export(std::string_view text) {
  const auto has = [&](std::string_view key) {
    return text.starts_with('{') && text.contains(key);
  };
  if (has(R"("protected")") && has(R"("interval_ms")"))
    return OtherKind{"a recording in Edge Impulse's JSON",
                     "convert each file to CSV with jq -r '.payload | [.sensors[].name], "
                     "(.values[] | [.] | flatten) | @csv', and keep its name, which has the label"};
  if (has(R"("user_data")") && (has(R"("users")") || has(R"("x": [[)")))
    return OtherKind{"LEAF's JSON, with the samples of all users in one object",
                     "write a file of JSON lines for each user, as with jq -c "
                     "'.user_data[\"USER\"] | [.x, .y] | transpose[] | {x: .[0], y: .[1]}'"};
  const std::string line(text.substr(0, text.find_first_of("\r\n")));
  const std::size_t time = line.find_last_not_of("0123456789");
  if (time != std::string::npos && line[time] == ' ' && line.size() - time > 10 &&
      !line.contains('{') && line.find('=', line.find(' ')) != std::string::npos && line[0] != '#')
    return OtherKind{
        "in InfluxDB's line protocol",
        "export the data from InfluxDB as CSV, or let Telegraf write data_format = \"json\""};
  return std::nullopt;
}

}  // namespace signet
