#include "coordinator/results/sample_watch.hpp"

#include "core/base/text.hpp"

namespace signet {
namespace sample_watch_detail {

bool is_far_fewer(std::uint64_t samples, std::uint64_t earlier) {
  return samples > 0 && 2 * samples < earlier;
}

std::string figures(std::uint64_t samples, std::uint64_t earlier) {
  return std::to_string(samples) + " instead of " + std::to_string(earlier);
}

}  // namespace sample_watch_detail

EarlierSamples earlier_samples(std::span<const RunResult> runs, const std::string& id,
                               const std::string& job) {
  const RunResult* last = nullptr;
  for (const RunResult& run : runs) {
    if (run.id == id) break;
    if (run.job == job && run.round > 0) last = &run;
  }
  if (last == nullptr) return {};
  EarlierSamples earlier{last->id, {}};
  for (const BoardResult& board : last->boards) earlier.boards[board.name] = board.samples;
  return earlier;
}

SampleWatch::SampleWatch(EarlierSamples earlier) : earlier_(std::move(earlier)) {
  for (const auto& [board, samples] : earlier_.boards) earlier_total_ += samples;
}

bool SampleWatch::add(const std::string& board, std::uint64_t samples) {
  if (earlier_total_ == 0) return false;
  total_ += samples;
  total_ -= std::exchange(boards_[board], samples);
  const auto earlier = earlier_.boards.find(board);
  if (earlier != earlier_.boards.end() &&
      sample_watch_detail::is_far_fewer(samples, earlier->second))
    return few_.insert(board).second;
  few_.erase(board);
  return false;
}

std::string SampleWatch::warning_of(const std::string& board) const {
  return "Board " + board + " has far fewer samples than in run " + earlier_.id + ": " +
         sample_watch_detail::figures(boards_.at(board), earlier_.boards.at(board)) +
         ". Check its data files with `signet-agent doctor`.";
}

std::vector<std::string> SampleWatch::warnings() const {
  constexpr std::size_t kBoardsNamed = 5;
  std::vector<std::string> texts;
  if (sample_watch_detail::is_far_fewer(total_, earlier_total_))
    texts.push_back(
        "This run has far fewer samples than run " + earlier_.id + ": " +
        sample_watch_detail::figures(total_, earlier_total_) +
        ". Run `signet agents` to see which boards are missing or have too little data.");
  std::size_t named = 0;
  for (auto board = few_.begin(); board != few_.end() && named < kBoardsNamed; ++board, ++named)
    texts.push_back(warning_of(*board));
  if (few_.size() > named)
    texts.push_back("The number of samples also fell sharply on " +
                    counted(few_.size() - named, "more board") + ".");
  return texts;
}

}  // namespace signet
