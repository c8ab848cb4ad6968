#include "core/input/table/numbered_columns.hpp"

#include <string>
#include <string_view>
#include <vector>

#include "core/base/cause.hpp"
#include "core/input/table/table.hpp"

namespace signet {
namespace numbered_columns_detail {

Status check_start(const Source& source, const DataSpec& spec, const Cells& named,
                   const DataFiles& files) {
  auto bytes = ByteStream::open(source.path, files);
  if (!bytes) return bytes.error();
  Reading reading{spec, files, {.several = true, .named_columns = named}};
  const auto start = open_table(reading, *bytes)->read_start();
  return start ? Status() : start.error();
}

std::size_t width_with(char separator, std::string_view text) {
  CsvReader reader(separator, "", separator == ' ');
  reader.feed(text);
  std::vector<TableLine> lines;
  CsvRecord record;
  for (auto more = reader.next(record); more && *more && lines.size() < kFirstLines;
       more = reader.next(record))
    if (!record.fields.empty()) lines.push_back({0, {record.fields.begin(), record.fields.end()}});
  return usual_width(lines);
}

}  // namespace numbered_columns_detail

Status find_header(const Source& source, const DataFiles& files, const Cells& named,
                   DataSpec& spec) {
  using namespace numbered_columns_detail;
  Status plain = check_start(source, spec, named, files);
  const auto bytes = ByteStream::open(source.path, files);
  if (plain || !bytes || plain.error().cause == Cause::WrongInputShape) return plain;
  std::size_t width = width_with(find_separator(bytes->start()), bytes->start());
  if (width == 1) width = width_with(' ', bytes->start());
  for (std::size_t i = 1; i <= width; ++i)
    spec.table.header.push_back("column" + std::to_string(i));
  return check_start(source, spec, named, files) ? Status() : plain;
}

}  // namespace signet
