#pragma once

#include <string>

namespace signet::test {

/// The services do not run as root, so the programs under test do not either. If the tests run as
/// root, they keep its privileges, but the files that they create belong to the user "nobody", and
/// so do the processes that they start.
///
/// Programs stay root under an emulator, whose files may be private, and in a container that has no
/// other user.
bool programs_run_as_root();

/// Called between fork and exec. Returns false if the user could not be changed.
bool become_ordinary_user();

/// A path under which the programs can read or run the file at `path`: that of a temporary copy if
/// they cannot enter its folder.
std::string accessible(const std::string& path);

}  // namespace signet::test
