#include "core/platform/process/out_of_memory.hpp"

#include <cstdio>
#include <cstdlib>
#include <exception>
#include <new>

namespace signet {
namespace {

struct MemoryExit {
  int code = 0;
  std::string message;  ///< prepared, because no memory may be left for it
};

MemoryExit& memory_exit() {
  static MemoryExit exit;
  return exit;
}

[[noreturn]] void end_without_memory() {
  try {
    if (const auto thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::bad_alloc&) {
    std::fputs(memory_exit().message.c_str(), stderr);
    std::_Exit(memory_exit().code);
  } catch (const std::exception& other) {
    std::fprintf(stderr, "error: %s\n", other.what());
  } catch (...) {
    std::fputs("error: an unknown exception\n", stderr);
  }
  std::abort();
}

}  // namespace

void exit_when_out_of_memory(int code, const std::string& advice) {
  memory_exit() = {code, "error: not enough memory; " + advice + "\n"};
  std::set_terminate(end_without_memory);
}

}  // namespace signet
