#pragma once

#include "cli/simulate/simulate_data.hpp"

namespace signet {

/// In a job with periods, a starting model of faults stands for each board's model in use, and its
/// training data for the first rows. Leaves out the rows that a board would (quiet_blocks.hpp), and
/// logs their share. Fails like check_rows_left(), and if the model cannot read a log.
Status leave_out_rows_near_alarms(const SimulateCommand& command, const Job& job,
                                  SimulationData& data);

}  // namespace signet
