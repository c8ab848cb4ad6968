#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/input/table/csv_reader.hpp"

namespace signet {

/// Limits of JSON lines: levels of objects and arrays, columns, and bytes of a column's name.
inline constexpr std::size_t kJsonDepthMax = 16, kJsonColumnsMax = 4096, kJsonNameBytesMax = 256;
/// A message with more values, such as a list of devices, has no readings.
inline constexpr std::size_t kMessageValuesMax = 256;

/// True if `text` begins with an object whose first key is on the same line.
bool begins_json_line(std::string_view text);

/// True if at least half of the first lines are objects, with or without a topic before them.
bool has_json_lines(std::string_view text);

/// Splits text with one JSON object a line into records. A nested value is in the column "a.b", an
/// item of an array in "a.0". Absent values and null are empty fields. A line "TOPIC {...}" is read
/// like an object with the keys "topic" and "payload".
class JsonLines final : public RecordSplitter {
 public:
  /// Without `columns`, each new key adds one, so that later records have more fields. `file` is
  /// only used in errors.
  ///
  /// With `splits_messages`, an object with a topic, a payload and a time gives a record for each
  /// value of its payload, which may also be a string that holds JSON. The record's "topic" is
  /// TOPIC.KEY, and its "payload" that value. If only the payload has a time, it is in "time".
  JsonLines(std::string file, const std::vector<std::string>& columns,
            bool splits_messages = false);

  void feed(std::string_view text) override;
  void finish() override { finished_ = true; }
  /// Fails with Malformed past the limit of a line's bytes.
  Result<bool> next(CsvRecord& record) override;
  std::uint64_t position() const override { return dropped_ + at_; }

  const std::vector<std::string>& columns() const { return columns_; }
  /// The first key that is none of the given columns; "" if there was none, or the lines are
  /// messages.
  std::string other_key() const { return has_messages_ ? "" : other_key_; }

 private:
  struct Message {
    std::string topic;
    bool has_time = false;
    std::vector<std::pair<std::string, std::string>> values = {};  ///< "payload" or "payload.KEY"
    std::size_t next = 0;  ///< the first value without a record
  };

  /// These three return why the line cannot be read, if it cannot.
  std::optional<Error> split(std::string_view line);
  std::optional<Error> split(std::string_view topic, std::string_view object);
  std::optional<Error> take_message();
  bool add(std::string_view key, std::string_view value);
  bool store(std::string_view column, std::string_view value);
  void open_payload();
  bool next_reading(CsvRecord& record);

  std::string file_, text_, other_key_;
  std::vector<std::string> columns_, cells_;
  std::map<std::string, std::size_t, std::less<>> places_;
  Message message_;  // of the current line
  std::size_t at_ = 0, searched_ = 0, line_ = 0;
  std::uint64_t dropped_ = 0;
  bool learns_, splits_messages_, finished_ = false, after_return_ = false;
  bool is_message_ = false;                        // the current line
  bool is_retained_ = false;                       // the current line
  bool has_messages_ = false, has_plain_ = false;  // plain: an object without a topic before it
};

}  // namespace signet
