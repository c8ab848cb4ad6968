#include "coordinator/round/tensor_merger.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "core/base/median.hpp"
#include "core/wire/codec.hpp"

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

}  // namespace

TensorMerger::TensorMerger(const Job& job, RunId run, SharedTensors saved)
    : run_(run),
      dimension_(external_parameters(job.model)),
      rounds_(job.stop.rounds),
      wait_(job.round.deadline_max * 3 / 4),  // leaves time for the evaluation that follows
      tensors_(std::move(saved)) {
  if (dimension_ > 0 && !tensors_) tensors_ = std::make_shared<const ExternalTensors>();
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
    out.emplace_back(
        SendTo{member.peer(), encode(Tensors{run_, report.round, report.digest, *tensors_})});
    return;
  }
  BoardReport& board = open_->reports[member.id.value];
  open_->bytes -= tensor_bytes(board.tensors);
  board = {member.name, member.peer(), std::max<std::uint64_t>(1, member.data.samples), {}};
  if (auto valid = check(report.tensors); !valid)
    return warn_of_report(member.name, valid.error().message, out);
  board.tensors = report.tensors;
  if (member.weight <= 0) board.tensors.buffers.clear();  // its votes are not trusted either
  open_->bytes += tensor_bytes(board.tensors);
}

void TensorMerger::excuse(const Member& member) {
  if (open_) open_->voters.erase(member.id.value);
}

void TensorMerger::try_close(Instant now, const Roster& roster, CoordinatorActions& out) {
  if (!open_ || (open_->final && open_->reports.empty())) return;
  const auto is_missing = [this](const auto& entry) {
    const Member* member = &entry.second;
    return member->live() && member->ready() && member->abilities.sends_tensors &&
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
  if (!tensors_ || tensors_->buffers.empty() || tensors_->buffers_round == round.value) return;
  out.emplace_back(Note{NoteLevel::Warning,
                        "no board sent BatchNorm statistics for the final model; compute them with "
                        "signet.load(path, model, data=...)"});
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
  std::vector<BoardBuffers> boards;
  for (const BoardReport* report : usable_buffers(std::move(named), out))
    boards.push_back({&report->tensors.buffers, static_cast<double>(report->samples)});
  if (!boards.empty()) {
    merged.buffers = merge_buffers(boards);
    merged.buffers_round = merge.snapshot->next_round.value;
  }
  // Parameters and buffers may be from different reports, and too large together.
  if (merged != *tensors_ && tensor_bytes(merged) <= kTensorBytesMax) {
    tensors_ = std::make_shared<const ExternalTensors>(std::move(merged));
    if (!boards.empty()) snapshot_ = merge.snapshot;
    out.emplace_back(SaveTensors{tensors_});
  }
  const auto answer =
      encode(Tensors{run_, merge.snapshot->next_round, merge.snapshot->digest, *tensors_});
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
