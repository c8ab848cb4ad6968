#include "coordinator/round/tensor_merger.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/median.hpp"
#include "core/model/untrained_state.hpp"
#include "core/wire/codec.hpp"
#include "core/wire/tensors_codec.hpp"

namespace signet {
namespace {

constexpr std::uint64_t kMergeEvery = 100;  // rounds; before that, at powers of two
constexpr std::uint64_t kReportBytesMax = std::uint64_t{64} << 20;
// A board is left out if a buffer is this many times as large as that of the median board.
constexpr double kOutlierFactor = 1e4;

/// The item that equals more than half of all, if there is one (Boyer and Moore); otherwise any.
template <typename Item, typename Equal>
const Item& majority_of(const std::vector<const Item*>& items, Equal equal) {
  const Item* leader = items.front();
  std::size_t lead = 0;
  for (const Item* item : items) {
    if (lead == 0) leader = item;
    lead = equal(leader->tensors, item->tensors) ? lead + 1 : lead - 1;
  }
  return *leader;
}

/// The largest variance or squared mean, and at least 1.
double magnitude(const NamedTensor& buffer) {
  double largest = 1;
  for (const float value : buffer.values) largest = std::max(largest, std::abs(double{value}));
  return buffer.name.ends_with("running_var") ? largest : largest * largest;
}

/// Remembers how the trainers treat the merged statistics, for their next start.
void note_statistics_use(const std::vector<const UntrainedState*>& reports, UntrainedState& run) {
  std::vector<double> losses;
  for (const UntrainedState* report : reports) {
    run.keeps_statistics = run.keeps_statistics || report->keeps_statistics;
    if (report->first_loss > 0) losses.push_back(report->first_loss);
  }
  if (run.first_loss <= 0 && !losses.empty())
    run.first_loss = static_cast<float>(median_of(std::move(losses), Middle::Upper));
}

}  // namespace

TensorMerger::TensorMerger(const Job& job, RunId run, SharedTensors saved)
    : run_(run),
      dimension_(external_parameters(job.model)),
      rounds_(job.stop.rounds),
      wait_(job.round.deadline_max * 3 / 4) {  // leaves time for the evaluation that follows
  if (dimension_ > 0 && !saved) saved = std::make_shared<const ExternalTensors>();
  if (saved) use_tensors(std::move(saved));
}

void TensorMerger::use_tensors(SharedTensors tensors) {
  tensors_ = std::move(tensors);
  const auto& state = tensors_->state;
  const bool has_constants = state && !state->constants.empty();
  constants_file_ = has_constants ? encode_constants(state->constants) : Bytes();
  constants_digest_ = has_constants ? to_hex(digest(ByteView(constants_file_))) : "";
}

ExternalTensors TensorMerger::tensors_for_agents() const {
  ExternalTensors tensors = *tensors_;
  UntrainedState& state = tensors.state ? *tensors.state : tensors.state.emplace();
  state.constants.clear();
  state.constants_digest = constants_digest_;
  return tensors;
}

ByteView TensorMerger::constants_file(const std::string& digest) const {
  return digest == constants_digest_ ? ByteView(constants_file_) : ByteView();
}

bool TensorMerger::is_due(std::uint64_t done) const {
  return tensors_ && !open_ && done < rounds_ &&
         (done < kMergeEvery ? std::has_single_bit(done) : done % kMergeEvery == 0);
}

void TensorMerger::open(Instant now, SharedSnapshot snapshot, const Roster& roster) {
  open_ = Merge{std::move(snapshot), now + wait_};
  for (const Member* member : roster.participants())
    if (member->voted()) open_->voters.insert(member->id.value);
}

void TensorMerger::open_final(Instant now, SharedSnapshot snapshot) {
  open_.reset();
  // A finished run keeps its buffers if it is started again with some of its boards.
  if (has_buffers() && tensors_->buffers_round == snapshot->next_round.value) return;
  open_ = Merge{std::move(snapshot), now + wait_, true};
}

Status TensorMerger::check(const ExternalTensors& report) const {
  if (auto valid = check_tensors(report, dimension_); !valid) return valid;
  if (!report.parameters.empty() && !tensors_->parameters.empty() &&
      !same_layout(report.parameters, tensors_->parameters))
    return Error{ErrorKind::Mismatch,
                 "its parameters differ in name or shape from the run's model"};
  if (open_->bytes + tensor_bytes(report) > kReportBytesMax)
    return Error{ErrorKind::Full, "merging the tensors would exceed the memory limit"};
  return {};
}

void TensorMerger::add(const Member& member, const Tensors& report, CoordinatorActions& out) {
  if (!tensors_ || !member.ready() || report.run != run_) return;
  if (!open_ || report.round != open_->snapshot->next_round ||
      report.digest != open_->snapshot->digest) {
    out.emplace_back(SendTo{
        member.peer(), encode(Tensors{run_, report.round, report.digest, tensors_for_agents()})});
    return;
  }
  BoardReport& board = open_->reports[member.id.value];
  open_->bytes -= tensor_bytes(board.tensors);
  board = {member.name, member.peer(), std::max<std::uint64_t>(1, member.data.samples), {}};
  if (auto valid = check(report.tensors); !valid)
    return warn_of_report(member.name, valid.error().message, out);
  board.tensors = report.tensors;
  if (member.weight <= 0) withhold_values(board.tensors);  // its votes are not trusted either
  open_->bytes += tensor_bytes(board.tensors);
}

void TensorMerger::excuse(const Member& member) {
  if (open_) open_->voters.erase(member.id.value);
}

void TensorMerger::try_close(Instant now, const Roster& roster, CoordinatorActions& out) {
  if (!open_ || (open_->final && open_->reports.empty())) return;
  const auto is_missing = [this](const auto& entry) {
    const Member* member = &entry.second;
    return member->live() && member->ready() &&
           (open_->final || open_->voters.contains(member->id.value)) &&
           !open_->reports.contains(member->id.value);
  };
  // Continues the last search, so that each event does not visit all agents that have reported.
  const auto& members = roster.members();
  auto missing = std::find_if(members.lower_bound(open_->missing), members.end(), is_missing);
  if (missing == members.end()) missing = std::ranges::find_if(members, is_missing);
  if (now >= open_->deadline || missing == members.end()) return close(out);
  open_->missing = missing->first;
}

void TensorMerger::close_final(RoundId round, CoordinatorActions& out) {
  if (open_) close(out);
  if (!tensors_ || !tensors_->has_buffers() || tensors_->buffers_round == round.value) return;
  out.emplace_back(Note{NoteLevel::Warning,
                        tensors_->buffers.empty()
                            ? "no board sent the buffers that change in training for the final "
                              "model, so its predictions may be poor"
                            : "no board sent BatchNorm statistics for the final model; compute "
                              "them with signet.load(path, model, data=...)"});
}

void TensorMerger::close(CoordinatorActions& out) {
  const Merge merge = *std::exchange(open_, std::nullopt);
  Reports named;
  for (const auto& [id, report] : merge.reports)
    if (!report.tensors.parameters.empty()) named.push_back(&report);
  if (named.size() < merge.voters.size()) warn_of_positions(out);

  ExternalTensors merged = *tensors_;
  if (!named.empty()) {
    const auto equal = [](const auto& a, const auto& b) { return a.parameters == b.parameters; };
    merged.parameters = majority_of(named, equal).tensors.parameters;
    merged.matching = TensorMatching::ByName;
    std::erase_if(named, [&](const BoardReport* report) {
      return !same_layout(report->tensors.parameters, merged.parameters);
    });
  } else if (merged.matching == TensorMatching::Unknown) {
    merged.matching = TensorMatching::ByPosition;
  }
  const bool has_changes = merge_state(named, merged, out);
  std::vector<BoardBuffers> boards;
  for (const BoardReport* report : usable_buffers(std::move(named), out))
    boards.push_back({&report->tensors.buffers, static_cast<double>(report->samples)});
  if (!boards.empty()) merged.buffers = merge_buffers(boards);
  const bool is_renewed = !boards.empty() || (has_changes && merged.buffers.empty());
  if (is_renewed) merged.buffers_round = merge.snapshot->next_round.value;
  // The parts may be from different reports, and not fit together.
  if (merged != *tensors_ && check_tensors(merged, dimension_)) {
    use_tensors(std::make_shared<const ExternalTensors>(std::move(merged)));
    if (is_renewed) snapshot_ = merge.snapshot;
    out.emplace_back(SaveTensors{tensors_});
  }
  const auto answer = encode(
      Tensors{run_, merge.snapshot->next_round, merge.snapshot->digest, tensors_for_agents()});
  for (const auto& [id, report] : merge.reports) out.emplace_back(SendTo{report.peer, answer});
}

/// The reports that have the usual buffers, with values of a plausible size.
TensorMerger::Reports TensorMerger::usable_buffers(Reports reports, CoordinatorActions& out) {
  std::erase_if(reports, [](const BoardReport* report) { return report->tensors.buffers.empty(); });
  if (reports.empty()) return reports;
  const auto leave_out = [&](const std::string& why, auto is_odd) {
    std::erase_if(reports, [&](const BoardReport* report) {
      const bool odd = is_odd(report->tensors);
      if (odd) warn_of_report(report->name, why, out);
      return odd;
    });
  };
  const auto equal = [](const auto& a, const auto& b) { return same_layout(a.buffers, b.buffers); };
  const ExternalTensors& usual = majority_of(reports, equal).tensors;
  leave_out(
      "its buffers (such as BatchNorm statistics) differ in name or shape from those of most "
      "boards; give all boards the same model",
      [&](const ExternalTensors& tensors) { return !equal(tensors, usual); });
  for (std::size_t t = 0; t < usual.buffers.size(); ++t) {
    std::vector<double> sizes;
    for (const BoardReport* report : reports)
      sizes.push_back(magnitude(report->tensors.buffers[t]));
    const double limit = kOutlierFactor * median_of(std::move(sizes), Middle::Upper);
    leave_out(
        "'" + usual.buffers[t].name +
            "' has far larger values than on most boards; check the agent's data",
        [&](const ExternalTensors& tensors) { return magnitude(tensors.buffers[t]) > limit; });
  }
  return reports;
}

/// Returns true if a board has given its changing tensors.
bool TensorMerger::merge_state(Reports reports, ExternalTensors& merged, CoordinatorActions& out) {
  std::string old;
  std::vector<const UntrainedState*> states;
  for (const BoardReport* report : reports)
    if (report->tensors.state)
      states.push_back(&*report->tensors.state);
    else
      old = report->name;
  if (!old.empty() && merged.state && affects_model(*merged.state) &&
      !std::exchange(old_trainer_logged_, true))
    out.emplace_back(Note{NoteLevel::Warning,
                          "the trainer of agent " + old +
                              " uses its own frozen parameters and buffers instead of the run's; "
                              "update the agent and signet.py on that board"});
  if (states.empty()) {
    // Nobody trains with the values of the starting file, so the model file must not claim it.
    if (!old.empty() && tensors_->matching != TensorMatching::ByName) merged.state.reset();
    return false;
  }
  UntrainedState& state = merged.state ? *merged.state : merged.state.emplace();
  note_statistics_use(states, state);
  const BoardReport* source = source_of_state(std::move(reports), out);
  if (source == nullptr || !source->tensors.state) return false;
  take_tensors(*source->tensors.state, state);
  return !source->tensors.state->changing.empty();
}

/// The largest board that reports the usual tensors with values of a plausible size; null if none.
const TensorMerger::BoardReport* TensorMerger::source_of_state(Reports reports,
                                                               CoordinatorActions& out) {
  std::erase_if(reports, [](const BoardReport* report) {
    return !report->tensors.state || report->tensors.state->is_withheld;
  });
  if (reports.empty()) return nullptr;
  const auto equal = [](const ExternalTensors& a, const ExternalTensors& b) {
    return a.state && b.state && same_names(*a.state, *b.state);
  };
  const auto size_of = [](const BoardReport* report) {
    return report->tensors.state ? largest_change(*report->tensors.state) : 0;
  };
  const ExternalTensors& usual = majority_of(reports, equal).tensors;
  std::erase_if(reports, [&](const BoardReport* report) { return !equal(report->tensors, usual); });
  std::vector<double> sizes;
  for (const BoardReport* report : reports) sizes.push_back(size_of(report));
  // One board decides alone, so the smaller of two sets the limit.
  const double limit = std::sqrt(kOutlierFactor) * median_of(std::move(sizes), Middle::Lower);
  std::erase_if(reports, [&](const BoardReport* report) {
    if (size_of(report) <= limit) return false;
    warn_of_report(report->name,
                   "its buffers are not finite, or have far larger values than on most boards; "
                   "check the agent's data",
                   out);
    return true;
  });
  return *std::ranges::max_element(reports, {}, &BoardReport::samples);
}

/// The safetensors library sorts tensors by name, which is rarely their order in a model.
void TensorMerger::warn_of_positions(CoordinatorActions& out) {
  const auto& parameters = tensors_->parameters;
  if (parameters.size() < 2 || !std::ranges::is_sorted(parameters, {}, &NamedTensor::name) ||
      std::exchange(positions_logged_, true))
    return;
  out.emplace_back(
      Note{NoteLevel::Warning,
           "the tensors in the model.start file are sorted by name, so boards that load tensors by "
           "position may mix them up; update the agent and signet.py on the boards, or "
           "write the file with signet.save"});
}

void TensorMerger::warn_of_report(const std::string& agent, const std::string& why,
                                  CoordinatorActions& out) {
  if (std::has_single_bit(++left_out_))
    out.emplace_back(
        Note{NoteLevel::Warning, "the tensors of agent " + agent + " are left out: " + why});
}

}  // namespace signet
