#include "core/job/retired_keys.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>
#include <variant>

#include "core/base/text.hpp"

namespace signet {

namespace retired_keys_detail {

constexpr const char* kForRule =
    "selects a voting rule that was removed in version 0.12. Remove this key, because the default "
    "handles unequal data. On a slow link, set vote.feedback = \"rotated\" and a quarter of the "
    "usual rounds";
constexpr const char* kForNoise =
    "belongs to a voting rule that was removed in version 0.12. Remove this key, because the "
    "default handles unequal data";
constexpr const char* kForSteps =
    "is more than 1, but only rotated votes take local steps. Add vote.feedback = \"rotated\", or "
    "remove this key";

/// A key of one of the document's tables, which need not be there.
class Slot {
 public:
  Slot(config::Table& document, std::string_view table, std::string_view key)
      : path_(std::string(table) + "." + std::string(key)), key_(key) {
    const auto found = std::ranges::find(document, table, &config::Entry::key);
    if (found != document.end()) table_ = std::get_if<config::Table>(&found->value.data);
  }

  bool is_given() const { return entry() != nullptr; }
  bool is(std::string_view word) const {
    const auto* text = value<std::string>();
    return text != nullptr && lower_case(*text) == word;
  }
  bool is_zero() const {
    const auto* real = value<double>();
    const auto* whole = value<std::int64_t>();
    return (real != nullptr && *real == 0) || (whole != nullptr && *whole == 0);
  }
  bool is_above_one() const {
    return value<std::int64_t>() != nullptr && *value<std::int64_t>() > 1;
  }

  /// Needs is_given().
  RetiredKey take(const char* refusal) {
    RetiredKey key{path_, entry()->line, refusal};
    erase();
    return key;
  }
  void erase() {
    if (table_ != nullptr)
      std::erase_if(*table_, [&](const config::Entry& one) { return one.key == key_; });
  }

 private:
  const config::Entry* entry() const {
    if (table_ == nullptr) return nullptr;
    const auto found = std::ranges::find(*table_, key_, &config::Entry::key);
    return found == table_->end() ? nullptr : &*found;
  }
  template <typename T>
  const T* value() const {
    return is_given() ? std::get_if<T>(&entry()->value.data) : nullptr;
  }

  std::string path_;
  std::string_view key_;
  config::Table* table_ = nullptr;
};

}  // namespace retired_keys_detail

std::vector<RetiredKey> take_retired_job_keys(config::Table& document) {
  using namespace retired_keys_detail;
  Slot distribution(document, "data", "distribution"), feedback(document, "vote", "feedback");
  Slot steps(document, "training", "local_steps");
  const bool rotates = feedback.is("rotated");
  std::vector<RetiredKey> keys;
  if (distribution.is("unequal")) keys.push_back(distribution.take(rotates ? "" : kForRule));
  if (feedback.is("remainder")) keys.push_back(feedback.take(kForRule));
  if (steps.is_above_one() && !rotates) keys.push_back(steps.take(kForSteps));
  for (const char* key : {"noise", "error_feedback"})
    if (Slot slot(document, "training", key); slot.is_given())
      keys.push_back(slot.take(slot.is_zero() ? "" : kForNoise));
  // Its default depended on the rule, so the saved job of a run has it, and the user's file may
  // not.
  if (std::ranges::any_of(keys, [](const RetiredKey& key) { return !key.refusal.empty(); }))
    Slot(document, "training", "local_rate").erase();
  return keys;
}

}  // namespace signet
