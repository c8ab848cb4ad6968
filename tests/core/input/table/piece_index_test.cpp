#include "core/input/table/piece_index.hpp"

#include <algorithm>
#include <string>

#include "tests/support/catch.hpp"

namespace signet::piece_index_test {

/// The time and the line of each record.
using Lines = std::vector<std::pair<std::int64_t, std::size_t>>;

/// Four sensors, one after the other. Pieces may end within a line break or within quotes.
std::string history(std::int64_t times) {
  std::string text;
  for (const char* sensor : {"a", "\"b\r\nb\"", "c", "\"d,d\""})
    for (std::int64_t time = 1; time <= times; ++time)
      text += std::to_string(100'000 + time) + "," + sensor + "\r\n";
  return text;
}

/// Returns the records that were split. `after` is 0 in the first pass.
Lines pass(std::string_view text, PieceIndex& index, std::int64_t after, std::int64_t until) {
  constexpr std::size_t kPiece = 101;
  CsvReader reader(',', "t");
  CsvRecord record;
  Lines lines;
  for (std::size_t at = 0; at < text.size(); at += kPiece) {
    if (after > 0) index.skip_others(after, until, reader);
    reader.feed(text.substr(at, kPiece));
    while (*reader.next(record)) {
      lines.emplace_back(std::stoll(std::string(record.fields.at(0))) - 100'000, record.line);
      index.add_time(lines.back().first);
    }
    if (after == 0) index.end_piece(reader.bookmark());
  }
  return lines;
}

TEST_CASE("all later passes together split a history about once", "[input][interval]") {
  constexpr std::int64_t kFirstPass = 300;
  for (const std::int64_t times : {1000, 8000}) {
    const std::string text = history(times);
    PieceIndex index;
    Lines wanted = pass(text, index, 0, kFirstPass), found;
    std::erase_if(wanted, [](const auto& line) { return line.first <= kFirstPass; });
    std::size_t split = 0;
    for (std::int64_t after = kFirstPass, until = 0; after < times; after = until) {
      until = index.begin_pass(after).value_or(INT64_MAX) - 1;
      const Lines lines = pass(text, index, after, until);
      CHECK(std::ssize(lines) < 5 * kFirstPass);
      split += lines.size();
      for (const auto& line : lines)
        if (line.first > after && line.first <= until) found.push_back(line);
    }
    std::ranges::sort(wanted);
    std::ranges::sort(found);
    CHECK(found == wanted);
    CHECK(split < wanted.size() * 5 / 4);
  }
}

TEST_CASE("no pass skips a piece with a header, or the last piece", "[input][interval]") {
  const std::string text = "1\n2\n3\n4\n5\n";
  PieceIndex index;
  for (std::size_t line = 1; line <= 5; ++line) {
    index.add_time(static_cast<std::int64_t>(line));
    if (line == 3) index.add_header();
    index.end_piece({2 * line, line + 1, 1});
  }
  CsvReader reader(',', "t");
  CsvRecord record;
  std::string seen;
  for (std::size_t at = 0; at < text.size(); at += 2) {
    index.skip_others(100, 200, reader);
    reader.feed(text.substr(at, 2));
    while (*reader.next(record)) seen += record.fields.at(0);
  }
  CHECK(seen == "35");
}

}  // namespace signet::piece_index_test
