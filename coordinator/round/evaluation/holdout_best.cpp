#include "coordinator/round/evaluation/holdout_best.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>
#include <vector>

namespace signet {

namespace {

/// Values of fixed size, saved as their bytes in memory.
struct SavedBest {
  double score = 0;  ///< NaN: none
  std::uint64_t since = 0;
};
struct SavedBoard {
  std::uint64_t told = 0, samples = 0, correct = 0;
  double loss_sum = 0;
  std::uint64_t name_size = 0;  ///< of the bytes that follow
};

template <typename T>
void append(const T& figures, Bytes& bytes) {
  for (const std::byte byte : std::as_bytes(std::span(&figures, 1))) bytes.push_back(byte);
}

template <typename T>
bool take(ByteView& bytes, T& figures) {
  if (bytes.size() < sizeof figures) return false;
  std::memcpy(&figures, bytes.data(), sizeof figures);
  bytes = bytes.subspan(sizeof figures);
  return true;
}

double pooled_score(LossKind loss, const std::vector<const BoardHoldout*>& boards) {
  return evaluation_score(pool_holdouts(loss, boards).score);
}

}  // namespace

HoldoutBest::Verdict HoldoutBest::judge(LossKind loss, const BoardHoldouts& evaluated) {
  // Only the sums that are saved, so that a restart changes no comparison.
  BoardHoldouts boards;
  for (const auto& [name, board] : evaluated) {
    const HoldoutSums& sums = board.sums;
    boards[name] = {board.told, {sums.samples, sums.correct, sums.loss_sum, {}, {}, {}}};
  }
  std::vector<const BoardHoldout*> now, before;
  for (const auto& [name, board] : boards)
    if (const auto found = boards_.find(name); found != boards_.end()) {
      now.push_back(&board);
      before.push_back(&found->second);
    }
  const double score = evaluation_score(pool_holdouts(loss, boards).score);
  const bool comparable = !now.empty() && 2 * now.size() >= std::max(boards.size(), boards_.size());
  if (comparable && !(pooled_score(loss, now) > pooled_score(loss, before))) {
    ++evaluation_.since;
    // stop.target_accuracy refers to the score of all boards.
    if (score > evaluation_.score) evaluation_.score = score;
    return Verdict::NotBetter;
  }
  const bool first = boards_.empty();
  evaluation_ = {score, 0};
  boards_ = std::move(boards);
  return comparable || first ? Verdict::Better : Verdict::Anew;
}

void HoldoutBest::rename(const std::string& from, const std::string& to) {
  auto node = boards_.extract(from);
  if (node.empty()) return;
  boards_.erase(to);
  node.key() = to;
  boards_.insert(std::move(node));
}

Bytes HoldoutBest::state() const {
  Bytes bytes;
  append(SavedBest{evaluation_.score.value_or(std::nan("")), evaluation_.since}, bytes);
  for (const auto& [name, board] : boards_) {
    append(SavedBoard{board.told, board.sums.samples, board.sums.correct, board.sums.loss_sum,
                      name.size()},
           bytes);
    const ByteView text = view_bytes(std::string_view(name));
    bytes.insert(bytes.end(), text.begin(), text.end());
  }
  return bytes;
}

Status HoldoutBest::restore(ByteView state) {
  const Error corrupt{ErrorKind::Corrupt, "the boards' saved evaluation results cannot be read"};
  SavedBest best;
  if (!take(state, best)) return corrupt;
  BoardHoldouts boards;
  while (!state.empty()) {
    SavedBoard board;
    if (!take(state, board) || board.samples == 0 || state.size() < board.name_size) return corrupt;
    const auto size = static_cast<std::size_t>(board.name_size);
    boards[to_text(state.first(size))] = {
        board.told, {board.samples, board.correct, board.loss_sum, {}, {}, {}}};
    state = state.subspan(size);
  }
  evaluation_ = {std::isnan(best.score) ? std::nullopt : std::optional(best.score), best.since};
  boards_ = std::move(boards);
  return {};
}

}  // namespace signet
