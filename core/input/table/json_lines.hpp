#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/table/csv_reader.hpp"

namespace signet {

/// Limits of JSON lines: levels of objects and arrays, columns, and bytes of a column's name.
inline constexpr std::size_t kJsonDepthMax = 16, kJsonColumnsMax = 4096, kJsonNameBytesMax = 256;

/// True if `text` begins with an object whose first key is on the same line.
bool begins_json_line(std::string_view text);

/// Splits text with one JSON object a line into records. A nested value is in the column "a.b", an
/// item of an array in "a.0". Absent values and null are empty fields.
class JsonLines final : public RecordSplitter {
 public:
  /// Without `columns`, each new key adds one, so that later records have more fields. `file` is
  /// only used in errors.
  JsonLines(std::string file, const std::vector<std::string>& columns);

  void feed(std::string_view text) override;
  void finish() override { finished_ = true; }
  /// Fails with Malformed past the limit of a line's bytes.
  Result<bool> next(CsvRecord& record) override;
  std::uint64_t position() const override { return dropped_ + at_; }

  const std::vector<std::string>& columns() const { return columns_; }
  /// The first key that is none of the given columns; "" if there was none.
  const std::string& other_key() const { return other_key_; }

 private:
  class Flattener;
  /// Returns why the line cannot be read, if it cannot.
  std::optional<Error> split(std::string_view line);
  bool store(const std::string& column, std::string_view value);

  std::string file_, text_, other_key_;
  std::vector<std::string> columns_, cells_;
  std::map<std::string, std::size_t, std::less<>> places_;
  std::size_t at_ = 0, searched_ = 0, line_ = 0;
  std::uint64_t dropped_ = 0;
  bool learns_, finished_ = false;
};

}  // namespace signet
