#include "agent/follow/log_reader.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "agent/board/access_advice.hpp"
#include "agent/follow/needed_part.hpp"
#include "core/base/error.hpp"
#include "core/input/reading.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr std::size_t kReadBytes = std::size_t{1} << 16, kLastBytes = 256;
/// Length of the old lines, if earlier files have to provide them.
constexpr std::uint64_t kWindowContextBytes = 8 << 20;
/// These lines of a file are never passed over, because they show its columns and their forms.
constexpr std::uint64_t kFirstLines = 256;

// Programs that rewrite a file write whole blocks; a logger begins with a few lines.
constexpr std::uint64_t kBlockBytes = 4096;
constexpr Duration kQuietAfterLines = std::chrono::milliseconds(50),
                   kQuietAfterBlocks = std::chrono::seconds(1),
                   kRewritingMax = std::chrono::seconds(10);

}  // namespace

LogReader::LogReader(FollowedPath followed) : followed_(std::move(followed)) {
  if (files_.scan({}).empty()) return;
  const LogFile& newest = files_.newest();
  if (auto held = HeldFile::open(newest.path)) {
    open(newest, std::move(*held));
  } else {
    warn_once(held.error().message);
  }
}

std::optional<LogPiece> LogReader::next(Instant now) {
  due_ = kNever;
  if (is_between_reads() && !read_earlier() && !read_current(now) && !find_next_file(now))
    return std::nullopt;
  auto piece = take_piece();
  if (!piece) due_ = now;
  return piece;
}

void LogReader::rewind(const DataSpec& spec) {
  followed_.spec = spec;
  begins_table_ = true;
  if (current_ && !rewriting_) begin_table(std::max(old_bytes_, current_->seen));
}

void LogReader::warn_once(const std::string& text) {
  if (std::exchange(warned_, text) != text) followed_.warn(text);
}

void LogReader::begin_file(const std::string& path) {
  file_ = path;
  splitter_ = LineSplitter(log_encoding(followed_.spec, followed_.files));
  line_ = 0;
}

void LogReader::begin_table(std::uint64_t old_bytes) {
  const std::uint64_t context =
      std::max(followed_.spec.series.windows() ? kWindowContextBytes : kRowContextBytes,
               rows_recalled(followed_.spec) * kLongLineBytes);
  const std::uint64_t bytes =
      followed_.watched ? std::numeric_limits<std::uint64_t>::max() : context;
  const bool is_series = !followed_.spec.series.whole_recordings;
  NeededPart part{files_.earlier_than(*current_, is_series ? bytes : 0)};
  if (followed_.watched && is_series)
    part = part_to_watch(followed_, std::move(part.earlier), current_->path);
  earlier_.assign(part.earlier.begin(), part.earlier.end());
  passed_bytes_ = part.passed_bytes;
  earlier_bytes_.reset();
  old_bytes_ = old_bytes;
  current_->seen = 0;
  last_bytes_.clear();
  begins_table_ = true;
  skips_ = false;
}

KnownPart LogReader::known_part(const std::string& path) {
  const KnownPart part = followed_.known_part(path);
  if (part.is_reversed)
    warn_once(path +
              ": has its newest row first, so it cannot be followed; make the logger append new "
              "rows at the end");
  return part;
}

/// True if a file ends like the current one before its truncation, or like a part of it. Such a
/// copy may lack a header.
bool LogReader::has_known_end(const HeldFile& held, std::uint64_t size) const {
  if (size < kLastBytes) return false;
  const std::string end = held.read(size - kLastBytes, kLastBytes);
  return end == truncated_end_ || end == last_bytes_ ||
         (held_ && end == held_->read(size - kLastBytes, kLastBytes));
}

bool LogReader::consider(const LogFile& file, HeldFile held) {
  // The successor of a deleted file is judged when it is complete; see settle().
  const auto before = held_ ? held_->state() : std::nullopt;
  const bool replaces = current_ && current_->path == file.path && (!before || before->deleted);
  const bool may_repeat = current_ && !replaces && (file.seen == 0 || file.is_copy);
  const KnownPart known = !may_repeat                            ? KnownPart()
                          : has_known_end(held, file.state.size) ? KnownPart{1, false}
                                                                 : known_part(file.path);
  if (known.lines > 0 && !known.has_more && current_->path != file.path) {
    files_.mark_copy(file.state.id);
    return false;
  }
  open(file, std::move(held));
  if (known.lines == 0) return true;
  begin_table(known.has_more ? file.seen : file.state.size);
  old_lines_ = known.lines;
  return true;
}

void LogReader::open(const LogFile& file, HeldFile held) {
  const bool continues = current_ && file.seen == 0 && is_same_log(current_->path, file.path) &&
                         !followed_.spec.series.whole_recordings;
  const auto before = held_ ? held_->state() : std::nullopt;
  const bool replaces = current_ && current_->path == file.path && (!before || before->deleted);
  if (!current_ || current_->path != file.path) log_info("following {}", file.path);
  current_ = file;
  held_ = std::move(held);
  old_bytes_ = old_lines_ = 0;
  warned_.clear();
  rewriting_ = replaces ? std::optional(Rewriting()) : std::nullopt;
  if (replaces) return;
  last_bytes_.clear();
  if (!continues) begin_table(file.seen);
}

void LogReader::add_bytes(std::string_view bytes, bool is_old) {
  const std::size_t dropped = splitter_.dropped();
  auto lines = splitter_.add(bytes);
  if (!lines) warn_once(with_place({file_, 1}, lines.error()).message);
  lines_ = lines ? *std::move(lines) : "";
  taken_ = 0;
  is_current_ = !earlier_bytes_;
  are_old_ = is_old;
  if (splitter_.dropped() > dropped && !is_old)
    followed_.warn(file_ + ": ignoring a line of more than 1 MB; check the program that writes it");
}

bool LogReader::read_earlier() {
  while (!earlier_bytes_ && !earlier_.empty()) {
    // It may have been deleted since it was listed; then the first windows come later.
    if (auto bytes = ByteStream::open(earlier_.front(), followed_.files))
      earlier_bytes_ = std::move(*bytes);
    begin_file(earlier_.front());
    earlier_.pop_front();
  }
  if (!earlier_bytes_) return false;
  const auto bytes = earlier_bytes_->next();
  if (bytes && !bytes->empty()) {
    add_bytes(to_text(*bytes), true);
  } else {
    earlier_bytes_.reset();
  }
  return true;
}

bool LogReader::read_current(Instant now) {
  const auto state = held_ ? held_->state() : std::nullopt;
  if (!state) return false;
  current_->state = *state;
  std::uint64_t& at = current_->seen;
  // One read for both, so that the file cannot be rewritten between them.
  const bool is_old = at < old_bytes_;
  const auto count = static_cast<std::size_t>(
      std::min<std::uint64_t>(kReadBytes, is_old ? old_bytes_ - at : kReadBytes));
  std::string bytes =
      rewriting_ ? "" : held_->read(at - last_bytes_.size(), last_bytes_.size() + count);
  if (!rewriting_ && (!bytes.starts_with(last_bytes_) || state->size < old_bytes_)) {
    log_info("{} was truncated or rewritten", current_->path);
    rewriting_ = Rewriting();
  }
  if (rewriting_) return settle(now, *state);
  const std::size_t known = last_bytes_.size();
  if (bytes.size() == known) return false;
  if (at == 0) begin_file(current_->path);
  at += bytes.size() - known;
  add_bytes(std::string_view(bytes).substr(known), is_old);
  last_bytes_ = bytes.substr(bytes.size() - std::min(bytes.size(), kLastBytes));
  return true;
}

/// Waits until a rewritten file is complete, and continues after the lines that it repeats.
bool LogReader::settle(Instant now, const FileState& state) {
  if (state.size == 0) return false;
  Rewriting& file = *rewriting_;
  file.begun = std::min(file.begun, now);
  if (std::exchange(file.size, state.size) != state.size) file.grown = now;
  due_ = std::min(file.begun + kRewritingMax,
                  file.grown + (state.size < kBlockBytes ? kQuietAfterLines : kQuietAfterBlocks));
  if (now < due_) return false;
  rewriting_.reset();
  old_lines_ = 0;
  if (const auto end = end_of_known_part()) {
    begin_table(*end);
  } else if (const KnownPart known = known_part(current_->path); known.lines > 0) {
    begin_table(0);
    old_lines_ = known.lines;
  } else {
    current_->seen = old_bytes_ = 0;
    truncated_end_ = std::exchange(last_bytes_, {});
  }
  return true;
}

/// The place after the bytes that were read last, if the file still has them.
std::optional<std::uint64_t> LogReader::end_of_known_part() const {
  // New readings are inserted before the rows with later known inputs.
  if (last_bytes_.empty() || !followed_.spec.series.known_columns.empty()) return std::nullopt;
  for (std::uint64_t at = 0; at < current_->state.size; at += kReadBytes) {
    const std::size_t found = held_->read(at, kReadBytes + kLastBytes).find(last_bytes_);
    if (found != std::string::npos) return at + found + last_bytes_.size();
  }
  return std::nullopt;
}

bool LogReader::find_next_file(Instant now) {
  if (now < next_scan_) {
    due_ = std::min(due_, next_scan_);
    return false;
  }
  const Instant begun = steady_now();
  const std::vector<LogFile>& files = files_.scan(current_);
  // Large folders take at most a twentieth of the time.
  next_scan_ = now + std::min<Duration>(20 * (steady_now() - begun), std::chrono::seconds(1));
  for (const LogFile& file : files) {
    if (current_ && file.state.id == current_->state.id) {
      current_->path = file.path;
    } else if (file.state.size > file.seen) {
      auto held = HeldFile::open(file.path);
      if (!held) {
        warn_once(held.error().message);
        continue;
      }
      // The logger may have added its last lines to the old file in the meantime.
      if (!read_current(now) && !consider(LogFile(file), std::move(*held))) continue;
      next_scan_ = now;
      return true;
    }
  }
  if (!files.empty()) return false;
  if (const Status open = files_.check_access(); !open)
    warn_once(with_remedy(open.error(), access_advice(followed_.path)).message);
  else if (!current_ || current_->state.deleted)
    warn_once("there is no table at " + followed_.path + "; waiting for one");
  return false;
}

void LogReader::note_first_line(std::string_view line) {
  if (is_heading(line) && std::exchange(header_, line) != line) begins_table_ = true;
}

/// A heading always begins a piece, so that a table can begin with it after an error.
std::optional<LogPiece> LogReader::take_piece() {
  const auto is_old = [&] { return are_old_ || (is_current_ && line_ < old_lines_); };
  LogPiece piece{.text = {}, .file = file_, .is_old = is_old()};
  while (!is_between_reads()) {
    const auto line =
        std::string_view(lines_).substr(taken_, lines_.find('\n', taken_) + 1 - taken_);
    const bool heading = is_heading(line);
    const bool is_passed = is_current_ && current_->seen <= passed_bytes_ && is_old() &&
                           line_ >= kFirstLines && !heading;
    if ((heading || is_passed || is_old() != piece.is_old) && piece.lines > 0) break;
    piece.is_old = is_old();
    taken_ += line.size();
    if (++line_ == 1) note_first_line(line);
    if (is_passed || (skips_ && !heading && line_ > 1)) continue;
    if (piece.lines++ == 0) {
      piece.first_line = line_;
      piece.begins_table = begins_table_ || skips_;
      begins_table_ = skips_ = false;
    }
    piece.text += line;
  }
  return piece.lines > 0 ? std::optional(std::move(piece)) : std::nullopt;
}

}  // namespace signet
