#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "agent/follow/log_files.hpp"
#include "core/base/time.hpp"
#include "core/input/bytes/byte_stream.hpp"
#include "core/input/table/line_splitter.hpp"

namespace signet {

/// Consecutive lines of one file.
struct LogPiece {
  std::string text, file;
  std::uint64_t first_line = 1, lines = 0;
  bool is_old = false;        ///< the lines only give the header and the context of later ones
  bool begins_table = false;  ///< they do not continue the earlier pieces
};

/// Reads a growing log as one text, through rotation, truncation, replacement and deletion, and
/// from one daily file to the next. It never waits.
///
/// A table begins with all old lines of its file, so that the columns and windows of new rows are
/// those that reading the whole file gives. A watcher's table lacks the rows that are too old to
/// matter, but has the headings among them.
class LogReader {
 public:
  explicit LogReader(FollowedPath followed);

  /// None if there are no lines now. Then call it again after a change of the files, and at due().
  std::optional<LogPiece> next(Instant now);
  Instant due() const { return due_; }
  /// True if all lines that were read from the files have been returned.
  bool is_between_reads() const { return taken_ == lines_.size(); }

  /// Begins the table again, with all lines so far as old ones. Needs is_between_reads().
  void rewind(const DataSpec& spec);
  /// Drops all lines up to the next header or file, with which a table begins.
  void skip_table() { skips_ = true; }

 private:
  /// Each returns true if it has made progress.
  bool read_earlier();
  bool read_current(Instant now);
  bool find_next_file(Instant now);
  bool settle(Instant now, const FileState& state);

  /// Follows another file, unless it is a copy. Returns true if it does.
  bool consider(const LogFile& file, HeldFile held);
  bool has_known_end(const HeldFile& held, std::uint64_t size) const;
  KnownPart known_part(const std::string& path);
  void open(const LogFile& file, HeldFile held);
  void begin_table(std::uint64_t old_bytes);
  void begin_file(const std::string& path);
  void add_bytes(std::string_view bytes, bool is_old);
  std::optional<std::uint64_t> end_of_known_part() const;
  std::optional<LogPiece> take_piece();
  void note_first_line(std::string_view line);
  void warn_once(const std::string& text);

  FollowedPath followed_;
  LogFiles files_{followed_};
  Instant due_ = kNever, next_scan_ = Instant::min();
  std::string warned_;

  std::deque<std::string> earlier_;  // files to read before the current one
  std::optional<ByteStream> earlier_bytes_;

  std::optional<LogFile> current_;  // `seen` is the place to read next
  std::optional<HeldFile> held_;
  std::uint64_t old_bytes_ = 0, old_lines_ = 0;  // either of them marks the old part
  std::uint64_t passed_bytes_ = 0;               // see NeededPart
  std::string last_bytes_;                       // those before the place to read next
  std::string truncated_end_;                    // the same before the file was last truncated

  /// A file whose content has changed, and that may repeat lines.
  struct Rewriting {
    std::uint64_t size = 0;
    Instant begun = kNever, grown = kNever;
  };
  std::optional<Rewriting> rewriting_;

  LineSplitter splitter_;
  std::string file_, lines_, header_;  // header_: the last heading at the start of a file
  std::size_t taken_ = 0;              // bytes of lines_
  std::uint64_t line_ = 0;             // last one taken from file_
  bool is_current_ = false, are_old_ = false, begins_table_ = false, skips_ = false;
};

}  // namespace signet
