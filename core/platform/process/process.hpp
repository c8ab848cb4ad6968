#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Physical memory of this process in bytes.
struct ResidentMemory {
  std::uint64_t now = 0;
  std::uint64_t peak = 0;  ///< maximum since the start of the process
};

/// Fails if the system does not tell it.
Result<ResidentMemory> resident_memory();

/// Raises the limit of open files to the hard limit, and returns it. Shells and service managers
/// often set 1024. Each agent needs two descriptors of its coordinator.
std::uint64_t raise_descriptor_limit();

/// Keeps freed memory for later allocations. For programs that repeatedly allocate the same large
/// blocks, this avoids zeroing each page again. Must be called first.
void keep_freed_memory();
/// Copies of a large model are not kept, because they would add up in the heaps of several threads.
/// Beside a small model, blocks of that size are batches, which reuse what was freed.
void expect_model_of(std::size_t parameters);
/// Returns freed memory to the system, now and from now on. Called before the last large task of a
/// process, or before and after releasing memory that is not needed again.
void return_freed_memory();
/// Until keep_freed_memory(), new blocks of a MiB or more go back to the system when they are
/// freed.
void return_large_blocks();

/// Runs a program of the path and returns its exit code. Fails with Missing or Denied if it cannot
/// be run (or exits with code 127), or Unavailable if a signal ended it.
Result<int> run_program(const std::vector<std::string>& command);

/// Runs a program of the path and returns its standard output, if it exits with code 0 within
/// `timeout`. It is killed if it takes longer or writes more than `bytes_max` bytes. Its standard
/// error is ignored. Fails with Missing or Denied if it cannot be run, else Unavailable.
Result<std::string> output_of_program(const std::vector<std::string>& command, Duration timeout,
                                      std::size_t bytes_max = 65536);

/// Overwrites `secret` in the process's own `arguments`, so that `ps` does not show it.
void hide_arguments(std::span<char* const> arguments, std::string_view secret);

/// A sentence for each protection of the coordinator that this system lacks.
std::vector<std::string> missing_guards();

int process_id();
bool is_root();
/// True if this machine has a user with this name.
bool user_exists(const std::string& name);

/// VmRSS and VmHWM from the text of /proc/PID/status (proc(5), in KiB). Fails with Malformed,
/// naming the missing or invalid line.
Result<ResidentMemory> parse_resident_memory(std::string_view status);

}  // namespace signet
