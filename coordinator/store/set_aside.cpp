#include "coordinator/store/set_aside.hpp"

#include <array>

#include "coordinator/store/store.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {
namespace set_aside_detail {

// Suffixes of the files of a state: SQLite's and those of RoundJournal.
constexpr std::array kParts{"", "-wal", "-shm", "-rounds-a", "-rounds-b", "-votes"};

/// Checks that this is an unused state file; closing it merges its log. Returns false if its run
/// never began.
Result<bool> is_worth_keeping(const std::string& path) {
  auto store = Store::open(path, Durability::Snapshot);
  if (!store && store.error().kind != ErrorKind::Corrupt) return store.error();
  if (!store) return true;
  const auto header = (*store)->header();
  const auto rounds = (*store)->last_round();
  return !header || !rounds || rounds->has_value() ||
         (header->has_value() && !(*header)->normalisation.empty());
}

}  // namespace set_aside_detail

Result<std::string> set_aside(const std::string& path) {
  if (!exists(path)) return std::string();
  const auto worth = set_aside_detail::is_worth_keeping(path);
  const std::string state = link_target(path);
  if (!worth) return worth.error();
  std::string kept;
  if (*worth) {
    auto name = free_dated_name(state);
    if (!name) return name;
    kept = std::move(*name);
  }
  for (const char* part : set_aside_detail::kParts) {
    if (!exists(state + part)) continue;
    const Status gone = *worth ? rename_file(state + part, kept + part) : remove_file(state + part);
    if (!gone) return gone.error();
  }
  return kept;
}

Status copy_state(const std::string& from, const std::string& to) {
  const std::string path = link_target(from);
  for (const char* part : set_aside_detail::kParts) {
    const auto content = read_file(path + part);
    if (!content && *part != '\0' && content.error().kind == ErrorKind::Missing) continue;
    if (!content) return content.error();
    if (auto written = write_file_atomically(to + part, *content); !written) return written;
  }
  return {};
}

}  // namespace signet
