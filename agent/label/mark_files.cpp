#include "agent/label/mark_files.hpp"

#include <algorithm>
#include <utility>

#include "agent/label/board_logs.hpp"
#include "agent/label/table_edit.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {
namespace mark_files_detail {

std::string marks_path(const AgentConfig& config, const std::string& state_folder) {
  return models_of_board(config, state_folder).path_with(".marks");
}

Status write_if_changed(const std::string& path, ByteView content) {
  if (const auto old = read_file(path); old && std::ranges::equal(*old, content)) return {};
  remove_unfinished_writes(path);
  return write_public_file(path, content);
}

}  // namespace mark_files_detail

std::string name_of_log(const AgentConfig& config, const std::string& path) {
  if (path == config.data_path) return "";
  for (const auto& [job, own] : config.job_paths)
    if (own == path) return job;
  return "";
}

std::map<std::string, std::string> mark_tables(const AgentConfig& config,
                                               const std::string& state_folder) {
  const BoardModels files = models_of_board(config, state_folder);
  std::map<std::string, std::string> tables;
  if (!config.data_path.empty()) tables[config.data_path] = files.path_with(".periods");
  for (const auto& [job, path] : config.job_paths)
    tables.try_emplace(path, files.path_with("." + job + ".periods"));
  return tables;
}

std::string log_of(const AgentConfig& config, const Mark& mark) {
  return mark.log.empty() || config.job_paths.contains(mark.log) ? config.data_path_of(mark.log)
                                                                 : "";
}

NewLine line_of(const Mark& mark) {
  return {log_time_text(mark.from), mark.to ? log_time_text(*mark.to) : "", mark.label,
          mark.group_column, mark.group};
}

std::vector<Mark> read_marks(const AgentConfig& config, const std::string& state_folder) {
  const std::string path = mark_files_detail::marks_path(config, state_folder);
  const auto bytes = read_file(path);
  auto saved = bytes ? decode_saved<ModelOffers>(*bytes) : bytes.error();
  if (saved) return std::move(saved->marks);
  if (saved.error().kind != ErrorKind::Missing)
    log_warning("{} cannot be read, so the coordinator will send its marks again: {}", path,
                saved.error().message);
  return {};
}

/// The tables come first: after a crash in between, the coordinator sends the new marks again.
Status save_marks(const std::vector<Mark>& marks, const AgentConfig& config,
                  const std::string& state_folder) {
  using namespace mark_files_detail;
  for (const auto& [path, table] : mark_tables(config, state_folder)) {
    std::vector<NewLine> lines;
    for (const Mark& mark : marks)
      if (mark.is_in_force() && log_of(config, mark) == path) lines.push_back(line_of(mark));
    Status written =
        lines.empty() ? remove_file(table) : write_if_changed(table, view_bytes(table_text(lines)));
    if (!written) return written;
  }
  return write_if_changed(marks_path(config, state_folder),
                          encode_model_message(ModelOffers{.name = "", .marks = marks}));
}

}  // namespace signet
