#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/liars.hpp"
#include "tests/remarks/boards.hpp"

namespace signet::test {

/// Remarks on an agent's signs, by what they say.
enum class Word { Against, Coins, Same, Differs };
inline constexpr std::size_t kWords = 4;
/// None where a remark is about something else, or empty.
std::optional<Word> word_of(std::string_view remark);
/// A remark that names a liar; Differs says what was seen, and no more.
constexpr bool accuses(Word word) {
  return word != Word::Differs;
}

/// One run and what the coordinator remarked on its agents, at any time.
struct Trial {
  std::size_t honest = 0, liars = 0;
  /// Agents with at least one such remark.
  std::array<std::size_t, kWords> of_honest{}, of_liars{};
  std::size_t accused = 0;    ///< honest agents with a remark that accuses
  std::size_t named = 0;      ///< liars with one
  bool unequal_data = false;  ///< the log said that the data differ
  std::string first_wrong;    ///< remark that accused an honest agent
};

/// Trains `boards` for `rounds` rounds: their learners vote straight at the coordinator's state
/// machine, without a network between them, and its answers to operators are read now and then.
Trial run_trial(Boards boards, const LiarSpec& lies, std::uint64_t rounds);

}  // namespace signet::test
