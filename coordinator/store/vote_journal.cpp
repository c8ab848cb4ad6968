#include "coordinator/store/vote_journal.hpp"

#include <array>
#include <span>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace vote_journal {

constexpr std::uint64_t kMagic = 0x317365746f766773;  // "sgvotes1"
constexpr unsigned kOnlyOwner = 0600;

/// All members have 64 bits, so that there is no padding.
struct Head {
  std::uint64_t magic = kMagic, round = 0, key = 0;
  std::uint64_t size = 0, votes_checksum = 0;
  std::uint64_t checksum = 0;  ///< of all preceding members
};

std::uint64_t checksum_of(const Head& head) {
  const ByteView all = std::as_bytes(std::span(&head, 1));
  return digest(all.first(all.size() - sizeof head.checksum));
}

/// Returns false if there is no valid record between the bytes `at` and `end`.
Result<bool> read_record(const PlainFile& file, std::uint64_t at, std::uint64_t end, Head& head,
                         Bytes& votes) {
  if (end - at < sizeof head) return false;
  if (auto got = file.read_at(at, std::as_writable_bytes(std::span(&head, 1))); !got || !*got)
    return got;
  if (head.magic != kMagic || head.checksum != checksum_of(head) ||
      head.size > end - at - sizeof head)
    return false;
  votes.resize(static_cast<std::size_t>(head.size));
  if (auto got = file.read_at(at + sizeof head, votes); !got || !*got) return got;
  return digest(ByteView(votes)) == head.votes_checksum;
}

}  // namespace vote_journal

Status VoteJournal::open(RoundId first) {
  if (!exists(path_)) return {};
  auto file = PlainFile::open(path_);
  if (!file) return file.error();
  const auto size = file->size();
  if (!size) return size.error();
  vote_journal::Head head;
  for (Bytes votes;; end_ += sizeof head + head.size) {
    const auto valid = vote_journal::read_record(*file, end_, *size, head, votes);
    if (!valid) return valid.error();
    if (!*valid) break;
    if (head.round >= first.value) places_[RoundId{head.round}] = {end_, head.key};
  }
  file_ = std::move(*file);
  synchronised_ = false;
  return {};
}

bool VoteJournal::has(RoundId round, std::uint64_t key) const {
  const auto found = places_.find(round);
  return found != places_.end() && found->second.key == key;
}

Result<Bytes> VoteJournal::read(RoundId round) const {
  SIGNET_CHECK(file_ && places_.contains(round), "the round has votes");
  vote_journal::Head head;
  Bytes votes;
  const auto valid = vote_journal::read_record(*file_, places_.at(round).at, end_, head, votes);
  if (!valid) return valid.error();
  if (*valid) return votes;
  return error_in(
      {path_}, ErrorKind::Corrupt,
      "the votes of round " + std::to_string(round.value) + " do not match their checksum",
      "restore a copy");
}

Status VoteJournal::append(RoundId round, std::uint64_t key, ByteView votes) {
  if (!file_) {
    if (auto made = write_file_atomically(path_, {}, vote_journal::kOnlyOwner); !made) return made;
    auto file = PlainFile::open(path_);
    if (!file) return file.error();
    file_ = std::move(*file);
  }
  vote_journal::Head head{
      .round = round.value, .key = key, .size = votes.size(), .votes_checksum = digest(votes)};
  head.checksum = vote_journal::checksum_of(head);
  const std::array<ByteView, 2> parts{std::as_bytes(std::span(&head, 1)), votes};
  synchronised_ = false;
  if (auto written = file_->write_at(end_, parts); !written) return written;
  places_[round] = {end_, key};
  end_ += sizeof head + votes.size();
  return {};
}

Status VoteJournal::synchronise() {
  if (!file_ || synchronised_) return {};
  Status done = file_->synchronise();
  synchronised_ = bool{done};
  return done;
}

Status VoteJournal::remove() {
  if (!file_) return {};
  if (auto gone = remove_file(path_); !gone) return gone;
  file_.reset();
  end_ = 0;
  places_.clear();
  return {};
}

}  // namespace signet
