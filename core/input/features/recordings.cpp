// data.recordings = "whole": the successive rows of a file and group become one window. A shorter
// recording continues with its last row, and a longer one is thinned evenly.

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/features/step.hpp"

namespace signet {

namespace {

class RecordingStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status add(InputRow& row) override {
    if (row.problem || !row.has_features()) return pass_problem(row);
    if (last_ && last_->row().group != row.group)
      if (auto ended = end_recording(); !ended) return ended;
    ++reading().found.notes.lines;
    last_.emplace(row);
    if (is_too_long(seen_ + 1) && !is_too_long(seen_)) warn_of_length(row);
    has_news_ = true;
    if (seen_++ % stride_ == 0) rows_.emplace_back(row);
    if (rows_.size() == kKeptWindowsMax * length_) drop_every_other();
    return {};
  }

  /// Nothing shows that a followed recording is over, so it gets a prediction whenever it has
  /// grown.
  Status idle() override {
    const Status passed = reading().options.is_followed ? pass_on() : Status();
    return passed ? RowFilter::idle() : passed;
  }

  Status end() override {
    const Status ended = end_recording();
    return ended ? RowFilter::end() : ended;
  }

  Status finish() override {
    reading().found.notes.series = "each recording is one sample of " + counted(length_, "row");
    return RowFilter::finish();
  }

 private:
  static constexpr std::size_t kKeptWindowsMax = 8;

  /// Thinning multiplies all frequencies, so the model would answer for another signal.
  bool is_too_long(std::uint64_t rows) {
    const TrainedInputs* trained = reading().options.trained;
    return trained != nullptr &&
           (rows + 1) / 2 > std::max<std::uint64_t>(length_, trained->rows.recording_rows_max);
  }

  /// The model may have learned this length from another board.
  void warn_of_length(const InputRow& row) {
    reading().warn(
        error_in({reading().source.path, row.line}, ErrorKind::Mismatch,
                 "the recording has over " + counted(seen_, "row") + " and is thinned to " +
                     std::to_string(length_) +
                     ", so its answer is wrong unless the training had such recordings",
                 "cut it into recordings, or train sliding windows without data.recordings")
            .message);
  }

  Status pass_problem(InputRow& row) {
    row.features = {};
    row.ends_sample = false;
    return RowFilter::add(row);
  }

  void drop_every_other() {
    for (std::size_t i = 1; 2 * i < rows_.size(); ++i) std::swap(rows_[i], rows_[2 * i]);
    rows_.erase(rows_.begin() + std::ssize(rows_) / 2, rows_.end());
    stride_ *= 2;
  }

  Status end_recording() {
    Status passed = pass_on();
    rows_.clear();
    last_.reset();
    std::uint64_t& longest = reading().found.notes.rows.recording_rows_max;
    longest = std::max(longest, std::exchange(seen_, 0));
    stride_ = 1;
    return passed;
  }

  Status pass_on() {
    if (!last_ || !std::exchange(has_news_, false)) return {};
    const std::uint64_t lines = reading().found.notes.lines;
    for (std::size_t i = 0; i < length_; ++i) {
      const auto from =
          static_cast<std::size_t>(std::uint64_t{i} * std::max(rows_.size(), length_) / length_);
      InputRow row = (from < rows_.size() && i + 1 < length_ ? rows_[from] : *last_).row();
      row.series_rows = i + 1;
      row.ends_sample = i + 1 == length_;
      if (auto added = RowFilter::add(row); !added) return added;
    }
    reading().found.notes.lines = lines;
    return {};
  }

  std::size_t length_ = spec().series.rows;
  std::vector<HeldRow> rows_;  // one in `stride_`
  std::optional<HeldRow> last_;
  std::uint64_t seen_ = 0, stride_ = 1;
  bool has_news_ = false;
};

}  // namespace

std::unique_ptr<RowSink> make_recordings(Reading& reading, RowSink& next) {
  const SeriesSpec& series = reading.spec.series;
  return series.whole_recordings && series.windows()
             ? std::make_unique<RecordingStep>(reading, next)
             : nullptr;
}

}  // namespace signet
