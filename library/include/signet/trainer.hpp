// A *trainer* is your own program, which computes the gradients for the agent on the same board.
// In each *round*, the agent sends it the model's parameters through a local socket, and turns its
// gradient into a vote. The trainer keeps the data, and never talks to the coordinator.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <span>
#include <string>
#include <vector>

#include <signet/error.hpp>

namespace signet {
inline namespace v1 {

/// The gradient that the agent asks for.
struct TrainerRound {
  std::uint64_t number = 0;
  std::uint64_t seed = 0;         ///< differs for each board and round; draw the batch with it
  std::size_t batch = 0;          ///< samples for this gradient, as the job wants them
  std::size_t micro_batches = 1;  ///< parts of the batch; their differences give the step size
  std::size_t local_steps = 1;    ///< 1, because the agent takes any local steps itself
  double local_rate = 0;          ///< of these steps
};

/// The gradient of a part of the batch, or the change by local steps (before minus after).
struct GradientPart {
  std::vector<float> gradient;
  double loss = 0;  ///< mean over the samples; NaN leaves the round out
  std::uint64_t samples = 0;
};

/// The result on held-out samples.
struct HeldOutResult {
  double loss = 0;  ///< mean over the samples
  std::uint64_t samples = 0;
  std::uint64_t correct = 0;  ///< 0 if the model has no accuracy
};

struct TrainerSettings {
  std::size_t parameters = 0;  ///< of the model
  std::uint64_t samples = 0;   ///< of this board
  /// Returns one part for the whole batch, or several; none leaves the round out. To measure the
  /// smoothness, some rounds after the first call it more than once, with the same seed.
  std::function<std::vector<GradientPart>(std::span<const float> parameters,
                                          const TrainerRound& round)>
      gradient;

  /// Judges the model on `held_out` samples that no gradient uses. Both or neither.
  std::function<HeldOutResult(std::span<const float> parameters)> evaluate = {};
  std::uint64_t held_out = 0;

  std::string job = {};  ///< name of the only job that this trainer is for; empty: any
  /// Path of the agent's socket. Empty: the variable SIGNET_TRAINER, or else
  /// /run/signet-agent/trainer.sock.
  std::string socket = {};
  /// Gets the reason when run() begins to wait for an agent.
  std::function<void(const std::string& why)> on_wait = {};
};

/// Answers an agent's requests with the gradients of a function of your own.
class Trainer {
 public:
  /// Throws SignetError if a setting is missing.
  explicit Trainer(TrainerSettings settings);
  Trainer(const Trainer&) = delete;
  Trainer& operator=(const Trainer&) = delete;

  /// Trains for so many rounds, or until stop(), and returns their number. Waits for the agent if
  /// there is none, also after a restart. Throws SignetError if the agent refuses this trainer or a
  /// gradient has the wrong size, and whatever your functions throw.
  ///
  /// With SIGNET_TRAINER_RESTARTS=1, as in the service signet-trainer, it also returns when the
  /// agent begins another run. The program should then end, or read its data anew and call run()
  /// again.
  std::uint64_t run(std::uint64_t rounds = std::numeric_limits<std::uint64_t>::max());

  /// Ends run() after the current request, within about a second. Any thread or signal handler may
  /// call it. The trainer cannot run again.
  void stop() noexcept { stopped_ = true; }

 private:
  TrainerSettings settings_;
  std::atomic<bool> stopped_ = false;
};

}  // namespace v1
}  // namespace signet
