#pragma once

#include <cstdint>
#include <new>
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
};

/// A value, or an error. A type of our own because it must be [[nodiscard]]: gcc 12 does not warn
/// when an expected-like value is ignored. It holds a union, because a std::variant for each T
/// takes the compiler much longer.
template <typename T>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::move(value)), has_value_(true) {}       // NOLINT: implicit
  Result(Error error) : error_(std::move(error)), has_value_(false) {}  // NOLINT: implicit
  Result(const Result& other) { construct(other); }
  Result(Result&& other) noexcept { construct(std::move(other)); }
  Result& operator=(Result other) noexcept {
    destroy();
    construct(std::move(other));
    return *this;
  }
  ~Result() { destroy(); }

  explicit operator bool() const { return has_value_; }
  T& operator*() & { return value(); }
  const T& operator*() const& { return const_cast<Result*>(this)->value(); }
  T&& operator*() && { return std::move(value()); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &const_cast<Result*>(this)->value(); }
  const Error& error() const {
    SIGNET_CHECK(!has_value_, "error() of a Result that holds a value");
    return error_;
  }

 private:
  T& value() {
    SIGNET_CHECK(has_value_, error_.message);
    return value_;
  }
  template <typename Other>
  void construct(Other&& other) {
    has_value_ = other.has_value_;
    if (has_value_)
      new (&value_) T(std::forward<Other>(other).value_);
    else
      new (&error_) Error(std::forward<Other>(other).error_);
  }
  void destroy() {
    if (has_value_)
      value_.~T();
    else
      error_.~Error();
  }

  union {
    T value_;
    Error error_;
  };
  bool has_value_;
};

/// Success, or an error.
template <>
class [[nodiscard]] Result<void> {
 public:
  Result() = default;
  Result(Error error) : error_(std::move(error)) {}  // NOLINT: implicit

  explicit operator bool() const { return !error_.has_value(); }
  const Error& error() const {
    SIGNET_CHECK(error_.has_value(), "error() of a Result that succeeded");
    return *error_;
  }

 private:
  std::optional<Error> error_;
};

using Status = Result<void>;

}  // namespace signet
