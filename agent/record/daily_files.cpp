#include "agent/record/daily_files.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include "agent/record/record_line.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {
namespace {

/// Removes what a power cut has left of a last line. Returns the new size.
Result<std::uint64_t> cut_to_whole_lines(PlainFile& file) {
  const auto size = file.size();
  if (!size) return size.error();
  std::uint64_t end = *size;
  std::array<std::byte, 256> block{};
  while (end > 0) {
    const auto tail = std::span(block).first(
        static_cast<std::size_t>(std::min<std::uint64_t>(end, block.size())));
    if (auto read = file.read_at(end - tail.size(), tail); !read) return read.error();
    const auto line_end = std::find(tail.rbegin(), tail.rend(), std::byte{'\n'});
    end -= static_cast<std::uint64_t>(line_end - tail.rbegin());
    if (line_end != tail.rend()) break;
  }
  if (end < *size)
    if (auto cut = file.resize(end); !cut) return cut.error();
  return end;
}

std::size_t memory_of_last(const std::string& topic, const std::string& payload) {
  return sizeof(MqttMessage) + topic.size() + payload.size();
}

}  // namespace

Status DailyFiles::add(WallClock clock, const MqttMessage& message) {
  Status written = append(clock, message);
  has_failed_ = !written;
  remember(message);
  return written;
}

// The file is opened each time, so that deleting it frees its space.
Status DailyFiles::append(WallClock clock, const MqttMessage& message) const {
  auto file = PlainFile::open(folder_ + "/" + local_date(clock) + ".jsonl");
  if (!file) return file.error();
  const auto end = cut_to_whole_lines(*file);
  if (!end) return end.error();
  std::string lines;
  if (*end == 0 || has_failed_)
    for (const auto& [topic, payload] : last_)
      if (topic != message.topic) lines += record_line(clock, {topic, payload, true});
  lines += record_line(clock, message);
  Status written = file->write_at(*end, std::array{view_bytes(lines)});
  // If this fails as well, the next call removes the incomplete line.
  if (!written) static_cast<void>(bool{file->resize(*end)});
  return written;
}

void DailyFiles::remember(const MqttMessage& message) {
  if (const auto before = last_.extract(message.topic))
    last_bytes_ -= memory_of_last(before.key(), before.mapped());
  const std::size_t bytes = memory_of_last(message.topic, message.payload);
  if (last_bytes_ + bytes > kLastBytesMax) return;
  last_.emplace(message.topic, message.payload);
  last_bytes_ += bytes;
}

}  // namespace signet
