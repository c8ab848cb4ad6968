#include "agent/offers/mark_taker.hpp"

#include <utility>

#include "agent/data/fault_keeper.hpp"
#include "agent/label/board_logs.hpp"
#include "agent/label/mark_checks.hpp"
#include "agent/label/mark_files.hpp"
#include "agent/model/saved_jobs.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

MarkTaker::MarkTaker(const AgentConfig& config, Waker& waker)
    : config_(config), waker_(waker), client_(read_marks(config, service_state_folder())) {}

bool MarkTaker::turn() {
  const MarkReport before = client_.report();
  if (worker_) worker_->complete();
  if (auto check = client_.take_check()) {
    if (!worker_) worker_ = std::make_unique<Worker>(waker_);
    worker_->post([this, check = *std::move(check)]() -> Worker::Completion {
      std::vector<Mark> marks = check.marks;
      const auto newest_row =
          settle_and_save_marks(marks, check.received, config_, service_state_folder(), check.job);
      for (const SavedJob& job : saved_jobs(models_of_board(config_, service_state_folder())))
        drop_unmarked_rows(job.data, config_.data_path_of(job.name),
                           config_.own_files(plain_files()));
      return [this, marks = std::move(marks), newest_row] { client_.checked(marks, newest_row); };
    });
  }
  return client_.report() != before;
}

}  // namespace signet
