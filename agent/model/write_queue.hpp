#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "agent/model/board_models.hpp"
#include "agent/model/model_choice.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Models that wait to be written, in order. The worker writes them; the loop takes over if the
/// process must end during a long gradient. Thread-safe.
class WriteQueue {
 public:
  /// Whether the model of a run may replace the model in use.
  enum class Claim {
    None,     ///< no, it needs an offer
    Renewal,  ///< the run has no planned end: yes, after a comparison
  };

  struct Order {
    BoardModels files;
    Job job;
    ModelCard card;
    std::vector<float> parameters;           ///< of the replica
    std::shared_ptr<const Trainer> trainer;  ///< may be null
    ModelFiles::About about = {};
    Claim claim = Claim::None;
    bool is_last = false;       ///< of the run, or of the process
    bool needs_scores = false;  ///< of a trainer, which the worker gets before it writes the model
  };

  explicit WriteQueue(LoadSamples load) : load_(std::move(load)) {}

  void add(Order order);
  /// Writes the oldest model, if there is one, with the trainer's data figures and local layers.
  /// No other thread may use the trainer meanwhile.
  void write_next();
  /// True if all models are written; waits at most `limit` for that.
  bool wait_until_empty(Duration limit);
  /// Interrupts an adaptation, waits for the file that is being written, and writes all others
  /// without their trainers.
  void write_rest();
  /// Allows adaptations again after write_rest().
  void reopen() { ending_ = false; }
  /// No model is written while the result exists.
  std::unique_lock<std::mutex> hold() { return std::unique_lock(writing_); }

 private:
  void write_oldest(bool with_trainer);

  LoadSamples load_;
  std::atomic<bool> ending_ = false;  // since write_rest()
  std::mutex writing_;                // held during a write, which add() must not wait for
  std::mutex mutex_;                  // for the members below
  std::condition_variable written_;
  std::deque<Order> orders_;
  std::size_t unwritten_ = 0;  // orders_, and the one that is being written
};

}  // namespace signet
