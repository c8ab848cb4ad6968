#include "coordinator/round/holdout_best.hpp"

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

double score_of(LossKind loss, const std::vector<const BoardHoldout*>& boards) {
  const HoldoutResult result = pool_holdouts(boards);
  return evaluation_score(loss, result.accuracy, result.loss);
}

}  // namespace

HoldoutBest::Verdict HoldoutBest::judge(LossKind loss, const BoardHoldouts& boards) {
  std::vector<const BoardHoldout*> now, before;
  for (const auto& [name, board] : boards)
    if (const auto found = boards_.find(name); found != boards_.end()) {
      now.push_back(&board);
      before.push_back(&found->second);
    }
  const HoldoutResult all = pool_holdouts(boards);
  const double score = evaluation_score(loss, all.accuracy, all.loss);
  const bool comparable = !now.empty() && 2 * now.size() >= std::max(boards.size(), boards_.size());
  if (comparable && !(score_of(loss, now) > score_of(loss, before))) {
    ++evaluation_.since;
    // stop.target_accuracy refers to the score of all boards.
    if (score > evaluation_.score) evaluation_.score = score;
    return Verdict::NotBetter;
  }
  const bool first = boards_.empty();
  evaluation_ = {score, 0};
  boards_.clear();
  for (const auto& [name, board] : boards) {
    const HoldoutSums& sums = board.sums;
    boards_[name] = {board.told, {sums.samples, sums.correct, sums.loss_sum, {}, {}, {}}};
  }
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
  const Error corrupt{ErrorKind::Corrupt, "the saved evaluation of the boards cannot be read"};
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
