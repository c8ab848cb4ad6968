// The rows of a file are in numbered records. Each tells whether it is the last, and has the
// format's remarks and then some rows. From a missing record on, the rows come from the format.
#include "agent/data/cache/cached_rows.hpp"

#include <utility>

#include "core/base/compact_bytes.hpp"
#include "core/base/random.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/input/row_codec.hpp"

namespace signet {
namespace {

class CachedRows final : public RowSink {
 public:
  CachedRows(RecordLog& log, std::uint64_t key, CachedClips* clips, Reading& reading, RowSink& sink)
      : log_(log), key_(key), clips_(clips), reading_(reading), sink_(sink) {}

  Status read(const ReadingCache::Parse& parse) {
    Status done;
    if (clips_ != nullptr)
      done = begin({reading_.source.path, sound_shape(reading_.spec.media.sound)});
    if (done) done = parse(*this);
    if (!is_recording_) return is_recalled_ ? Status() : done;
    take_remarks();
    if (done) put_record(true);
    return done;
  }

  Status begin(const RowLayout& layout) override {
    if (is_recording_) return {};  // A sound has begun before its file was opened.
    Status begun = sink_.begin(layout);
    if (!begun || reading_.found.header_files.contains(layout.file)) return begun;
    add_to_key(layout);
    if (auto recalled = recall(); !recalled) return recalled;
    if (is_recalled_) return Error{ErrorKind::Unavailable, "the cache has all rows"};
    is_recording_ = true;
    swap_remarks();
    return {};
  }

  Status add(InputRow& row) override {
    if (!is_recording_) return sink_.add(row);
    take_remarks();
    const bool is_new = number_ >= recalled_ || (clips_ != nullptr && row.problem);
    record(row);
    Status added = is_new ? sink_.add(row) : Status();
    swap_remarks();
    return added;
  }

 private:
  void add_to_key(const RowLayout& layout) {
    key_ = mix(key_, layout.has_times ? 1 : 0);
    for (const std::string& column : layout.columns) key_ = mix(key_, hash_text(column));
    for (const auto& [column, unit] : reading_.found.units) {
      key_ = mix(mix(key_, hash_text(column)), hash_text(unit));
    }
  }

  Status recall() {
    for (; !is_recalled_; ++recalled_) {
      const auto found = log_.find(mix(key_, recalled_));
      if (!found) break;
      if (auto passed = pass_on(*found); !passed) return passed;
    }
    return {};
  }

  Status pass_on(const RecordLog::Record& found) {
    CompactReader fields(found.bytes);
    const bool is_last = fields.number() != 0;
    std::string_view text;
    for (std::size_t left = fields.count(); left > 0; --left) {
      fields(text);
      reading_.remark(std::string(text));
    }
    fields(text);
    Status passed = decode_rows(view_bytes(text), [&](InputRow& row) {
      note_clip(row, found.end);
      return sink_.add(row);
    });
    is_recalled_ = passed && is_last;
    return passed;
  }

  /// The format writes to a list of its own, so that it repeats what an earlier file has remarked.
  void swap_remarks() { reading_.found.notes.remarks.swap(other_remarks_); }

  void take_remarks() {
    swap_remarks();
    for (; remarks_taken_ < other_remarks_.size(); ++remarks_taken_) {
      if (!rows_.bytes().empty()) put_record(false);
      reading_.remark(remarks_.emplace_back(other_remarks_[remarks_taken_]));
    }
  }

  void record(const InputRow& row) {
    constexpr std::size_t kRecordBytes = std::size_t{1} << 16;
    // The next attempt to read such a sound may succeed.
    has_failed_ = has_failed_ || (clips_ != nullptr && row.problem);
    rows_.add(row);
    if (clips_ == nullptr && rows_.bytes().size() < kRecordBytes) return;
    if (const auto end = put_record(false)) note_clip(row, *end);
  }

  std::optional<std::uint64_t> put_record(bool is_last) {
    std::string bytes;
    CompactWriter write(bytes);
    write(is_last), write(remarks_.size());
    for (const std::string& remark : std::exchange(remarks_, {})) write(remark);
    write(to_text(std::exchange(rows_, {}).bytes()));
    const std::uint64_t number = number_++;
    if (number < recalled_ || has_failed_) return std::nullopt;
    return log_.put(mix(key_, number), view_bytes(bytes));
  }

  void note_clip(const InputRow& row, std::uint64_t end) {
    if (clips_ != nullptr) clips_->note(std::get<std::span<const float>>(row.features), end);
  }

  RecordLog& log_;
  std::uint64_t key_;
  CachedClips* clips_;
  Reading& reading_;
  RowSink& sink_;
  std::uint64_t recalled_ = 0;  // records
  // The next record:
  std::uint64_t number_ = 0;
  std::vector<std::string> remarks_;
  RowEncoder rows_;

  std::vector<std::string> other_remarks_;
  std::size_t remarks_taken_ = 0;
  bool is_recalled_ = false, is_recording_ = false, has_failed_ = false;
};

}  // namespace

Status read_cached_rows(RecordLog& log, std::uint64_t key, CachedClips* clips, Reading& reading,
                        RowSink& sink, const ReadingCache::Parse& parse) {
  return CachedRows(log, key, clips, reading, sink).read(parse);
}

}  // namespace signet
