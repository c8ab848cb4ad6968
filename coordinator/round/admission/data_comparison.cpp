#include "coordinator/round/admission/data_comparison.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/round/admission/data_terms.hpp"
#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/outlying_boards.hpp"
#include "core/data/settings/steps.hpp"
#include "core/rules/table.hpp"

namespace signet {

namespace {

// Warnings on single agents, so that a large fleet does not fill the log.
constexpr std::size_t kOutlyingLogged = 20;

std::string entry_name(const Job& job, const DataSummary& data, const OutlyingEntry& one) {
  if (!one.target && data.mean.size() == 1 && columns_count(job) > 1) return "input";
  const auto names = one.target ? output_names(job.data) : data.columns;
  return std::string(one.target ? "target " : "column ") + (one.entry < names.size()
                                                                ? names_text({names[one.entry]})
                                                                : std::to_string(one.entry + 1));
}

std::string difference_text(const DataSummary& data, const OutlyingEntry& one) {
  const std::string factor =
      one.factor < 1e6 ? std::to_string(std::lround(one.factor)) : short_number(one.factor);
  switch (one.kind) {
    case OutlyingEntry::Kind::Stuck: return "stuck at a value far from the other boards'";
    case OutlyingEntry::Kind::Larger: return factor + " times as large as on the other boards";
    case OutlyingEntry::Kind::Smaller: return factor + " times smaller than on the other boards";
    case OutlyingEntry::Kind::Shifted: break;
  }
  return "around " + short_number((one.target ? data.target_mean : data.mean)[one.entry]) +
         ", far from the other boards' values";
}

/// "its column 'heat' is ...", for the entries of one board.
std::string outlying_text(const Job& job, const DataSummary& data,
                          const std::vector<OutlyingEntry>& entries) {
  constexpr std::size_t kNamed = 3;
  std::string text;
  for (const OutlyingEntry& one : std::span(entries).first(std::min(kNamed, entries.size())))
    text += (text.empty() ? "its " : ", its ") + entry_name(job, data, one) + " is " +
            difference_text(data, one);
  if (entries.size() > kNamed)
    text += ", and " + std::to_string(entries.size() - kNamed) + " more differ";
  return text;
}

std::string remedy_for_correct_values(const Job& job) {
  return is_of_faults(job.data) ? "If the values are correct, leave that column out of the job, or "
                                  "give this machine a job of its own"
                                : "If the values are correct, set data.normalise = \"board\"";
}

// Only a classifier has a known loss before training; 0 selects the loss of the first round.
double loss_of_guessing(const ModelSpec& model) {
  return model.loss == LossKind::SoftmaxCrossEntropy && model.outputs > 1
             ? std::log(static_cast<double>(model.outputs))
             : 0;
}

}  // namespace

std::string alike_classes(const std::vector<std::string>& classes) {
  std::map<std::string, std::string> first;
  for (const std::string& name : classes)
    if (const auto [other, is_new] = first.try_emplace(lower_case(name), name);
        !is_new && text_width(name) > 1)
      return "classes " + names_text({other->second, name}) + " differ only in letter case";
  return "";
}

DataComparison::DataComparison(const Job& job)
    : likeness_(loss_of_guessing(job.model)),
      local_steps_(vote_method(job).local_steps),
      advises_(!vote_rule_type(job).suits_unequal_data) {}

std::vector<DataSummary> DataComparison::summaries_to_pool(const Job& job,
                                                           const Roster::Participants& participants,
                                                           std::vector<Note>& notes) {
  std::vector<Member*> members;
  std::vector<DataSummary> parts;
  for (Member* member : participants) {
    if (!member->live() || !member->ready()) continue;
    members.push_back(member);
    parts.push_back(member->data);
  }
  const std::vector<OutlyingEntry> outlying = find_outlying(parts, odd_data_of(job));
  leave_out(outlying, parts);
  std::map<std::size_t, std::vector<OutlyingEntry>> by_board;
  for (const OutlyingEntry& one : outlying) by_board[one.board].push_back(one);
  for (const auto& [board, entries] : by_board) {
    Member& member = *members[board];
    member.marks.outlying = outlying_text(job, member.data, entries);
    member.marks.outvoted = std::ranges::any_of(entries, &OutlyingEntry::outvoted);
    if (notes.size() >= kOutlyingLogged) continue;
    const bool left_out = std::ranges::all_of(entries, &OutlyingEntry::outvoted);
    notes.push_back({NoteLevel::Warning,
                     "agent " + member.name + ": " + member.marks.outlying +
                         (left_out ? "; these values are left out of the normalisation statistics"
                                   : "; half of the boards differ from the other half, so the "
                                     "normalisation may be wrong for all boards") +
                         ". Check the sensor and the unit of measurement, then begin a new run. " +
                         remedy_for_correct_values(job)});
  }
  return parts;
}

std::vector<Note> DataComparison::check_few_samples(const Job& job, const Member& member) {
  const std::string few = "agent " + member.name + " has fewer than " + std::to_string(kGroupMin);
  std::vector<Note> notes;
  if (!member.data.magnitude.empty())
    notes.push_back(
        {NoteLevel::Info, few + " values for some inputs; to keep these values private, it reports "
                                "only their order of magnitude, not their mean and variance"});
  if (job.evaluate.holdout && member.data.samples > 0 && member.data.held_out == 0U)
    notes.push_back(
        {NoteLevel::Warning, few + " held-out samples, so it sends no evaluation results; give it "
                                   "more data, or raise evaluate.holdout"});
  return notes;
}

std::optional<Note> DataComparison::compare_losses(const Roster::Participants& participants) {
  // The loss of a vote by local steps is that of the first step, at the x_k that all agents share.
  for (const Member* member : participants)
    if (member->voted())
      likeness_.add(member->name, double{member->vote.loss}, member->vote.samples / local_steps_,
                    member->data.samples);
  likeness_.end_round();
  if (!advises_ || !likeness_.unequal()) return std::nullopt;
  advises_ = false;
  return Note{NoteLevel::Warning,
              "the agents' data seem to differ: some agents consistently have a larger loss than "
              "others; for such data, use the default voting rule (docs/voting.md)"};
}

}  // namespace signet
