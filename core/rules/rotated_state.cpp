#include "core/rules/rotated_state.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/rules/vote_rule.hpp"

namespace signet {

namespace {

struct SavedBoard {
  std::uint32_t agent, votes;
  std::uint64_t samples;
};

static_assert(std::is_trivially_copyable_v<RotatedState::Figures> &&
                  sizeof(RotatedState::Figures) == 40 && sizeof(SavedBoard) == 16,
              "saved without padding");

bool are_valid(const RotatedState::Figures& figures) {
  return figures.weight_decay >= 0 && figures.weight_decay <= 1 && figures.unit >= 0 &&
         figures.worth >= 0 && std::isfinite(figures.unit + figures.worth);
}

// The carries take up what honest boards keep asking for, so their pulls hardly differ. These runs
// are too short to wait for the loss to rise.
constexpr PullWatch::Patience kRotatedPatience{
    .tolerance = 0.1, .limit = 1.5, .needs_risen_loss = false};

}  // namespace

RotatedState::RotatedState(Matrices tensors, std::uint64_t seed)
    : tally(std::move(tensors), seed),
      sample(tally.rotation().dimension()),
      pulls(sample.size(), kRotatedPatience) {}

SharedBytes RotatedState::state(const Bytes& other) const {
  std::vector<SavedBoard> saved;
  saved.reserve(boards.size());
  Bytes of_figures = to_bytes(std::as_bytes(std::span(&figures, 1)));
  for (const auto& [agent, board] : boards) {
    saved.push_back({agent.value, board.votes, board.samples});
    const ByteView missed = std::as_bytes(std::span(&board.missed, 1));
    of_figures.insert(of_figures.end(), missed.begin(), missed.end());
  }
  Bytes first = join_state(pulls.state(), {});
  first = join_state(std::as_bytes(std::span(counted.code)), first);
  first = join_state(std::as_bytes(std::span(saved)), first);
  first = join_state(of_figures, first);
  return tally.state(join_state(other, first));
}

Result<ByteView> RotatedState::restore(ByteView state) {
  std::array<ByteView, 5> parts;
  for (ByteView& part : parts) {
    const auto split = split_state(state);
    if (!split) return split.error();
    part = split->first;
    state = split->second;
  }
  const auto [other, of_figures, of_boards, of_counted, of_pulls] = parts;
  Figures saved;
  std::vector<std::uint32_t> missed(of_boards.size() / sizeof(SavedBoard));
  const bool has_missed = of_figures.size() == sizeof saved + std::span(missed).size_bytes();
  const bool is_whole = has_missed || of_figures.size() == sizeof saved;
  if (is_whole) std::memcpy(&saved, of_figures.data(), sizeof saved);
  if (!is_whole || !are_valid(saved) || of_boards.size() % sizeof(SavedBoard) != 0)
    return Error{ErrorKind::Corrupt, "the saved state of the voting rule is damaged"};
  if (auto restored = tally.restore(state); !restored) return restored.error();
  if (auto restored = pulls.restore(of_pulls); !restored) return restored.error();
  figures = saved;
  std::ranges::copy(of_figures.subspan(sizeof saved),
                    std::as_writable_bytes(std::span(missed)).begin());
  boards.clear();
  for (std::size_t at = 0; at < of_boards.size(); at += sizeof(SavedBoard)) {
    SavedBoard board{};
    std::memcpy(&board, &of_boards[at], sizeof board);
    boards[AgentId{board.agent}] = {board.samples, board.votes, missed[at / sizeof board]};
  }
  counted.code.clear();
  for (const std::byte byte : of_counted)
    counted.code.push_back(std::to_integer<std::uint8_t>(byte));
  return other;
}

}  // namespace signet
