#include "core/privacy/ledger.hpp"

#include <array>
#include <charconv>
#include <map>

#include "core/base/digest.hpp"
#include "core/base/from_text.hpp"

namespace signet {

namespace {

constexpr std::string_view kFirstLine = "signet privacy ledger 1\n";
constexpr std::uint64_t kVotesMax = std::uint64_t{1} << 40U;  // sums cannot overflow

/// The shortest text that is read as the same number.
std::string exact_text(double number) {
  std::array<char, 32> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), number).ptr};
}

/// Removes `label` and a number from the beginning of `rest`.
template <typename Number, typename... Base>
bool take(std::string_view& rest, std::string_view label, Number& number, Base... base) {
  if (!rest.starts_with(label)) return false;
  rest.remove_prefix(label.size());
  const auto read = take_from_text<Number>(rest, base...);
  number = read.value_or(number);
  return read.has_value();
}

bool is_valid(Mechanism mechanism) {
  return mechanism.sample_rate > 0 && mechanism.sample_rate <= 1 && mechanism.noise >= kNoiseMin &&
         mechanism.noise <= kNoiseMax;
}

}  // namespace

Result<Ledger> Ledger::parse(std::string_view text) {
  const Error damaged{ErrorKind::Corrupt, "is damaged, or was written by a newer version"};
  if (!text.starts_with(kFirstLine)) return damaged;
  Ledger ledger;
  std::string_view rest = text.substr(kFirstLine.size() - 1);
  for (Entry entry; take(rest, "\nrun=", entry.run.value, 16);) {
    const bool read = take(rest, " sample_rate=", entry.mechanism.sample_rate) &&
                      take(rest, " noise=", entry.mechanism.noise) &&
                      take(rest, " votes=", entry.votes);
    if (!read || !is_valid(entry.mechanism) || entry.votes > kVotesMax ||
        !ledger.add(entry.run, entry.mechanism, entry.votes))
      return damaged;
  }
  // Also compares the checksum.
  if (ledger.text() != text) return damaged;
  return ledger;
}

std::string Ledger::text() const {
  std::string text(kFirstLine);
  for (const auto& [run, mechanism, votes] : entries_)
    text += "run=" + to_hex(run.value) + " sample_rate=" + exact_text(mechanism.sample_rate) +
            " noise=" + exact_text(mechanism.noise) + " votes=" + std::to_string(votes) + "\n";
  return text + "checksum=" + to_hex(digest(view_bytes(text))) + "\n";
}

Status Ledger::add(RunId run, Mechanism mechanism, std::uint64_t votes) {
  for (Entry& entry : entries_) {
    if (entry.run != run || entry.mechanism != mechanism) continue;
    entry.votes += votes;
    return {};
  }
  if (entries_.size() >= kRunsMax)
    return Error{ErrorKind::Full, "has reached its limit of " + std::to_string(kRunsMax) + " runs"};
  entries_.push_back({run, mechanism, votes});
  return {};
}

std::uint64_t Ledger::votes(RunId run, Mechanism mechanism) const {
  for (const Entry& entry : entries_)
    if (entry.run == run && entry.mechanism == mechanism) return entry.votes;
  return 0;
}

PrivacyLoss Ledger::loss() const {
  std::map<Mechanism, std::uint64_t> uses;
  for (const Entry& entry : entries_) uses[entry.mechanism] += entry.votes;
  PrivacyLoss sum;
  for (const auto& [mechanism, votes] : uses) sum = sum.plus(PrivacyLoss(mechanism), votes);
  return sum;
}

}  // namespace signet
