#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/predict/alarms/first_rows.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// What a board keeps of its whole log when it leaves out the later rows near alarms.
struct WholeLog {
  /// The span that the next model inherits. Without a judge, it is that of the present rows.
  FirstRows first_rows = {};
  FirstRows oldest_block = {};
  std::int64_t newest_ms = 0;  ///< the end of the last week
  /// All samples of that week, also those that are left out, for the report of another model.
  std::shared_ptr<const Dataset> last_week = {};
  std::string judge_digest = {};           ///< "" if the log has no judge
  std::optional<AlarmReport> report = {};  ///< of the judge; none if it cannot read the log
};

/// The episodes that an anomaly model has found in a log; see normal_rows.hpp.
struct LeftOut {
  std::uint32_t percent = 0;  ///< of the samples, rounded up
  bool lasts = false;         ///< a long episode reaches the end of the log
};

/// The samples that a board has loaded for a job.
struct BoardSamples {
  std::shared_ptr<const Dataset> data;
  std::optional<WholeLog> whole_log = {};  ///< none unless the board has looked for alarms in them
  /// The judge_key() of the anomaly model whose episodes are left out; "" without one.
  std::string episodes_of = {};
  LeftOut left_out = {};
  /// With episodes: reads the log again, and leaves nothing out.
  std::function<Result<BoardSamples>()> read_all = {};
};

inline BoardSamples board_samples(Dataset data, std::optional<WholeLog> whole_log = {}) {
  return {std::make_shared<const Dataset>(std::move(data)), std::move(whole_log)};
}

}  // namespace signet
