// Code for ARMv6 has atomic instructions, so its std::future waits on a futex. The libstdc++ of
// armel is built for processors without them, and lacks the three functions that the header then
// calls.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <climits>
#include <ctime>
#include <future>

#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

// NOLINTBEGIN(bugprone-reserved-identifier,readability-*)
#if defined(__arm__)
namespace {

/// False if the time of `clock_flag` has come. Callers check the word again after any other return.
bool wait_on_futex(unsigned* word, unsigned value, int clock_flag, bool has_end,
                   std::chrono::seconds seconds, std::chrono::nanoseconds rest) {
  if (has_end && seconds.count() < 0) return false;
  const timespec end{static_cast<long>(std::min<long long>(seconds.count(), LONG_MAX)),
                     static_cast<long>(rest.count())};
  return ::syscall(SYS_futex, word, FUTEX_WAIT_BITSET_PRIVATE | clock_flag, value,
                   has_end ? &end : nullptr, nullptr, FUTEX_BITSET_MATCH_ANY) == 0 ||
         errno != ETIMEDOUT;
}

}  // namespace

bool std::__atomic_futex_unsigned_base::_M_futex_wait_until(unsigned* word, unsigned value,
                                                            bool has_end, chrono::seconds seconds,
                                                            chrono::nanoseconds rest) {
  return wait_on_futex(word, value, FUTEX_CLOCK_REALTIME, has_end, seconds, rest);
}

bool std::__atomic_futex_unsigned_base::_M_futex_wait_until_steady(unsigned* word, unsigned value,
                                                                   bool has_end,
                                                                   chrono::seconds seconds,
                                                                   chrono::nanoseconds rest) {
  return wait_on_futex(word, value, 0, has_end, seconds, rest);
}

void std::__atomic_futex_unsigned_base::_M_futex_notify_all(unsigned* word) {
  ::syscall(SYS_futex, word, FUTEX_WAKE_PRIVATE, INT_MAX);
}
#endif
// NOLINTEND(bugprone-reserved-identifier,readability-*)
