#include "core/vote/voter_trust.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>
#include <numeric>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/median.hpp"
#include "core/base/random.hpp"

namespace signet {

namespace {

constexpr std::size_t kWindowWordsMin = 64;
constexpr double kReliabilityMax = 0.99;
// Weight of the newest round. Before that many rounds, all have equal weight.
constexpr double kNewest = 0.1;
// Voters with a smaller absolute reliability are not used to judge others.
constexpr double kReliabilityMin = 1e-3;
constexpr std::uint32_t kHereBit = std::uint32_t{1} << 31;  // flag in the saved number of rounds
constexpr int kFirstSteps = 16;  // iterations that solve for the first round's reliabilities

// The coordinates that are compared in a round: words [first, first + count).
struct Window {
  std::size_t first = 0, count = 0, bits = 0;
};

Window window_of(RoundId round, std::size_t dimension, std::size_t pairs) {
  const std::size_t words = sign_words(dimension);
  const std::size_t count =
      std::min(words, std::max(kWindowWordsMin, VoterTrust::kPairBits / pairs / 64));
  const std::size_t windows = (words + count - 1) / count;
  const std::size_t first =
      std::min(static_cast<std::size_t>(round.value % windows) * count, words - count);
  return {first, count, std::min(count * 64, dimension - first * 64)};
}

const std::byte* at(const SignVector& plane, const Window& window) {
  return plane.empty() ? nullptr
                       : reinterpret_cast<const std::byte*>(plane.words().data() + window.first);
}

std::size_t abstentions(const SignVector& a, const SignVector& b, const Window& window) {
  std::size_t count = 0;
  for (std::size_t w = window.first; w < window.first + window.count; ++w)
    count += static_cast<std::size_t>(
        std::popcount((a.empty() ? 0 : a.words()[w]) | (b.empty() ? 0 : b.words()[w])));
  return count;
}

// c_ij in [-1, 1]; 0 if the two voters have no coordinate in common.
double agreement_of(const VoterTrust::Voter& a, const VoterTrust::Voter& b, const Window& window) {
  const std::uint64_t differ = best_kernels().count_differences(
      at(*a.signs, window), at(*b.signs, window), at(*a.abstained, window),
      at(*b.abstained, window), window.bits);
  std::size_t common = window.bits;
  if (!a.abstained->empty() || !b.abstained->empty())
    common -= abstentions(*a.abstained, *b.abstained, window);
  return common == 0 ? 0 : 1 - 2 * static_cast<double>(differ) / static_cast<double>(common);
}

// The agreements of all voters with those of a panel.
struct Agreements {
  std::vector<std::size_t> panel;  // positions of voters, ascending
  std::vector<double> values;      // [voters, panel]

  double of(std::size_t voter, std::size_t member) const {
    return values[voter * panel.size() + member];
  }
};

// A large fleet is cut into equal parts, which each give the panel one voter at random.
std::vector<std::size_t> panel_of(RoundId round, std::size_t voters) {
  std::vector<std::size_t> panel(std::min(voters, VoterTrust::kPanelMax));
  for (std::size_t k = 0; k < panel.size(); ++k) {
    const std::size_t first = k * voters / panel.size(), end = (k + 1) * voters / panel.size();
    panel[k] = first + static_cast<std::size_t>(mix(round.value, k) % (end - first));
  }
  return panel;
}

Agreements agreements_of(RoundId round, std::span<const VoterTrust::Voter> voters) {
  Agreements all{panel_of(round, voters.size()), {}};
  const std::size_t n = voters.size(), m = all.panel.size();
  const std::size_t dimension = voters.front().signs->dimension();
  SIGNET_CHECK(dimension > 0, "voters have signs");
  for (const VoterTrust::Voter& voter : voters)
    SIGNET_CHECK(voter.signs->dimension() == dimension, "votes of one round have one dimension");
  const Window window = window_of(round, dimension, n == m ? n * (n - 1) / 2 : n * m);
  all.values.resize(n * m);
  for (std::size_t i = 0; i < n; ++i)
    for (std::size_t k = 0; k < m; ++k)
      all.values[i * m + k] =
          n == m && k <= i ? all.of(k, i) : agreement_of(voters[i], voters[all.panel[k]], window);
  return all;
}

// Weighted median: half of the weight lies below it. 0 if the total weight is 0.
double weighted_median(std::vector<std::pair<double, double>>& values_weights) {
  std::ranges::sort(values_weights);
  double total = 0;
  for (const auto& [value, weight] : values_weights) total += weight;
  double below = 0;
  for (const auto& [value, weight] : values_weights)
    if ((below += weight) >= total / 2 && total > 0) return value;
  return 0;
}

double limited(double reliability) {
  return std::clamp(reliability, -kReliabilityMax, kReliabilityMax);
}

// 1 for a voter that is right more often than wrong, -1 for the opposite. As more than half are
// honest, a negative sum over all voters means that all signs must be flipped.
int side_of(double reliability) {
  return (reliability > 0 ? 1 : 0) - (reliability < 0 ? 1 : 0);
}

// One iteration: estimates each reliability from those of the other voters.
std::vector<double> step(const Agreements& agreement, const std::vector<double>& r) {
  const std::size_t n = r.size();
  std::vector<double> next(n);
  std::vector<std::pair<double, double>> terms;
  for (std::size_t i = 0; i < n; ++i) {
    terms.clear();
    for (std::size_t k = 0; k < agreement.panel.size(); ++k)
      if (const std::size_t j = agreement.panel[k]; j != i && std::abs(r[j]) >= kReliabilityMin)
        terms.emplace_back(agreement.of(i, k) / r[j], std::abs(r[j]));
    next[i] = limited(weighted_median(terms));
  }
  return next;
}

// Estimates reliabilities from a single round.
std::vector<double> first_guess(const Agreements& agreement, std::size_t n) {
  std::vector<double> sizes;
  std::vector<double> r(n);
  for (std::size_t i = 0; i < n; ++i) {
    std::vector<std::pair<double, double>> terms;
    for (std::size_t k = 0; k < agreement.panel.size(); ++k)
      if (agreement.panel[k] != i) {
        terms.emplace_back(agreement.of(i, k), 1);
        sizes.push_back(std::abs(agreement.of(i, k)));
      }
    r[i] = weighted_median(terms);
  }
  const double scale =
      std::max(std::sqrt(median_of(std::move(sizes), Middle::Upper)), kReliabilityMin);
  for (double& x : r) x = limited(x / scale);
  // c / r is too large where r is too small. The mean of both is Newton's step for a square root.
  for (int k = 0; k < kFirstSteps; ++k) {
    const auto next = step(agreement, r);
    for (std::size_t i = 0; i < n; ++i) r[i] = (r[i] + next[i]) / 2;
  }
  int lead = 0;
  for (const double x : r) lead += side_of(x);
  if (lead < 0)
    for (double& x : r) x = -x;
  return r;
}

}  // namespace

void VoterTrust::observe(RoundId round, std::span<const Voter> voters) {
  const std::size_t n = voters.size();
  for (auto& [name, figure] : figures_) figure.here = false;
  if (n < 3) {
    for (const auto& voter : voters)
      if (const auto it = figures_.find(voter.name); it != figures_.end()) it->second.here = true;
    return weigh();
  }
  learn(round, voters);
  weigh();
}

void VoterTrust::learn(RoundId round, std::span<const Voter> voters) {
  const Agreements agreement = agreements_of(round, voters);
  const std::size_t n = voters.size();
  std::vector<double> r(n);
  std::vector<Figure*> figures(n);
  bool known = false;
  for (std::size_t i = 0; i < n; ++i) {
    figures[i] = &figures_.try_emplace(std::string(voters[i].name)).first->second;
    r[i] = figures[i]->reliability;
    known = known || std::abs(r[i]) >= kReliabilityMin;
  }
  const std::vector<double> seen = known ? step(agreement, r) : first_guess(agreement, n);
  for (std::size_t i = 0; i < n; ++i) {
    figures[i]->rounds = std::min(figures[i]->rounds + 1, kHereBit - 1);
    figures[i]->here = true;
    // Moves half of the way to c / r; see first_guess().
    const double pull = std::max(kNewest, 1.0 / figures[i]->rounds) * (known ? 0.5 : 1.0);
    figures[i]->reliability = limited(r[i] + (seen[i] - r[i]) * pull);
  }
  // Uses all known voters, since most of a small round may be dishonest. Each counts with its
  // number of rounds, so that a board with many successive names counts as one.
  std::int64_t lead = 0;
  for (const auto& [name, figure] : figures_)
    lead += side_of(figure.reliability) * std::int64_t{figure.rounds};
  if (lead < 0)
    for (auto& [name, figure] : figures_) figure.reliability = -figure.reliability;
}

void VoterTrust::weigh() {
  const auto log_odds = [](const Figure& f) {
    return f.rounds < kProbation ? 0 : std::log((1 + f.reliability) / (1 - f.reliability));
  };
  double most = 0, ever = 0;
  for (const auto& [name, figure] : figures_) {
    ever = std::max(ever, log_odds(figure));
    if (figure.here) most = std::max(most, log_odds(figure));
  }
  if (most <= 0) most = ever;
  int common = 0;
  for (auto& [name, figure] : figures_) {
    figure.weight = most > 0 ? static_cast<int>(std::lround(
                                   std::clamp(log_odds(figure) / most, -1.0, 1.0) * kWeightMax))
                             : 0;
    common = std::gcd(common, figure.weight);
  }
  all_equal_ = common == 0;
  // Equal weights become 1, which needs fewer planes.
  for (auto& [name, figure] : figures_) figure.weight /= std::max(common, 1);
}

double VoterTrust::reliability(std::string_view name) const {
  const auto it = figures_.find(name);
  return it == figures_.end() ? 0 : it->second.reliability;
}

int VoterTrust::weight(std::string_view name) const {
  if (all_equal_) return 1;
  const auto it = figures_.find(name);
  return it == figures_.end() ? 0 : it->second.weight;
}

std::uint32_t VoterTrust::rounds(std::string_view name) const {
  const auto it = figures_.find(name);
  return it == figures_.end() ? 0 : it->second.rounds;
}

void VoterTrust::forget(std::string_view name) {
  const auto it = figures_.find(name);
  if (it == figures_.end()) return;
  figures_.erase(it);
  weigh();
}

void VoterTrust::rename(std::string_view from, const std::string& to) {
  const auto it = figures_.find(from);
  if (it == figures_.end()) return;
  auto node = figures_.extract(it);
  node.key() = to;
  figures_.erase(to);
  figures_.insert(std::move(node));
}

// For each voter in the order of names: [length of the name, u8
//
// name
//
// reliability, f64
//
// rounds, u32, with the highest bit set if it took part in the last round]. In the machine's byte
// order, because state files stay on their machine.
Bytes VoterTrust::state() const {
  Bytes bytes;
  const auto put = [&bytes](const void* from, std::size_t size) {
    const auto* first = static_cast<const std::byte*>(from);
    bytes.insert(bytes.end(), first, first + size);
  };
  for (const auto& [name, figure] : figures_) {
    bytes.push_back(static_cast<std::byte>(name.size()));
    put(name.data(), name.size());
    put(&figure.reliability, sizeof figure.reliability);
    const std::uint32_t rounds = figure.rounds | (figure.here ? kHereBit : 0U);
    put(&rounds, sizeof rounds);
  }
  return bytes;
}

Status VoterTrust::restore(ByteView state) {
  Figures figures;
  while (!state.empty()) {
    const auto length = std::to_integer<std::size_t>(state[0]);
    Figure figure;
    const std::size_t size = 1 + length + sizeof figure.reliability + sizeof figure.rounds;
    if (state.size() < size)
      return Error{ErrorKind::Corrupt,
                   "cannot resume the run: its saved state is damaged (the list of the agents' "
                   "reliability scores is incomplete)"};
    const std::string name(reinterpret_cast<const char*>(state.data()) + 1, length);
    std::memcpy(&figure.reliability, state.data() + 1 + length, sizeof figure.reliability);
    std::memcpy(&figure.rounds, state.data() + 1 + length + sizeof figure.reliability,
                sizeof figure.rounds);
    figure.here = (figure.rounds & kHereBit) != 0;
    figure.rounds &= ~kHereBit;
    if (!(std::abs(figure.reliability) <= kReliabilityMax))
      return Error{ErrorKind::Corrupt, "a saved reliability is not in [-1, 1]"};
    figures[name] = figure;
    state = state.subspan(size);
  }
  figures_ = std::move(figures);
  weigh();
  return {};
}

}  // namespace signet
