// Tables as text: CSV and JSON lines.
#include <utility>

#include "core/input/formats/format.hpp"
#include "core/input/table/row_parser.hpp"
#include "core/input/table/table.hpp"

namespace signet {
namespace {

Status read_csv(Reading& reading, const Source& /*source*/, ByteStream& bytes, RowSink& sink) {
  const auto table = open_table(reading, bytes);
  const auto start = table->read_start();
  if (!start) return start.error();
  if (start->header.empty()) return sink.begin({bytes.name()});
  auto columns = find_columns(reading, *start);
  if (!columns) return columns.error();
  RowParser parser(reading, *start, *std::move(columns), sink);
  if (auto begun = parser.begin(); !begun) return begun;
  const Status read = table->parse_rows(parser);
  return read ? parser.end() : read;
}

}  // namespace

Format csv_format() {
  static constexpr std::string_view kEndings[] = {".csv", ".tsv", ".jsonl", ".ndjson"};
  return {.name = "csv",
          .endings = kEndings,
          .train_file = "train.csv",
          .test_file = "test.csv",
          .items = "lines",
          .recognises = [](std::string_view /*start*/) { return false; },
          .read = read_csv};
}

}  // namespace signet
