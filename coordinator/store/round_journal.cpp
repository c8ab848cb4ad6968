#include "coordinator/store/round_journal.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <span>
#include <tuple>
#include <utility>

#include "coordinator/store/sqlite_round_rows.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace round_journal {

constexpr std::uint64_t kMagic = 0x31646e756f726773;           // "sground1"
constexpr std::uint64_t kMagicWithVotes = 0x32646e756f726773;  // "sground2"

// Synchronising a file that has grown also writes some blocks of the file system's own journal. Up
// to this size of a record, zeros that are written ahead cost the disk less than that.
constexpr std::uint64_t kSmallRecord = 16 << 10;
constexpr std::size_t kZerosAhead = 128 << 10;

/// All members have 64 bits, so that there is no padding. Sizes are in bytes.
struct Head {
  std::uint64_t magic = kMagic, run = 0, round = 0, rate = 0, digest = 0, train_loss = 0,
                elapsed_s = 0, voters = 0, abstained = 0, refused = 0;
  std::uint64_t signs_size = 0, ties_size = 0, controller_size = 0, names_size = 0;
  std::uint64_t body_checksum = 0;
  std::uint64_t checksum = 0;  ///< of all preceding members
};

std::uint64_t checksum_of(const Head& head) {
  const ByteView all = std::as_bytes(std::span(&head, 1));
  return digest(all.first(all.size() - sizeof head.checksum));
}

Head head_of(const StoredRound& round, RunId run, ByteView names) {
  Head head;
  if (!round.votes.empty()) head.magic = kMagicWithVotes;
  head.run = run.value;
  head.round = round.round.value;
  head.rate = std::bit_cast<std::uint32_t>(round.rate);
  head.digest = round.digest;
  head.train_loss = std::bit_cast<std::uint64_t>(round.train_loss);
  head.elapsed_s = std::bit_cast<std::uint64_t>(round.elapsed_s);
  head.voters = round.voters;
  head.abstained = round.abstained;
  head.refused = round.refused;
  head.signs_size = round.signs.size();
  head.ties_size = round.ties.size();
  head.controller_size = round.controller.size();
  head.names_size = names.size();
  head.body_checksum = round_checksum(round, names);
  head.checksum = checksum_of(head);
  return head;
}

StoredRound figures_of(const Head& head) {
  StoredRound round;
  round.round = RoundId{head.round};
  round.rate = std::bit_cast<float>(static_cast<std::uint32_t>(head.rate));
  round.digest = head.digest;
  round.train_loss = std::bit_cast<double>(head.train_loss);
  round.elapsed_s = std::bit_cast<double>(head.elapsed_s);
  round.voters = static_cast<std::uint32_t>(head.voters);
  round.abstained = static_cast<std::uint32_t>(head.abstained);
  round.refused = static_cast<std::uint32_t>(head.refused);
  return round;
}

/// Size of the record in bytes, or nothing if it exceeds `room`. Checks each size before adding it,
/// because the file may be damaged.
std::optional<std::uint64_t> size_of(const Head& head, std::uint64_t room) {
  std::uint64_t sum = sizeof head;
  for (const std::uint64_t part :
       {head.signs_size, head.ties_size, head.controller_size, head.names_size}) {
    if (sum > room || part > room - sum) return std::nullopt;
    sum += part;
  }
  return sum;
}

/// Reads the record at byte `at` and returns the position of the next one; nothing if there is no
/// valid record of `run`.
Result<std::optional<std::uint64_t>> read_record(const PlainFile& file, std::uint64_t at,
                                                 std::uint64_t end, RunId run,
                                                 RoundJournal::Part part, Head& head,
                                                 StoredRound& round) {
  using None = std::optional<std::uint64_t>;
  if (end - at < sizeof head) return None();
  const auto got = file.read_at(at, std::as_writable_bytes(std::span(&head, 1)));
  if (!got) return got.error();
  if (!*got || (head.magic != kMagic && head.magic != kMagicWithVotes) || head.run != run.value ||
      head.checksum != checksum_of(head))
    return None();
  const auto size = size_of(head, end - at);
  if (!size) return None();
  round = figures_of(head);
  if (part == RoundJournal::Part::Figures) return None(at + *size);
  Bytes controller, names;
  std::uint64_t from = at + sizeof head;
  const std::pair<Bytes*, std::uint64_t> parts[] = {{&round.signs, head.signs_size},
                                                    {&round.ties, head.ties_size},
                                                    {&controller, head.controller_size},
                                                    {&names, head.names_size}};
  for (const auto& [bytes, wanted] : parts) {
    bytes->resize(static_cast<std::size_t>(wanted));
    const auto read = file.read_at(from, *bytes);
    if (!read) return read.error();
    if (!*read) return None();
    from += wanted;
  }
  round.controller = std::move(controller);
  if (!unpack_names(names, round.agents) || head.body_checksum != round_checksum(round, names))
    return None();
  return None(from);
}

}  // namespace round_journal

RoundJournal::RoundJournal(const std::string& path, std::optional<std::uint64_t> bytes_max)
    : bytes_max_(bytes_max), votes_(path + "-votes") {
  const auto names = paths(path);
  for (std::size_t i = 0; i < names.size(); ++i) segments_.at(i).path = names.at(i);
}

std::array<std::string, 2> RoundJournal::paths(const std::string& path) {
  return {path + "-rounds-a", path + "-rounds-b"};
}

Status RoundJournal::take_from(const std::string& link) {
  const auto names = paths(link);
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (!exists(names.at(i)) || exists(segments_.at(i).path)) continue;
    // Not renamed, because the link may lead to another disk.
    const auto content = read_file(names.at(i));
    if (!content) return content.error();
    if (auto written = write_file_atomically(segments_.at(i).path, *content); !written)
      return written;
    if (auto gone = remove_file(names.at(i)); !gone) return gone;
  }
  return {};
}

Status RoundJournal::open(RunId run, std::optional<RoundId> in_file, RoundId snapshot) {
  run_ = run;
  if (auto opened = votes_.open(snapshot); !opened) return opened;
  for (Segment& segment : segments_)
    if (exists(segment.path))
      if (auto opened = open(segment, snapshot); !opened) return opened;
  // The last process may have ended between a snapshot and their deletion.
  if (auto gone = has_votes_ ? Status() : remove_votes(); !gone) return gone;
  const auto& [a, b] = segments_;
  current_ = !b.empty() && (a.empty() || b.first > a.first) ? 1 : 0;
  Segment& earlier = segments_[1 - current_];
  const Segment& current = segments_[current_];
  if (earlier.empty() || current.first == earlier.next) return {};
  // The file was being overwritten from its beginning, and the new records did not reach the disk.
  if (in_file && current.first <= in_file->next()) return empty_out(earlier);
  return naming_file(
      earlier.path, make_error(ErrorKind::Corrupt,
                               "saved rounds are missing: " + earlier.path + " ends before round " +
                                   std::to_string(earlier.next.value) + ", but " + current.path +
                                   " begins with round " + std::to_string(current.first.value),
                               "restore a copy, or start over by moving these two files and the "
                               "state file to another folder"));
}

Status RoundJournal::empty_out(Segment& segment) {
  segment.end = segment.size = 0;
  segment.first = segment.next = {};
  if (auto cut = segment.file->resize(0); !cut) return cut;
  return segment.file->synchronise();
}

Status RoundJournal::open(Segment& segment, RoundId snapshot) {
  auto file = PlainFile::open(segment.path);
  if (!file) return file.error();
  const auto size = file->size();
  if (!size) return size.error();
  round_journal::Head head;
  StoredRound round;
  for (;;) {
    const auto next =
        round_journal::read_record(*file, segment.end, *size, run_, Part::All, head, round);
    if (!next) return next.error();
    if (!*next || (!segment.empty() && round.round != segment.next)) break;
    if (head.magic == round_journal::kMagicWithVotes && round.round >= snapshot) {
      if (!votes_.has(round.round, head.checksum)) break;
      has_votes_ = true;
    }
    if (segment.empty()) segment.first = round.round;
    segment.next = round.round.next();
    segment.end = **next;
    round = {};
  }
  // Removes records after a damaged one, because they would otherwise follow the next appended
  // record.
  if (segment.end != *size) {
    if (auto cut = file->resize(segment.end); !cut) return cut;
    if (auto done = file->synchronise(); !done) return done;
  }
  segment.size = segment.end;
  segment.file = std::move(*file);
  return {};
}

std::optional<RoundId> RoundJournal::first() const {
  for (const Segment* segment : {&segments_[1 - current_], &segments_[current_]})
    if (!segment->empty()) return segment->first;
  return std::nullopt;
}

std::optional<RoundId> RoundJournal::last() const {
  for (const Segment* segment : {&segments_[current_], &segments_[1 - current_]})
    if (!segment->empty()) return RoundId{segment->next.value - 1};
  return std::nullopt;
}

Status RoundJournal::visit(RoundId first, Part part, const Visit& visit) const {
  for (const Segment* segment : {&segments_[1 - current_], &segments_[current_]})
    if (!segment->empty() && first < segment->next)
      if (auto visited = this->visit(*segment, first, part, visit); !visited) return visited;
  return {};
}

Status RoundJournal::visit(const Segment& segment, RoundId first, Part part,
                           const Visit& visit) const {
  std::uint64_t at = 0;
  for (RoundId expected = segment.first; expected < segment.next; expected = expected.next()) {
    round_journal::Head head;
    StoredRound round;
    const auto next = round_journal::read_record(
        *segment.file, at, segment.end, run_, expected < first ? Part::Figures : part, head, round);
    if (!next) return next.error();
    if (!*next || round.round != expected)
      return error_in({segment.path}, ErrorKind::Corrupt,
                      "round " + std::to_string(expected.value) + " does not match its checksum",
                      "restore a copy");
    at = **next;
    if (expected < first) continue;
    if (part == Part::All && votes_.has(expected, head.checksum)) {
      auto votes = votes_.read(expected);
      if (!votes) return votes.error();
      round.votes = *std::move(votes);
    }
    if (auto visited = visit(round); !visited) return visited;
  }
  return {};
}

Status RoundJournal::append(const StoredRound& round) {
  Segment& segment = segments_[current_];
  if (!segment.file) {
    auto file = PlainFile::open(segment.path);
    if (!file) return file.error();
    segment.file = std::move(*file);
  }
  const Bytes names = pack_names(round.agents);
  const round_journal::Head head = round_journal::head_of(round, run_, names);
  const std::array<ByteView, 6> parts{std::as_bytes(std::span(&head, 1)),
                                      round.signs,
                                      round.ties,
                                      round.controller.first(),
                                      round.controller.rest(),
                                      names};
  std::uint64_t end = segment.end;
  for (const ByteView part : parts) end += part.size();
  if (bytes_max_ && end > *bytes_max_)
    return system_error(ENOSPC, segment.path, "cannot be written");
  if (!round.votes.empty())
    if (auto written = votes_.append(round.round, head.checksum, round.votes); !written)
      return written;
  if (auto written = segment.file->write_at(segment.end, parts); !written) {
    // Removes old data after the record: otherwise a partially written record could look complete
    // after a power cut.
    segment.size = segment.end;
    if (segment.file->resize(segment.end)) std::ignore = segment.file->synchronise();
    return written;
  }
  has_votes_ = has_votes_ || !round.votes.empty();
  last_size_ = end - segment.end;
  segment.end = end;
  segment.size = std::max(segment.size, end);
  if (segment.empty()) segment.first = round.round;
  segment.next = round.round.next();
  return {};
}

Status RoundJournal::synchronise() {
  for (Segment& segment : segments_)
    if (segment.file)
      if (auto done = segment.file->synchronise(); !done) return done;
  return votes_.synchronise();
}

Status RoundJournal::synchronise_newest() {
  Segment& segment = segments_[current_];
  if (!segment.file) return {};
  if (auto done = votes_.synchronise(); !done) return done;
  if (last_size_ <= round_journal::kSmallRecord && segment.end + last_size_ > segment.size) {
    const Bytes zeros(round_journal::kZerosAhead);
    // A disk without room for them may still have room for rounds, which then make the file grow.
    if (!segment.file->write_at(segment.size, std::array{ByteView(zeros)}))
      std::ignore = segment.file->resize(segment.size);
    segment.size += zeros.size();
  }
  return segment.file->synchronise();
}

void RoundJournal::turn(RoundId oldest) {
  Segment& earlier = segments_[1 - current_];
  if (segments_[current_].empty() || (!earlier.empty() && earlier.next > oldest)) return;
  earlier.end = 0;
  earlier.first = earlier.next = {};
  current_ = 1 - current_;
}

Status RoundJournal::remove_votes() {
  has_votes_ = false;
  return votes_.remove();
}

Status RoundJournal::remove() {
  if (auto gone = remove_votes(); !gone) return gone;
  for (Segment& segment : segments_) {
    segment = Segment{std::move(segment.path), std::nullopt, 0, 0, {}, {}};
    if (auto gone = remove_file(segment.path); !gone) return gone;
  }
  return {};
}

}  // namespace signet
