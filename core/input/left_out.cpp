#include "core/input/left_out.hpp"

#include <utility>

#include "core/data/notes.hpp"

namespace signet {

std::optional<Error> LeftOut::add(Error cause) {
  if (!first_) first_ = cause;
  if (causes.size() < kCausesMax) causes.push_back(std::move(cause.message));
  ++count;
  if (count <= allowed_) return std::nullopt;
  if (allowed_ > 0)
    first_->message =
        "more than " + std::to_string(allowed_) + " of " + things_ +
        " cannot be used, the limit of data.bad_lines; the first error: " + first_->message;
  return first_;
}

}  // namespace signet
