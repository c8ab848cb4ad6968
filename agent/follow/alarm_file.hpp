// The prediction service saves its newest alarms in live/NAME.JOB.alarms, where the agent finds
// them. The file has the bytes of a BoardAlarms with one job.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/export/model_labels.hpp"
#include "core/wire/alarm_messages.hpp"

namespace signet {

/// True for an anomaly model, and for a model of faults.
bool raises_alarms(const ModelLabels& model);

/// `model_path` is as for live_error_path().
std::string alarm_file_path(const std::string& model_path, const std::string& job);
/// The empty file that a running service holds a ProcessLock on.
std::string alarm_lock_path(const std::string& alarm_file);

/// A missing file has no alarms. Fails like read_file(), and with Malformed.
Result<AlarmsOfJob> read_alarm_file(const std::string& path, const std::string& job);
/// Fails like write_file_atomically().
Status write_alarm_file(const std::string& path, const AlarmsOfJob& alarms);

}  // namespace signet
