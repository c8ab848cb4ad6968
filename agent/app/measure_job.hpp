#pragma once

#include "agent/config/config.hpp"
#include "agent/data/board_data.hpp"
#include "core/job/job.hpp"

namespace signet {

/// The sizes of the board's data for a job that leaves them open. A job with periods may end right
/// after that, so this also saves it for `signet-agent label`, and logs why a marked fault has no
/// rows. Fails like BoardData::measure().
Result<DataSizes> measure_job(const AgentConfig& config, BoardData& data, const Job& job);

}  // namespace signet
