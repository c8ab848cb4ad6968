#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Reads a file or the standard input in pieces.
class InputPipe {
 public:
  /// "-" is the standard input. Fails like read_file().
  static Result<InputPipe> open(const std::string& path);
  InputPipe(InputPipe&& other) noexcept;
  InputPipe& operator=(InputPipe&& other) = delete;
  ~InputPipe();

  /// Returns data as soon as some are available; empty at the end, or if the reader of the standard
  /// output has closed it. Fails with Unavailable, naming the file.
  Result<Bytes> read();

 private:
  InputPipe(std::string name, int fd) : name_(std::move(name)), fd_(fd) {}

  std::string name_;
  int fd_;
};

/// Writes to the standard output immediately; returns false if its reader has closed it. Fails like
/// writing a file.
Result<bool> write_to_reader(std::string_view text);

}  // namespace signet
