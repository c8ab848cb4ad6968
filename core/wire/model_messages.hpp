// The messages of schemas/models.fbs. They do not belong to a run, so both programs handle them
// beside their state machines for rounds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/board_budget.hpp"
#include "core/base/bytes.hpp"
#include "core/base/drift.hpp"
#include "core/base/ids.hpp"
#include "core/base/model_score.hpp"
#include "core/base/result.hpp"
#include "core/wire/alarm_messages.hpp"

namespace signet {

/// Limit of the jobs in one message. Each job has two offers at most.
inline constexpr std::size_t kOfferedJobsMax = 64;
/// Limit of an offered file in bytes.
inline constexpr std::uint64_t kOfferedBytesMax = std::uint64_t{1} << 30U;

/// What the boards that can compare a new model say of it, for those that cannot. These numbers are
/// part of the protocol and never change.
enum class OfferReview : std::uint8_t {
  None = 0,  ///< there is nothing to wait for; also for the numbers of later releases
  Open = 1,  ///< some connected boards have not decided yet
  Passed = 2,
  Declined = 3,
};

struct ModelOffer {
  std::uint64_t id = 0;  ///< not 0; later offers have larger ones
  std::string job = {};
  RunId run = {};
  std::string run_name = {};                    ///< as in `signet runs`
  std::uint64_t digest = 0;                     ///< of the file
  std::uint64_t bytes = 0, backbone_bytes = 0;  ///< the backbone is the end of the file
  bool forced = false;                          ///< the board does not compare the model
  bool new_normal = false;                      ///< no episode is left out of its baseline
  OfferReview review = OfferReview::None;
  std::optional<double> first_loss = {};  ///< of an untrained model: the scale of the job's losses

  /// When the offer was made, in seconds since 1970. Its id is that time in milliseconds, or a
  /// little more.
  std::int64_t made_s() const { return static_cast<std::int64_t>(id / 1000); }
  bool operator==(const ModelOffer&) const = default;
};

/// AlarmsOfJob::until by the name of the job.
using SavedAlarmNumbers = std::map<std::string, std::uint64_t>;

struct ModelOffers {
  std::string name;     ///< of the agent
  RunId open_run = {};  ///< its model may still be offered
  std::uint64_t report_digest = 0;
  std::vector<ModelOffer> offers = {};         ///< the oldest first
  std::vector<std::string> retired_jobs = {};  ///< at most kOfferedJobsMax
  SavedAlarmNumbers saved_alarms = {};
  std::uint64_t marks_after = 0;  ///< MarkReport::until, as far as the coordinator knows
  std::vector<Mark> marks = {};   ///< the next ones, the oldest first
  std::uint64_t last_mark = 0;    ///< the number of the last one that waits
  std::optional<std::uint64_t> wanted_marks_after = {};  ///< asks for BoardMarks

  bool operator==(const ModelOffers&) const = default;
};

struct ModelRequest {
  std::uint64_t offer = 0, offset = 0;
  std::uint32_t bytes_max = 0;   ///< 0: kChunkBytes
  std::uint64_t job_digest = 0;  ///< at offset 0: of a text that the agent has

  bool operator==(const ModelRequest&) const = default;
};

struct ModelChunk {
  std::uint64_t offer = 0, offset = 0;
  Bytes data = {};            ///< at most kChunkBytes
  std::string job_text = {};  ///< only at offset 0, and only if the request has not named it

  bool operator==(const ModelChunk&) const = default;
};

/// The result of an offer. These numbers are part of the protocol and never change.
enum class OfferOutcome : std::uint8_t {
  None = 0,
  Taken = 1,
  Declined = 2,
  Failed = 3,   ///< the board will try again
  Private = 4,  ///< the board has received the model, and does not say what it did
  Waiting = 5,  ///< it will decide once the offer's review is no longer open
};

/// The days that an AlarmReport covers, and that a new model of faults looks back.
inline constexpr std::uint32_t kAlarmDays = 7;

/// What the model in use finds in the later rows of a board's log, in a job with periods.
struct AlarmReport {
  /// The share of the rows that are not trained, rounded up: unmarked ones near an alarm.
  std::uint32_t left_out_percent = 0;
  /// Of 1,000 rows of the log's last week, those in unanswered alarms of any length, rounded up.
  /// None if that week has fewer than kGroupMin later rows, as with a job's first model.
  std::optional<std::uint32_t> unanswered_in_1000 = {};
  std::optional<Drift> drift = {};

  bool operator==(const AlarmReport&) const = default;
};

/// How the comparison of a model with the one in use went. These numbers are part of the
/// protocol and never change.
enum class OfferCheck : std::uint8_t {
  Usual = 0,        ///< also if there was nothing to compare, and for the numbers of later releases
  NotCompared = 1,  ///< only of an external model
  DataNotFinite = 2,  ///< neither model has a finite loss on the held-out samples
  WorseNight = 3,  ///< its error is far above that of the night on which the model in use was taken
};

/// What the end of a board's log shows about a model without a watcher, as of the last offer.
struct NewestRows {
  static constexpr std::size_t kNamedMax = 3;

  std::vector<std::string> dead_columns = {};  ///< at most kNamedMax; see usual_gaps.hpp
  bool are_mispredicted = false;               ///< the error there is far above the usual one

  bool operator==(const NewestRows&) const = default;
};

/// The model of one job on a board.
struct BoardModel {
  std::string job;
  std::uint64_t offer = 0;  ///< the last one that the board has considered
  OfferOutcome outcome = OfferOutcome::None;
  std::string reason = {};  ///< for people; it never quotes data
  // The model in use:
  RunId run = {};
  std::string run_name = {};
  std::int64_t since = 0;  ///< seconds since 1970
  ModelScore score = {};   ///< on the board's held-out samples
  /// The mean absolute errors of its recent forecasts and of the trivial answer, and their number.
  std::optional<double> live_error = {}, live_trivial_error = {};
  std::uint64_t live_forecasts = 0;
  bool unfit = false;  ///< the offer was declined, because the board's data lack its inputs
  std::uint32_t data_age_days = 0;  ///< since the job's tables on the board last changed
  /// At the last offer of an anomaly model: the share of the rows in episodes, and whether the log
  /// ended in a long one.
  std::uint32_t left_out_percent = 0;
  bool stays_unusual = false;
  /// The model in use, on the held-out samples of a later run; none until it is measured there.
  std::optional<bool> loses_to_trivial = {};
  /// As of the last run or offer. None if the board has a privacy budget, or has found no way to
  /// look.
  std::optional<AlarmReport> alarms = {};
  OfferCheck check = OfferCheck::Usual;  ///< of the last offer
  bool uncompared = false;               ///< no comparison of two models has led to `outcome`
  AlarmWatch watch = AlarmWatch::None;
  /// With a `watch`: jobs that share a log have the same number. 0 if the board has only one log.
  std::uint8_t log = 0;
  NewestRows newest_rows = {};

  bool operator==(const BoardModel&) const = default;
};

/// An agent ends after its run, but first takes that run's model. These numbers are part of the
/// protocol and never change.
enum class AgentStage : std::uint8_t {
  Staying = 0,
  Fetching = 1,  ///< its run is over; it waits for an offer or for its file
  Deciding = 2,  ///< it needs nothing more from the coordinator
  Gone = 3,
};

struct ModelReport {
  AgentStage stage = AgentStage::Staying;
  std::uint64_t digest = 0;  ///< of the fields below, never 0
  std::vector<BoardModel> models = {};
  BoardBudget budget = {};
  MarkReport marks = {};

  bool operator==(const ModelReport&) const = default;
};

using ModelMessage =
    std::variant<ModelOffers, ModelRequest, ModelChunk, ModelReport, BoardAlarms, BoardMarks>;

/// The run that model files and answers state as 16 hexadecimal digits; 0 for other texts.
RunId parse_run_id(std::string_view text);

/// The only frame of the message.
Bytes encode_model_message(const ModelMessage& message);

/// True if the frame has the identifier of these messages.
bool is_model_frame(ByteView frame);

/// Decodes untrusted bytes. Names of jobs are valid, other texts are short lines without control
/// characters, and numbers are finite. Fails with Malformed.
Result<ModelMessage> decode_model_message(ByteView frame);

/// The same for a saved frame, which must be of this kind.
template <typename Kind>
Result<Kind> decode_saved(ByteView frame) {
  auto message = decode_model_message(frame);
  if (!message) return message.error();
  if (auto* wanted = std::get_if<Kind>(&*message)) return std::move(*wanted);
  return Error{ErrorKind::Malformed, "message about models: it is of another kind"};
}

}  // namespace signet
