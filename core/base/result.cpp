#include "core/base/result.hpp"

namespace signet {

Error::Error() = default;
Error::Error(ErrorKind error_kind, std::string text, Cause exact_cause)
    : kind(error_kind), cause(exact_cause), message(std::move(text)) {}
Error::Error(const Error& other) = default;
Error::Error(Error&& other) noexcept = default;
Error& Error::operator=(const Error& other) = default;
Error& Error::operator=(Error&& other) noexcept = default;
Error::~Error() = default;

const char* to_string(ErrorKind kind) {
  switch (kind) {
    case ErrorKind::Malformed: return "Malformed";
    case ErrorKind::Mismatch: return "Mismatch";
    case ErrorKind::Missing: return "Missing";
    case ErrorKind::Denied: return "Denied";
    case ErrorKind::Unavailable: return "Unavailable";
    case ErrorKind::Full: return "Full";
    case ErrorKind::Corrupt: return "Corrupt";
  }
  return "?";
}

}  // namespace signet
