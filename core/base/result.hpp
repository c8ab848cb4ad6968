#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <utility>

#include "core/base/check.hpp"

namespace signet {

/// The kind of a failure. It determines the exit code (docs/configuration.md) and whether a retry
/// can help; the message says what failed, where, and what to do about it.
enum class ErrorKind {
  Malformed,    ///< bytes or text that do not follow their format
  Mismatch,     ///< valid, but not what this run needs (shape, version, job)
  Missing,      ///< a file, key or peer does not exist
  Denied,       ///< the system or a peer refuses
  Unavailable,  ///< busy, locked, unreachable: trying again may help
  Full,         ///< no space left on the device or in a bounded queue
  Corrupt,      ///< saved state with a wrong digest
};

/// Name of a kind as in logs, for example "Mismatch".
const char* to_string(ErrorKind kind);

/// The exact cause of a failure, for code that must tell causes apart. The values are in
/// core/base/cause.hpp; zero means that none is given.
enum class Cause : std::uint8_t;

/// A place in a file. Lines and columns count from 1; 0 means unknown.
struct FilePlace {
  std::string file;
  std::uint64_t line = 0, column = 0;
};

/// `message` is the whole text for people, with the place and the remedy. Code reads the other
/// fields, and never searches the message.
struct Error {
  // Defined in result.cpp, because thousands of inlined copies would enlarge the programs.
  Error();
  Error(ErrorKind error_kind, std::string text, Cause exact_cause = {});
  Error(const Error& other);
  Error(Error&& other) noexcept;
  Error& operator=(const Error& other);
  Error& operator=(Error&& other) noexcept;
  ~Error();

  ErrorKind kind = ErrorKind::Malformed;
  Cause cause{};
  std::string message;
  FilePlace place;
  std::string remedy;  ///< empty, or the end of `message`
  std::string column;  ///< the column of the job that the data lack; it may leave a board
};

/// A value, or an error. Unlike a bare std::expected, it is [[nodiscard]] with gcc 12 too, takes an
/// Error without std::unexpected, and checks each access in every build.
template <typename T>
class [[nodiscard]] Result {
 public:
  Result(T value) : held_(std::in_place, std::move(value)) {}      // NOLINT: implicit
  Result(Error error) : held_(std::unexpect, std::move(error)) {}  // NOLINT: implicit

  explicit operator bool() const { return held_.has_value(); }
  T& operator*() & { return value(); }
  const T& operator*() const& { return const_cast<Result*>(this)->value(); }
  T&& operator*() && { return std::move(value()); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &const_cast<Result*>(this)->value(); }
  const Error& error() const {
    SIGNET_CHECK(!held_.has_value(), "error() of a Result that holds a value");
    return held_.error();
  }

 private:
  T& value() {
    SIGNET_CHECK(held_.has_value(), held_.error().message);
    return *held_;
  }

  std::expected<T, Error> held_;
};

/// Success, or an error.
template <>
class [[nodiscard]] Result<void> {
 public:
  Result() = default;
  Result(Error error) : held_(std::unexpect, std::move(error)) {}  // NOLINT: implicit

  explicit operator bool() const { return held_.has_value(); }
  const Error& error() const {
    SIGNET_CHECK(!held_.has_value(), "error() of a Result that succeeded");
    return held_.error();
  }

 private:
  std::expected<void, Error> held_;
};

using Status = Result<void>;

}  // namespace signet
