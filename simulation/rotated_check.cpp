#include "simulation/rotated_check.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/rules/rotated_screening.hpp"
#include "core/rules/rotated_state.hpp"
#include "core/rules/tensor_shapes.hpp"

namespace signet {

namespace {

std::vector<Voter*> with_weight(Voters voters) {
  std::vector<Voter*> counted;
  std::ranges::copy_if(voters, std::back_inserter(counted), &Voter::weight);
  return counted;
}

std::vector<int> count_of(Voters counted) {
  std::vector<int> count(counted.front()->signs.dimension());
  for (const Voter* voter : counted)
    for (std::size_t i = 0; i < count.size(); ++i) count[i] += voter->signs.positive(i) ? 1 : -1;
  return count;
}

/// Sylvester's construction: H(top, bottom) = (H top + H bottom, H top - H bottom).
void transform_rows(std::span<int> values, std::size_t columns) {
  if (values.size() == columns) return;
  const std::span<int> top = values.first(values.size() / 2), bottom = values.subspan(top.size());
  transform_rows(top, columns);
  transform_rows(bottom, columns);
  for (std::size_t i = 0; i < top.size(); ++i)
    bottom[i] = std::exchange(top[i], top[i] + bottom[i]) - bottom[i];
}

class RotatedCheck final : public RuleCheck {
 public:
  RotatedCheck(Job job, RotatedState state) : job_(std::move(job)), state_(std::move(state)) {}
  std::unique_ptr<RuleCheck> clone() const override {
    return std::make_unique<RotatedCheck>(job_, state_);
  }

  void weigh(Voters voters) const override {
    const std::vector<VoteVerdict> verdicts = verdicts_on(voters, state_, job_);
    for (std::size_t j = 0; j < voters.size(); ++j)
      voters[j]->weight = verdicts[j] == VoteVerdict::Counted ? 1 : 0;
  }

  std::optional<Mismatches> mismatches(RoundId round, Voters voters) const override {
    if (!state_.tally.has_decided()) return std::nullopt;
    const std::vector<Voter*> counted = with_weight(voters);
    const std::vector<int> count = count_of(counted);
    const auto n = static_cast<double>(counted.size());
    double differing = 0;  // pairs of votes, over all coordinates
    for (const double sum : count) differing += (n * n - sum * sum) / 4;
    const double pairs = n * (n - 1) / 2 * static_cast<double>(count.size());
    PackedSigns signs;
    pack(tally_of(round, counted), ZeroRule::Random, 0, signs);
    const SignVector last = state_.tally.last_outcome();
    double turned = 0;
    for (std::size_t i = 0; i < last.dimension(); ++i)
      turned += signs.signs.positive(i) != last.positive(i) ? 1 : 0;
    return Mismatches{n > 1 ? differing / pairs : 0.5,
                      turned / static_cast<double>(last.dimension())};
  }

  ByteView check(const CheckedRound& closed, ByteView state) override {
    RotatedState saved = state_;
    const auto other = saved.restore(state);
    if (!other) {
      closed.complain("has an unreadable saved state of rotated votes");
      return {};
    }
    const std::vector<Voter*> counted =
        closed.step ? with_weight(closed.voters) : std::vector<Voter*>();
    for (Voter* voter : closed.voters)
      if (saved.counted.contains(voter->id) != (std::ranges::count(counted, voter) > 0))
        closed.complain("gives " + voter->name + " a wrong receipt");
    const bool resets = closed.step && is_reset_due(closed.round, counted, saved.pulls);
    if (saved.figures.reset != (resets ? closed.round.next() : state_.figures.reset))
      closed.complain(resets ? "lacks a reset" : "has a reset without a reason");
    if (closed.step) check_step(closed, counted, saved, resets);
    state_ = std::move(saved);
    return *other;
  }

 private:
  /// t = r + u R^-1 count
  std::vector<float> tally_of(RoundId round, Voters counted) const {
    const Rotation& rotation = state_.tally.rotation();
    const std::size_t rows = rotation_rows(rotation.dimension());
    std::vector<int> count = count_of(counted);
    transform_rows(count, count.size() / rows);
    const double unit = double{common_unit(counted)};
    std::vector<float> t;
    for (const auto& [height, width] : state_.tally.tensors()) {
      const double scale = std::sqrt(std::sqrt(static_cast<double>(height * width)));
      const auto factor = static_cast<float>(unit / scale / std::sqrt(static_cast<double>(rows)));
      for (std::size_t i = t.size(), end = i + height * width; i < end; ++i) {
        const int sum = rotation.flips(round, i) ? -count[i] : count[i];
        t.push_back(state_.tally.remainder(i) + static_cast<float>(sum) * factor);
      }
    }
    return t;
  }

  bool is_reset_due(RoundId round, Voters counted, const PullWatch& pulls) const {
    const bool has_new_suspect = std::ranges::any_of(counted, [&](const Voter* voter) {
      return pulls.is_suspect(voter->name) && !state_.pulls.is_suspect(voter->name);
    });
    const RoundId last = state_.figures.reset;
    const bool has_lost = std::ranges::any_of(counted, [&](const Voter* voter) {
      const auto board = state_.boards.find(voter->id);
      const CarryHistory& history = voter->vote.history;
      return (board == state_.boards.end() ? 0 : board->second.votes) !=
             (history.reset == last ? history.votes : 0);
    });
    const bool has_absent = std::ranges::any_of(state_.boards, [&](const auto& entry) {
      const auto& [agent, board] = entry;
      return board.missed >= 4 && std::ranges::count(counted, agent, &Voter::id) == 0;
    });
    return (has_lost || has_absent || has_new_suspect || state_.figures.wants_reset != 0) &&
           (last.value == 0 || round.value + 1 - last.value >= 10);
  }

  void check_step(const CheckedRound& closed, Voters counted, const RotatedState& saved,
                  bool resets) const {
    const std::vector<float> t = tally_of(closed.round, counted);
    std::vector<float> levelled(t.size());
    orthogonalise(
        state_.tally.tensors(), [&](std::size_t i) { return t[i]; },
        [&](std::size_t i, float value) { levelled[i] = value; });
    const auto outcome = [&](std::size_t i) { return closed.signs->positive(i) ? 1.0 : -1.0; };
    double along = 0, size = 0;
    for (std::size_t i = 0; i < t.size(); ++i) {
      if (double{levelled[i]} * outcome(i) < 0)
        return closed.complain("has a result that does not match its rotated votes at coordinate " +
                               std::to_string(i));
      along += outcome(i) * double{t[i]};
      size = std::max(size, std::abs(double{t[i]}));
    }
    const double paid = std::max(0.0, along) / static_cast<double>(t.size());
    const auto differ = [&](double a, double b) { return std::abs(a - b) > 1e-6 * size; };
    if (saved.figures.unit != common_unit(counted) ||
        differ(double{saved.figures.worth} * static_cast<double>(counted.size()), paid))
      closed.complain("has a wrong unit or worth");
    for (std::size_t i = 0; i < t.size(); ++i)
      if (differ(double{saved.tally.remainder(i)}, resets ? 0 : double{t[i]} - paid * outcome(i)))
        return closed.complain("is saved with a wrong remainder at coordinate " +
                               std::to_string(i));
  }

  Job job_;
  RotatedState state_;  // before the open round
};

}  // namespace

std::unique_ptr<RuleCheck> make_rotated_check(const Job& job, std::size_t dimension,
                                              const Matrices& matrices) {
  return std::make_unique<RotatedCheck>(job,
                                        RotatedState(or_one_tensor(matrices, dimension), job.seed));
}

}  // namespace signet
