#include "core/platform/files/dated_name.hpp"

#include <algorithm>
#include <array>
#include <cerrno>

#include <sys/stat.h>

#include "core/platform/files/files.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

constexpr std::string_view kDatePattern = "0000-00-00-000000";

/// Inserts `mark` before the last suffix of the file name.
std::string with_mark(const std::string& path, const std::string& mark) {
  const std::size_t name = path.rfind('/') + 1;  // 0 without a folder
  const std::size_t dot = path.rfind('.');
  const std::size_t at = dot == std::string::npos || dot <= name ? path.size() : dot;
  return path.substr(0, at) + "." + mark + path.substr(at);
}

bool is_date(std::string_view text) {
  return text.size() >= kDatePattern.size() &&
         std::equal(kDatePattern.begin(), kDatePattern.end(), text.begin(),
                    [](char p, char c) { return p == '0' ? c >= '0' && c <= '9' : c == p; });
}

std::string date_text(std::time_t time) {
  std::tm parts{};
  ::localtime_r(&time, &parts);
  std::array<char, 32> text{};
  const std::size_t size = std::strftime(text.data(), text.size(), "%Y-%m-%d-%H%M%S", &parts);
  return {text.data(), size};
}

}  // namespace

std::string dated_name(const std::string& path, std::time_t time) {
  return with_mark(path, date_text(time));
}

bool is_dated_name(std::string_view path) {
  for (std::size_t dot = path.find('.', path.rfind('/') + 1); dot != std::string_view::npos;
       dot = path.find('.', dot + 1))
    if (is_date(path.substr(dot + 1))) return true;
  return false;
}

Result<std::string> free_dated_name(const std::string& path) {
  struct stat about = {};
  if (::stat(path.c_str(), &about) != 0) return system_error(errno, path, "cannot be accessed");
  const std::string date = date_text(about.st_mtime);
  std::string name = with_mark(path, date);
  for (int n = 2; exists(name); ++n) name = with_mark(path, date + "-" + std::to_string(n));
  return name;
}

Result<std::string> keep_under_date(const std::string& path) {
  if (!exists(path)) return std::string();
  auto name = free_dated_name(path);
  if (!name) return name;
  if (auto renamed = rename_file(path, *name); !renamed) return renamed.error();
  return name;
}

}  // namespace signet
