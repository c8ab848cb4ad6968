#pragma once

// Calls that differ between systems. linux/ and macos/ each define them.

#include <array>
#include <cstdint>
#include <ctime>

#include <sys/stat.h>

namespace signet {

// The following descriptors are closed by exec(). A failure returns -1 or false, and sets errno.

/// A stream socket that does not block.
int open_stream_socket(int family);
/// The next connection of `listener`, as a socket that does not block.
int accept_stream_socket(int listener);
/// The reading end, then the writing end. Both block.
bool open_pipe(std::array<int, 2>& ends);

/// Waits until a file or folder would survive a power cut.
bool sync_to_disk(int fd);
/// The same for a file's contents and size, but possibly not its times.
bool sync_data_to_disk(int fd);
/// Tells the system that a file will be read once, from its start to its end.
void advise_sequential(int fd);
std::timespec modification_time(const struct stat& about);

/// The variables of this process, as for execve(2).
char** process_environment();
/// The highest limit of open files that this process can set.
std::uint64_t open_files_max();

}  // namespace signet
