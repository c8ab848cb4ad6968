#include "core/platform/threads/team.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/platform/clock.hpp"

namespace signet {

namespace {

// Shorter tasks stay on one thread, as waking another and waiting for it takes about 50 us on a
// small board.
constexpr Duration kWorthWaking = std::chrono::microseconds(100);
// Limit of the time that a thread polls before it sleeps.
constexpr Duration kPollMax = std::chrono::milliseconds(1);

}  // namespace

Team::Team(std::size_t threads) : threads_(threads) {
  SIGNET_CHECK(threads > 0, "the caller is one of the threads");
}

Team::~Team() {
  {
    const std::lock_guard lock(mutex_);
    ending_ = true;
  }
  begun_.notify_all();
  for (std::thread& helper : helpers_) helper.join();
}

template <typename Ready>
void Team::wait(std::condition_variable& signal, std::unique_lock<std::mutex>& lock, Ready ready) {
  const Instant end = steady_now() + round_.poll;
  while (!ready() && steady_now() < end) {
    const unsigned seen = changes_;
    lock.unlock();
    while (changes_ == seen && steady_now() < end) std::this_thread::yield();
    while (!lock.try_lock()) std::this_thread::yield();
  }
  signal.wait(lock, ready);
}

void Team::run(std::size_t count, const Step& compute, const Step& merge) {
  if (count == 0) return;
  const bool alone = threads_ == 1 || count == 1 || task_time_ < kWorthWaking;
  const Instant begun = steady_now();
  std::unique_lock lock(mutex_);
  if (alone) {
    lock.unlock();
    for (std::size_t task = 0; task < count; ++task) {
      compute(task, 0);
      merge(task, 0);
    }
    task_time_ = (steady_now() - begun) / static_cast<Duration::rep>(count);
    return;
  }
  while (helpers_.size() + 1 < std::min(threads_, count))
    helpers_.emplace_back([this, thread = helpers_.size() + 1] { help(thread); });
  round_ = {count, 0, 0, &compute, &merge, std::min(kPollMax, task_time_ / 4)};
  ++changes_;
  begun_.notify_all();
  const std::size_t own = work(0, lock);
  task_time_ = (steady_now() - begun) / static_cast<Duration::rep>(own);
  wait(merged_, lock, [this] { return round_.merged == round_.count; });
}

void Team::help(std::size_t thread) {
  std::unique_lock lock(mutex_);
  while (true) {
    wait(begun_, lock, [this, thread] {
      return ending_ || (round_.taken < round_.count && thread < round_.count);
    });
    if (ending_) return;
    work(thread, lock);
  }
}

std::size_t Team::work(std::size_t thread, std::unique_lock<std::mutex>& lock) {
  std::size_t done = 0;
  for (; round_.taken < round_.count; ++done) {
    const std::size_t task = round_.taken++;
    lock.unlock();
    (*round_.compute)(task, thread);
    lock.lock();
    wait(merged_, lock, [this, task] { return round_.merged == task; });
    lock.unlock();
    (*round_.merge)(task, thread);
    lock.lock();
    ++round_.merged;
    ++changes_;
    merged_.notify_all();
  }
  return done;
}

}  // namespace signet
