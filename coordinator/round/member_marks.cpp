#include "coordinator/round/member_marks.hpp"

#include <cstring>
#include <map>

namespace signet {
namespace {

struct SavedMarks {
  std::uint32_t agent = 0, flags = 0, text_size = 0;

  static constexpr std::uint32_t kOutvoted = 1, kOfJob = 2, kReleased = 4, kFar = 8;
};

}  // namespace

Bytes pack_marks(const Roster& roster) {
  Bytes bytes;
  for (const auto& [name, member] : roster.members()) {
    const Member::Marks& marks = member.marks;
    if (!member.known() || marks == Member::Marks()) continue;
    SavedMarks saved{.agent = member.id.value,
                     .text_size = static_cast<std::uint32_t>(marks.outlying.size())};
    if (marks.outvoted) saved.flags |= SavedMarks::kOutvoted;
    if (marks.of_job) saved.flags |= SavedMarks::kOfJob;
    if (marks.released) saved.flags |= SavedMarks::kReleased;
    if (marks.is_far) saved.flags |= SavedMarks::kFar;
    for (const ByteView part :
         {ByteView(std::as_bytes(std::span(&saved, 1))), view_bytes(marks.outlying)})
      bytes.insert(bytes.end(), part.begin(), part.end());
  }
  return bytes;
}

Status restore_marks(ByteView saved, Roster& roster) {
  const Error corrupt{ErrorKind::Corrupt,
                      "the marks of the boards in the state file cannot be read; restore a copy or "
                      "start over with --fresh"};
  std::map<std::uint32_t, Member::Marks> by_agent;
  while (!saved.empty()) {
    SavedMarks one;
    if (saved.size() < sizeof one) return corrupt;
    std::memcpy(&one, saved.data(), sizeof one);
    saved = saved.subspan(sizeof one);
    if (saved.size() < one.text_size) return corrupt;
    by_agent[one.agent] = {.outlying = to_text(saved.first(one.text_size)),
                           .outvoted = (one.flags & SavedMarks::kOutvoted) != 0,
                           .of_job = (one.flags & SavedMarks::kOfJob) != 0,
                           .released = (one.flags & SavedMarks::kReleased) != 0,
                           .is_far = (one.flags & SavedMarks::kFar) != 0};
    saved = saved.subspan(one.text_size);
  }
  for (const auto& [name, member] : roster.members())
    roster.find_name(name)->marks = by_agent[member.id.value];
  return {};
}

}  // namespace signet
