#include "agent/follow/alarm_file.hpp"

#include <filesystem>
#include <utility>

#include "agent/follow/live_error.hpp"
#include "core/base/error.hpp"
#include "core/model/spec.hpp"
#include "core/platform/files/files.hpp"
#include "core/wire/codec.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

bool raises_alarms(const ModelLabels& model) {
  const std::string loss = model.text("loss");
  return loss == loss_kind_name(LossKind::Reconstruction) ||
         (loss == loss_kind_name(LossKind::SoftmaxCrossEntropy) &&
          !model.text("normal_class").empty());
}

std::string alarm_file_path(const std::string& model_path, const std::string& job) {
  return std::filesystem::path(live_error_path(model_path, job)).replace_extension(".alarms");
}

std::string alarm_lock_path(const std::string& alarm_file) {
  return std::filesystem::path(alarm_file).replace_extension(".lock");
}

Result<AlarmsOfJob> read_alarm_file(const std::string& path, const std::string& job) {
  const auto bytes = read_file_start(path, kHeaderMax);
  if (!bytes && bytes.error().kind == ErrorKind::Missing) return AlarmsOfJob{job};
  if (!bytes) return bytes.error();
  auto saved = decode_saved<BoardAlarms>(*bytes);
  if (!saved || saved->jobs.size() != 1 || saved->jobs.front().job != job)
    return error_in({path}, ErrorKind::Malformed, "is damaged",
                    "the prediction service replaces it");
  return std::move(saved->jobs.front());
}

Status write_alarm_file(const std::string& path, const AlarmsOfJob& alarms) {
  return write_file_atomically(path, encode_model_message(BoardAlarms{0, {alarms}}), 0600);
}

}  // namespace signet
