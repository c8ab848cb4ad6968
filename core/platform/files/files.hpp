#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Reads a whole file. Fails with Missing, Denied or Unavailable (an error of the device), naming
/// the path.
Result<Bytes> read_file(const std::string& path);

/// Reads at most the first `bytes_max` bytes. Fails like read_file().
Result<Bytes> read_file_start(const std::string& path, std::size_t bytes_max);
/// Reads at most `bytes_max` bytes from byte `offset` on. Fails like read_file().
Result<Bytes> read_file_part(const std::string& path, std::uint64_t offset, std::size_t bytes_max);

/// Replaces a file atomically: after a crash or power cut at any time, it has either the old or the
/// new content. A new file in the same folder is written, synchronised and renamed, then the folder
/// is synchronised. `permissions` as for open(2), restricted by the umask. A symbolic link at
/// `path` stays, and the file that it leads to is written.
///
/// Fails with Missing (folder), Denied, Full or Unavailable, without a change of the old file.
/// Exception: if only synchronising the folder fails, the new file exists, but may not survive a
/// power cut; the message says so.
Status write_file_atomically(const std::string& path, ByteView content,
                             unsigned permissions = 0644);
/// Like write_file_atomically(), readable for all users regardless of the umask.
Status write_public_file(const std::string& path, ByteView content);
/// Like write_file_atomically(), or with `is_public` like write_public_file(), for a content that
/// lies in several places of the memory.
Status write_file_parts(const std::string& path, std::span<const ByteView> parts, bool is_public);
/// Deletes the new files that a crash has left while `path` was being replaced. No other process or
/// thread may be writing it.
void remove_unfinished_writes(const std::string& path);

/// Writes `text` completely to the standard output. Fails like writing a file.
Status write_to_stdout(const std::string& text);

/// Creates a file that only its owner can read. After a crash or power cut it is complete or does
/// not exist. `owner`: a user to own the file, which requires root; "" for the current user. Fails
/// with Denied if the name exists or the system refuses; Missing (folder or user), Full or
/// Unavailable.
Status create_private_file(const std::string& path, ByteView content,
                           const std::string& owner = {});

/// Renames a file within its file system, replacing an existing one. Fails with Missing, Denied or
/// Unavailable, naming both paths.
Status rename_file(const std::string& from, const std::string& to);

/// Also true if a closed folder hides `path`, so that opening it reports the real reason.
bool exists(const std::string& path);

/// The file that a symbolic link at `path` leads to, whether it exists or not; `path` if it is no
/// link. Files that belong together are put beside this one.
std::string link_target(const std::string& path);

/// Sorted names of the entries of `folder` that end with `suffix`. Fails with Missing or Denied.
Result<std::vector<std::string>> names_in(const std::string& folder, std::string_view suffix);

/// Sorted names of all files and folders in `folder`; those of folders end with "/". Fails with
/// Missing or Denied.
Result<std::vector<std::string>> list_folder(const std::string& folder);

/// The file that `path` means: `path` if it exists, else the only entry of its folder with the same
/// name in other upper and lower case, such as TRAIN.CSV for train.csv, else `path`.
std::string path_in_any_case(const std::string& path);
/// read_file() of path_in_any_case(), for data that come from Windows or a camera.
Result<Bytes> read_data_file(const std::string& path);

/// Checks that this process may create or write `path` and create files beside it, without writing.
/// Fails with Missing (no such folder) or Denied, naming the path and a remedy.
Status check_writable(const std::string& path);

/// The folder of a path: "a/b" for "a/b/c", "." for "c", "/" for "/c".
std::string folder_of(const std::string& path);

/// The name of this machine, or "localhost" if it has none.
std::string host_name();

}  // namespace signet
