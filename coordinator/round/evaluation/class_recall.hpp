// Which classes a model knows, and which ones a later model has lost.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "coordinator/round/evaluation/holdout_result.hpp"

namespace signet {

/// A model knows a class from this recall on. A lower one may vanish by chance.
inline constexpr double kKnownRecall = 0.25;

struct ClassRecall {
  std::string name;
  std::optional<double> recall = {};     ///< none: it was measured on fewer than kGroupMin samples
  std::vector<std::string> boards = {};  ///< the first few that have measured it
  std::uint64_t board_count = 0;         ///< all of those; 0: not known
  std::uint64_t held_out_boards = 0;     ///< the boards that have held-out samples of it

  static constexpr std::size_t kBoardsMax = 5;
  /// False if other boards may have the class too.
  bool lists_all_boards() const { return !boards.empty() && boards.size() < kBoardsMax; }
  bool operator==(const ClassRecall&) const = default;
};

/// The recall of each label on all boards, without names. A board that sends no recall counts with
/// its held-out samples.
std::vector<ClassRecall> recalls_of(const BoardHoldouts& boards);

struct LostClass {
  ClassRecall earlier;
  std::string how;  ///< such as "is absent"

  bool operator==(const LostClass&) const = default;
};

/// The classes that an `earlier` model knew, and that `now` are absent, not measured, or have
/// collapsed: to a recall under 10 %, or under a quarter of the earlier one.
///
/// A model knows the classes with a recall of at least a quarter; one without any measurement knows
/// all its classes.
std::vector<LostClass> lost_classes(std::span<const ClassRecall> earlier,
                                    std::span<const ClassRecall> now);

/// If `now` finds no fault at all, all that `earlier` found; otherwise none. A generous period
/// gives a good model too low a recall for lost_classes().
std::vector<LostClass> lost_faults(std::span<const ClassRecall> earlier,
                                   std::span<const ClassRecall> now,
                                   const std::string& normal_class);

}  // namespace signet
