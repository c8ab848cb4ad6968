#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "core/input/bytes/byte_stream.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// A format of data files. It is defined in one file of this folder, and listed in format.cpp.
/// The rows of core/data/settings/keys.cpp say which keys it supports.
struct Format {
  std::string_view name;  ///< the value of data.format
  /// Endings of its files in a folder, in lower case and without .gz; the usual one is first.
  std::span<const std::string_view> endings;
  std::string_view train_file = {}, test_file = {};  ///< names that take precedence in a folder
  std::string_view archive = {};    ///< ending of files that may have training and test data
  bool file_is_sample = false;      ///< each file is one sample, in the folder of its class
  std::string_view items = "rows";  ///< for messages
  /// True if the first bytes of a file prove the format.
  bool (*recognises)(std::string_view start);
  /// Calls sink.begin() and sink.add(). An unreadable row is a row with a problem, not an error.
  Status (*read)(Reading& reading, const Source& source, ByteStream& bytes, RowSink& sink);
  /// The form that model.input must have, if `input` does not have it; else "". May be null.
  std::string_view (*input_needed)(std::span<const std::size_t> input) = nullptr;

  /// `key` is a DataKey::name(), such as "window".
  bool supports(std::string_view key) const;
  bool has_columns() const { return supports("features"); }
  bool has_class_names() const { return has_columns() || file_is_sample; }
  bool has_ending(const std::string& path) const;
};

std::span<const Format> formats();

/// Fails with Mismatch if there is no such format.
Result<const Format*> find_format(std::string_view name);

/// The same for a name that has been checked.
inline const Format& format_named(std::string_view name) {
  return **find_format(name);
}

/// The format of a file by its first bytes, or else by its name; null if neither tells.
const Format* format_of(const std::string& path, std::string_view start);

/// The format of files that format_of() does not know.
const Format& text_format();

}  // namespace signet
