#include "coordinator/round/data_comparison.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/short_number.hpp"
#include "core/vote/class_separation.hpp"

namespace signet {

namespace {

// An agent's data may be this many times as large as the middle agent's without a warning.
constexpr double kSizeMost = 1000;
// From this class_separation() on, training for unequal data is better (docs/learning.md).
constexpr double kSeparated = 0.02;
// Few samples differ by chance. The separation must also be this many standard deviations.
constexpr double kBeyondChance = 3;

/// Root mean square of all inputs, in raw units.
double size_of(const DataSummary& data) {
  double sum = 0;
  std::size_t known = 0;
  for (std::size_t i = 0; i < data.mean.size(); ++i) {
    const double square = data.mean[i] * data.mean[i] + data.variance[i];
    if (std::isnan(square)) continue;  // no value here
    sum += square;
    ++known;
  }
  return known == 0 ? 0 : std::sqrt(sum / static_cast<double>(known));
}

/// Numbers of samples of each class, in a common order. Empty if an agent did not send them.
std::vector<std::vector<std::uint32_t>> class_samples_of(const Roster::Participants& participants) {
  std::vector<std::vector<std::uint32_t>> all;
  std::map<std::string, std::size_t> places;  // of named classes
  for (const Member* member : participants) {
    if (!member->live || !member->ready) continue;
    const DataSummary& data = member->data;
    if (data.class_samples.empty()) return {};
    std::vector<std::uint32_t> own;
    for (std::size_t c = 0; c < data.class_samples.size(); ++c) {
      const std::size_t place =
          c < data.classes.size() ? places.try_emplace(data.classes[c], places.size()).first->second
                                  : c;
      if (own.size() <= place) own.resize(place + 1);
      own[place] += data.class_samples[c];
    }
    all.push_back(std::move(own));
  }
  return all;
}

// Only a classifier has a known loss before training; 0 selects the loss of the first round.
double loss_of_guessing(const ModelSpec& model) {
  return model.loss == LossKind::SoftmaxCrossEntropy && model.outputs > 1
             ? std::log(static_cast<double>(model.outputs))
             : 0;
}

}  // namespace

DataComparison::DataComparison(const Job& job)
    : likeness_(loss_of_guessing(job.model)),
      local_steps_(vote_plan(job).local_steps),
      advises_(job.distribution != Distribution::Unequal) {}

std::vector<Note> DataComparison::check_sizes(const Roster::Participants& participants) {
  std::vector<std::pair<double, const Member*>> sizes;
  for (const Member* member : participants)
    if (member->live && member->ready && size_of(member->data) > 0)
      sizes.emplace_back(size_of(member->data), member);
  if (sizes.empty()) return {};
  const auto middle = sizes.begin() + static_cast<std::ptrdiff_t>((sizes.size() - 1) / 2);
  std::ranges::nth_element(sizes, middle);
  const double usual = middle->first;
  std::vector<Note> notes;
  for (const auto& [size, member] : sizes)
    if (size > kSizeMost * usual)
      notes.push_back({NoteLevel::Warning, "the data of agent " + member->name + " are " +
                                               short_number(size / usual) +
                                               " times as large as the middle agent's, and all "
                                               "inputs are normalised by them: correct "
                                               "broken samples and begin a new run with --fresh"});
  return notes;
}

std::vector<Note> DataComparison::check_few_samples(const Job& job, const Member& member) {
  const std::string few = "agent " + member.name + " has fewer than " + std::to_string(kGroupMin);
  std::vector<Note> notes;
  if (!member.data.magnitude.empty())
    notes.push_back(
        {NoteLevel::Info, few + " values of some inputs, and sends only their order of magnitude"});
  if (job.evaluate.holdout && member.data.samples > 0 && member.data.held_out == 0U)
    notes.push_back({NoteLevel::Warning, few + " held-out samples, and sends no results on them; "
                                               "give it more data, or raise evaluate.holdout"});
  return notes;
}

std::pair<Distribution, Note> DataComparison::find_distribution(
    const Roster::Participants& participants) {
  const auto samples = class_samples_of(participants);
  const auto separation = class_separation(samples);
  const auto because = [](const char* why, const char* found) {
    return Note{NoteLevel::Info, std::string(why) + ": data.distribution = \"auto\" means \"" +
                                     found + "\" in this run"};
  };
  if (!separation)
    return {Distribution::Equal, because("the agents have no classes to compare", "equal")};
  if (*separation < std::max(kSeparated, kBeyondChance * separation_by_chance(samples)))
    return {Distribution::Equal, because("the agents have similar classes", "equal")};
  return {Distribution::Unequal, because("the agents have different classes", "unequal")};
}

std::optional<Note> DataComparison::compare_losses(const Roster::Participants& participants) {
  // The loss of a vote by local steps is that of the first step, at the x_k that all agents share.
  for (const Member* member : participants)
    if (member->voted)
      likeness_.add(member->name, double{member->vote.loss}, member->vote.samples / local_steps_,
                    member->data.samples);
  likeness_.end_round();
  if (!advises_ || !likeness_.unequal()) return std::nullopt;
  advises_ = false;
  return Note{NoteLevel::Warning,
              "the agents' data seem to differ in kind: some have a larger loss than others, round "
              "after round; data.distribution = \"unequal\" in the job is made for that"};
}

}  // namespace signet
