#include "core/vote/vote_feedback.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>
#include <span>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/random.hpp"

namespace signet {

namespace {

// A unanimous vote of the expected weight counts at least 2^kUnanimousBits units, and less than
// twice as many.
constexpr int kUnanimousBits = 5;
constexpr int kPaidMax = 127;
constexpr int kUpMax = 6;
constexpr std::uint64_t kMeanStream = 0x6d65616e73;
constexpr std::size_t kLineWords = 8;  // of a plane in one group; see Remainders

struct SavedNumbers {
  double margin = 0;
  std::uint64_t rounds = 0;
  float width = 0;
  std::uint8_t paid = 0, up = 0;
  std::uint16_t first_width = 0;
};

float from_bfloat16(std::uint16_t bits) {
  return std::bit_cast<float>(std::uint32_t{bits} << 16U);
}

/// `count` planes of coordinate i, from `begin` on, as a number in two's complement.
int number_at(std::span<const Word> words, std::size_t planes, std::size_t begin, std::size_t count,
              std::size_t i) {
  unsigned value = 0;
  const std::size_t first =
      i / 512 * kLineWords * planes + begin * kLineWords + i / 64 % kLineWords;
  for (std::size_t p = 0; p < count; ++p)
    value |= static_cast<unsigned>((words[first + p * kLineWords] >> i % 64) & 1U) << p;
  const int number = static_cast<int>(value), limit = 1 << (count - 1);
  return number < limit ? number : number - 2 * limit;
}

}  // namespace

VoteFeedback::VoteFeedback(std::size_t dimension, std::uint64_t expected, std::uint64_t seed)
    : dimension_(dimension),
      words_(std::make_shared<Words>(remainder_words(dimension))),
      shift_(kUnanimousBits + 1 -
             static_cast<int>(std::bit_width(std::max<std::uint64_t>(expected, 1)))),
      seed_(seed) {
  for (std::size_t i = 0; i < dimension; i += 64) {
    const std::size_t left = dimension - i;
    const Word bits_here = mix(seed, i / 64) & (left < 64 ? (Word{1} << left) - 1 : ~Word{0});
    const std::size_t group = i / 512 * kLineWords * kRemainderPlanes;
    for (std::size_t p = 0; p < kRemainderPlanes; ++p)
      (*words_)[group + p * kLineWords + i / 64 % kLineWords] = bits_here;
  }
}

VoteUnits VoteFeedback::units(std::uint64_t count, bool halves) {
  SIGNET_CHECK(margin_, "the margin of the first round comes first");
  const int shift = shift_ - (halves ? 1 : 0);
  const auto up = static_cast<unsigned>(std::max(shift, 0));
  const auto down = static_cast<unsigned>(std::max(-shift, 0));
  unanimous_ = std::ldexp(static_cast<double>(count), shift);
  const double paid = std::min(std::floor(*margin_ * unanimous_ + 0.5), double{kPaidMax});
  // Rounded down in some rounds and up in others, so that small majorities of a large fleet count.
  const std::uint64_t dither = mix(seed_, ++rounds_) & ((std::uint64_t{1} << down) - 1);
  return {up, down, dither, static_cast<std::uint64_t>(paid)};
}

// The size of the sum of two independent numbers.
void VoteFeedback::end_round(double margin) {
  const double means = remembers_ ? static_cast<double>(mean_size_) / 4 /
                                        static_cast<double>(std::max<std::size_t>(dimension_, 1))
                                  : 0;
  margin_ = unanimous_ > 0 ? std::min(std::hypot(margin, means / unanimous_), kMarginMax) : margin;
}

void VoteFeedback::set_width(float width) {
  width_ = width;
  if (first_width_ == 0 && width > 0)
    first_width_ = static_cast<std::uint16_t>(std::bit_cast<std::uint32_t>(width) >> 16U);
}

float VoteFeedback::first_width() const {
  return from_bfloat16(first_width_);
}

void VoteFeedback::remember(bool next) {
  if (next == remembers_) return;
  remembers_ = next;
  // Whoever has the state of the round before keeps it.
  Words words(words_needed(due_));
  const std::size_t remainders = remainder_words(dimension_, due_);
  std::copy_n(words_->begin(), remainders, words.begin());
  // The last vote of an outcome that is due will be added: that makes 0 of all means.
  constexpr std::size_t kLastLine = (kDuePlanes - 1) * kLineWords;
  for (std::size_t group = 0; next && due_ && group < (dimension_ + 511) / 512; ++group)
    for (std::size_t p = up_ + std::size_t{1}; p < kMeanPlanes; ++p)
      std::copy_n(words_->begin() +
                      static_cast<std::ptrdiff_t>(group * kDuePlanes * kLineWords + kLastLine),
                  kLineWords,
                  words.begin() + static_cast<std::ptrdiff_t>(
                                      remainders + (group * kMeanPlanes + p) * kLineWords));
  words_ = std::make_shared<Words>(std::move(words));
}

int VoteFeedback::mean(std::size_t i) const {
  if (!remembers_) return 0;
  const std::size_t first = remainder_words(dimension_, due_);
  const int last = due_ ? number_at(std::span(*words_), kDuePlanes, kDuePlanes - 1, 1, i) : 0;
  // A plane alone is 0 or -1 as a number.
  return number_at(std::span(*words_).subspan(first), kMeanPlanes, 0, kMeanPlanes, i) -
         last * (2 << up_);
}

// The same for a round whose last vote is missing, after it, and after a restart.
std::uint64_t VoteFeedback::mean_dither() const {
  return mix(seed_ ^ kMeanStream, rounds_before_) >> 60U;
}

Remainders VoteFeedback::remainders() {
  return {words_->data(), due_, up_, paid_, remembers_, mean_dither(), &mean_size_};
}

int VoteFeedback::remainder(std::size_t i) const {
  if (!due_) return number_at(*words_, kRemainderPlanes, 0, kRemainderPlanes, i);
  const int last = number_at(*words_, kDuePlanes, kDuePlanes - 1, 1, i);
  const int sum = number_at(*words_, kDuePlanes, 0, kDuePlanes - 1, i) - last * (2 << up_);
  return std::clamp(sum >= 0 ? sum - paid_ : sum + paid_, -128, 127);
}

Word* VoteFeedback::next(bool due) {
  const std::size_t size = words_needed(due);
  // New memory is 0 everywhere, as the padding has to be.
  if (!next_ || next_.use_count() > 1 || next_->size() != size)
    next_ = std::make_shared<Words>(size);
  foresees_ = due;
  return next_->data();
}

Word* VoteFeedback::foreseen() const {
  return foresees_ && next_.use_count() == 1 ? next_->data() : nullptr;
}

void VoteFeedback::advance(const VoteUnits& units) {
  std::swap(words_, next_);
  rounds_before_ = rounds_;
  due_ = std::exchange(foresees_, false);
  up_ = due_ ? static_cast<std::uint8_t>(units.up) : 0;
  paid_ = due_ ? static_cast<std::uint8_t>(units.paid) : 0;
}

SharedBytes VoteFeedback::shared_state(Bytes before) const {
  const SavedNumbers numbers{margin_.value_or(-1), rounds_, width_, paid_, up_, first_width_};
  const ByteView first = std::as_bytes(std::span(&numbers, 1));
  before.insert(before.end(), first.begin(), first.end());
  return {std::move(before), words_};
}

Status VoteFeedback::restore(ByteView state) {
  SavedNumbers numbers;
  const std::size_t planes = state.size() - std::min(state.size(), sizeof numbers);
  const std::size_t settled = remainder_words(dimension_) * sizeof(Word),
                    unsettled = remainder_words(dimension_, true) * sizeof(Word),
                    means = mean_words(dimension_) * sizeof(Word);
  const bool remembers = planes > unsettled;
  const bool due = planes != settled + (remembers ? means : 0);
  if (state.size() < sizeof numbers || (due && planes != unsettled + (remembers ? means : 0)))
    return Error{ErrorKind::Corrupt,
                 "cannot resume the run: its saved state is damaged (the error feedback data has "
                 "the wrong size)"};
  std::memcpy(&numbers, state.data(), sizeof numbers);
  if (!(numbers.margin <= kMarginMax) || !std::isfinite(numbers.width) ||
      !std::isfinite(from_bfloat16(numbers.first_width)))
    return Error{ErrorKind::Corrupt,
                 "cannot resume the run: its saved state is damaged (invalid vote margin or noise "
                 "scale in the error feedback data)"};
  if (numbers.paid > (due ? kPaidMax : 0) || numbers.up > (due ? kUpMax : 0))
    return Error{ErrorKind::Corrupt,
                 "cannot resume the run: its saved state is damaged (invalid step size in the "
                 "error feedback data)"};
  words_ = std::make_shared<Words>(planes / sizeof(Word));
  if (planes > 0) std::memcpy(words_->data(), state.data() + sizeof numbers, planes);
  foresees_ = false;
  due_ = due;
  remembers_ = remembers;
  up_ = numbers.up;
  paid_ = numbers.paid;
  rounds_ = rounds_before_ = numbers.rounds;
  width_ = numbers.width;
  first_width_ = numbers.first_width;
  margin_.reset();
  if (numbers.margin >= 0) margin_ = numbers.margin;
  return {};
}

}  // namespace signet
