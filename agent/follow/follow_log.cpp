// Feeds a followed log to the input path as if it were a pipe.
#include <deque>
#include <utility>

#include "agent/follow/log_reader.hpp"
#include "agent/follow/prediction_service.hpp"
#include "core/base/error.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

/// One table of a log: its old and new lines in all files that continue it.
class FollowedTable final : public SampleSink {
 public:
  FollowedTable(PredictionService& service, LogReader& reader, LogPiece first)
      : service_(service), reader_(reader), name_(first.file), next_(std::move(first)) {}

  /// Returns the first piece of the next table, if that has ended this one.
  std::optional<LogPiece> read() {
    const FollowedPath followed = service_.followed();
    is_watched_ = bool{followed.watched};
    DataFiles files = followed.files;
    files.open = [&](const std::string& path) -> Result<OpenedFile> {
      if (path != name_ || lines_ > 0) return followed.files.open(path);
      return OpenedFile{0,
                        [this] {
                          Bytes bytes = next_bytes();
                          has_ended_ = bytes.empty();
                          return Result(std::move(bytes));
                        },
                        [this] { return is_idle(); }};
    };
    const Status done = stream_samples(followed.spec, {{{name_}}}, files, *this);
    if (!done && !has_other_model_ && service_.runs()) {
      service_.warn(located(done.error()).message +
                    "; predictions are paused until a new header line or a new file appears");
      service_.outage_watch().add_failure(located(done.error()).message);
      if (!next_) reader_.skip_table();
    }
    return lines_ > 0 ? std::move(next_) : std::nullopt;
  }

  Status add(const std::string& /*file*/, std::vector<float> features,
             std::span<const SamplePlace> places) override {
    // The end of the service does not complete an interval.
    if (has_other_model_ || (has_ended_ && !service_.runs())) return {};
    has_samples_ = true;
    const std::size_t width = features.size() / places.size();
    for (std::size_t first = 0, end = 0; first < places.size(); first = end) {
      const Section& section = section_of(places[first].line);
      std::vector<SamplePlace> old, own;
      for (; end < places.size() && &section_of(places[end].line) == &section; ++end)
        (was_there(places[end].line) ? old : own).emplace_back(places[end]).line =
            section.line_in_file(places[end].line);
      service_.recall(section.file, std::span(features).subspan(first * width, old.size() * width),
                      old);
      const auto values =
          std::span(features).subspan((end - own.size()) * width, own.size() * width);
      service_.answer(section.file, {values.begin(), values.end()}, std::move(own));
    }
    return {};
  }

  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    const FilePlace& place = problem.place;
    if (place.file == name_ && place.line > 0 && was_there(place.line)) return {};
    service_.warn(located(problem).message);
    service_.outage_watch().add_unusable("the rows cannot be read: " + located(problem).message,
                                         Outage::UnreadableRows);
    return {};
  }
  Status add_unusable(const std::string& /*file*/, const std::string& why) override {
    service_.outage_watch().add_unusable(why);
    return {};
  }
  /// The summary at the end of a table would repeat earlier warnings.
  void warn(const std::string& text) override {
    if (!has_ended_ && !(is_watched_ && was_there(lines_))) service_.warn(text);
  }
  const TrainedInputs* trained() const override { return service_.trained(); }
  bool doubts(std::span<const float> inputs, const SamplePlace& place) override {
    return service_.doubts(inputs, place);
  }
  const KnownTable* known_table() override { return service_.known_table(); }
  /// A watcher checks old rows like new ones, so that no restart or new model hides a dead sensor.
  bool is_old(std::uint64_t line) const override { return !is_watched_ && was_there(line); }
  void remark(const std::string& text) override { log_info("{}", text); }
  FilePlace origin_of(const FilePlace& place) const override {
    if (place.file != name_ || sections_.empty()) return place;
    if (place.line == 0) return {sections_.back().file};
    const Section& section = section_of(place.line);
    return {section.file, section.line_in_file(place.line)};
  }
  bool follows() const override { return true; }

 private:
  /// Consecutive lines of one file.
  struct Section {
    std::string file;
    std::uint64_t first_in_table, first_in_file;

    std::uint64_t line_in_file(std::uint64_t line) const {
      return line < first_in_table ? first_in_file : line - first_in_table + first_in_file;
    }
  };

  /// True for the lines from before the start, or from before the model in use.
  bool was_there(std::uint64_t line) const { return line <= old_lines_; }

  const Section& section_of(std::uint64_t line) const {
    auto section = sections_.rbegin();
    while (section + 1 != sections_.rend() && section->first_in_table > line) ++section;
    return *section;
  }

  Error located(const Error& error) const { return moved_to(origin_of(error.place), error); }

  /// A forecast must not miss known inputs that the log already has.
  bool is_idle() {
    if (service_.spec().series.known_columns.empty()) return true;
    for (bool may_have_more = true; !next_ && may_have_more;) {
      const Instant now = steady_now();
      next_ = reader_.next(now);
      may_have_more = reader_.due() <= now;
    }
    return !next_;
  }

  /// Waits for lines; none at the end of the table.
  Bytes next_bytes() {
    while (!next_) {
      if (!service_.runs()) return {};
      has_other_model_ = reader_.is_between_reads() && service_.renew_model(true);
      if (has_other_model_) {
        reader_.rewind(service_.spec());
        return {};
      }
      next_ = reader_.next(steady_now());
      if (!next_) service_.wait(reader_.due());
    }
    if (next_->begins_table && lines_ > 0) return {};
    const LogPiece piece = *std::exchange(next_, std::nullopt);
    // The lines are UTF-8 already, and the mark keeps them from being converted again.
    const std::string text = (lines_ == 0 ? "\uFEFF" : "") + piece.text;
    count_lines(piece);
    return to_bytes(view_bytes(text));
  }

  void count_lines(const LogPiece& piece) {
    constexpr std::size_t sections_max = 64;
    if (sections_.empty() || sections_.back().file != piece.file ||
        sections_.back().line_in_file(lines_ + 1) != piece.first_line)
      sections_.push_back({piece.file, lines_ + 1, piece.first_line});
    if (sections_.size() > sections_max) sections_.pop_front();
    lines_ += piece.lines;
    if (piece.is_old) {
      old_lines_ = lines_;
    } else if (has_samples_ && service_.spec().table.interval_ms > 0 &&
               !service_.spec().table.resamples()) {
      old_lines_ = 0;  // An interval with old readings is new if a new reading completes it.
    }
  }

  PredictionService& service_;
  LogReader& reader_;
  std::string name_;  // by which the input path knows the table
  std::optional<LogPiece> next_;
  std::deque<Section> sections_;
  std::uint64_t lines_ = 0, old_lines_ = 0;
  bool is_watched_ = false, has_samples_ = false, has_ended_ = false;
  bool has_other_model_ = false;  // which needs other samples
};

}  // namespace

void follow_log(PredictionService& service) {
  const FollowedPath followed = service.followed();
  LogReader reader(followed);
  service.begin(followed.files.list(followed.path) ||
                followed.path.find_first_of("*?[") != std::string::npos);
  std::optional<LogPiece> first;
  while (service.runs()) {
    if (first) {
      first = FollowedTable(service, reader, *std::move(first)).read();
      continue;
    }
    if (reader.is_between_reads() && service.renew_model(true)) reader.rewind(service.spec());
    first = reader.next(steady_now());
    if (!first) service.wait(reader.due());
  }
}

}  // namespace signet
