#include "agent/daemon/data_watch.hpp"

#include <algorithm>
#include <utility>

#include "core/data/dataset.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr Duration kDataLookEvery = std::chrono::seconds(1);
constexpr Duration kDataReportEvery = std::chrono::minutes(1);
constexpr int kTimesAsLong = 20;

}  // namespace

DataWatch::Found DataWatch::find(const Renew& renew, const Confirm& confirm, Trainer& trainer) {
  const Instant begun = steady_now();
  Found found;
  auto data = trainer.renews() ? renew() : Result<std::shared_ptr<const Dataset>>(nullptr);
  if (data && *data != nullptr) {
    const auto used = trainer.renew(std::move(*data));
    found.changed = static_cast<bool>(used);
    found.remark = used ? *used : used.error().message;
    if (found.changed) found.summary = trainer.summary();
  } else if (!data) {
    found.remark = data.error().message;
  }
  if (trainer.renews() && trainer.data() != nullptr)
    confirm(found.remark.empty() ? trainer.data()->size() : 0);
  found.took = steady_now() - begun;
  return found;
}

void DataWatch::look(Instant now, const std::shared_ptr<Trainer>& trainer, Worker& worker,
                     const Tell& tell) {
  if (now < due() || trainer == nullptr) return;
  looking_ = true;
  worker.post([this, trainer, renew = renew_, confirm = confirm_, tell]() -> Worker::Completion {
    return [this, tell, found = find(renew, confirm, *trainer)] { take(found, tell); };
  });
}

void DataWatch::take(const Found& found, const Tell& tell) {
  const Instant now = steady_now();
  looking_ = false;
  due_ = now + std::max<Duration>(kDataLookEvery, kTimesAsLong * found.took);
  if (!found.remark.empty() && found.remark != remark_) {
    if (found.changed)
      log_warning("new data: {}", found.remark);
    else
      log_warning(
          "training continues with the previous data, because the new data are not usable: {}",
          found.remark);
  }
  if (found.changed || !found.remark.empty()) remark_ = found.remark;
  if (found.changed) {
    summary_ = found.summary;
    unreported_ = true;
  }
  if (!unreported_ || now < next_report_) return;
  unreported_ = false;
  next_report_ = now + kDataReportEvery;
  tell(summary_);
}

}  // namespace signet
