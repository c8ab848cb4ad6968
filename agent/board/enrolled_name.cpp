#include "agent/board/enrolled_name.hpp"

#include <filesystem>
#include <sstream>

#include "core/base/name.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace {

/// "" if the file has no name.
std::string name_file_text(const std::string& path) {
  constexpr std::size_t bytes_max = 256;
  const auto bytes = read_file_start(path, bytes_max);
  std::string text = bytes ? to_text(*bytes) : "";
  return is_name(text.substr(0, text.find('\n'))) ? text : "";
}

std::string line_of(const std::string& text, int index) {
  std::istringstream lines(text);
  std::string line;
  for (int i = 0; i <= index; ++i)
    if (!std::getline(lines, line)) return "";
  return line;
}

std::string key_in(const std::string& text) {
  return line_of(text, 1);
}

}  // namespace

EnrolledName::EnrolledName(const std::string& key_file, const std::string& state_folder) {
  std::filesystem::path path = key_file;
  path.extension() == ".key" ? path.replace_extension(".name") : path += ".name";
  of_join_ = path.string();
  of_agent_ = state_folder.empty() ? of_join_ : state_folder + "/" + path.filename().string();
}

std::string EnrolledName::newest_text() const {
  std::string joined = name_file_text(of_join_), changed = name_file_text(of_agent_);
  return joined.empty() || key_in(changed) == key_in(joined) ? changed : joined;
}

std::optional<std::string> EnrolledName::read() const {
  const std::string text = newest_text();
  if (text.empty()) return std::nullopt;
  return text.substr(0, text.find('\n'));
}

std::string EnrolledName::first() const {
  const std::string text = newest_text();
  return line_of(text, is_name(line_of(text, 2)) ? 2 : 0);
}

Status EnrolledName::save(const std::string& name, const std::string& public_key) const {
  std::string text = name + "\n" + public_key + "\n";
  if (of_agent_ == of_join_ && key_in(newest_text()) == public_key && first() != name)
    text += first() + "\n";
  if (text == newest_text() || text == name_file_text(of_agent_)) return {};
  return write_public_file(of_agent_, view_bytes(text));
}

}  // namespace signet
