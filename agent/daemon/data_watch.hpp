#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "agent/trainer/trainer.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// Checks for new data during a run, and passes them to the trainer between two gradients.
///
/// A check takes a few system calls. If reading the data takes long, checks become rarer, so that
/// reading uses at most a twentieth of the time.
class DataWatch {
 public:
  /// Returns the data if they have changed since the last call, else null. Called on the worker's
  /// thread.
  using Renew = std::function<Result<std::shared_ptr<const Dataset>>()>;
  /// Reports the summary of changed data to the coordinator, at most once a minute.
  using Tell = std::function<void(const DataSummary&)>;

  /// Follows each Renew with the number of samples that the run uses; 0 if it refused the new data.
  using Confirm = std::function<void(std::size_t samples)>;

  void renew_by(Renew renew, Confirm confirm) {
    renew_ = std::move(renew);
    confirm_ = std::move(confirm);
  }
  Instant due() const { return renew_ && !looking_ ? due_ : kNever; }
  /// `trainer` may be null. `tell` must stay valid until the worker's completions have run.
  void look(Instant now, const std::shared_ptr<Trainer>& trainer, Worker& worker, const Tell& tell);

 private:
  struct Found {
    bool changed = false;
    DataSummary summary;
    std::string remark;  ///< reason if some or all of them are not used
    Duration took{};
  };
  static Found find(const Renew& renew, const Confirm& confirm, Trainer& trainer);
  void take(const Found& found, const Tell& tell);

  Renew renew_;
  Confirm confirm_;
  bool looking_ = false, unreported_ = false;
  Instant due_, next_report_;
  DataSummary summary_;
  std::string remark_;  // last logged remark
};

}  // namespace signet
