#include "agent/follow/live_error.hpp"

#include <filesystem>
#include <string_view>
#include <system_error>

#include "core/base/json.hpp"
#include "core/base/name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

std::string live_path_beside(const std::string& model_path, const std::string& job,
                             const char* suffix) {
  const std::filesystem::path model = link_target(model_path);
  // The name of the job may come from a model file.
  const std::string mark = "." + (is_name(job) ? job : "model");
  std::string name =
      (model.extension() == ".safetensors" ? model.stem() : model.filename()).string();
  if (!name.ends_with(mark)) name += mark;
  return (model.parent_path() / "live" / (name + suffix)).string();
}

std::string live_error_path(const std::string& model_path, const std::string& job) {
  const std::filesystem::path beside = live_path_beside(model_path, job, ".error");
  const std::filesystem::path state = service_state_folder();
  return state.filename() == "live" ? state / beside.filename() : beside;
}

std::string saved_live_error_path(const std::string& model_path, const std::string& job) {
  const std::filesystem::path beside = live_path_beside(model_path, job, ".error");
  std::filesystem::path state = service_state_folder();
  if (state.empty()) return beside;
  if (state.filename() != "live") state /= "live";
  state /= beside.filename();
  std::error_code missing;  // A missing file has the earliest time.
  const bool is_newer = std::filesystem::last_write_time(state, missing) >
                        std::filesystem::last_write_time(beside, missing);
  return is_newer ? state : beside;
}

std::string live_error_line(const LiveError& error) {
  const Json json{{"error", error.error},
                  {"trivial_error", error.trivial_error},
                  {"count", error.count},
                  {"until_s", error.until_s},
                  {"later_rows", error.later_rows}};
  return print_json(json) + "\n";
}

std::optional<LiveError> read_live_error(const std::string& model_path, const std::string& job) {
  constexpr std::size_t kLineBytesMax = 1024;
  const auto start = read_file_start(saved_live_error_path(model_path, job), kLineBytesMax);
  if (!start) return std::nullopt;
  const std::string text(to_text(*start));
  auto json = parse_json(text.substr(0, text.find('\n')));
  const auto is_error = [&](const char* key) { return json[key].is_number() && json[key] >= 0; };
  if (!json.is_object() || !is_error("error") || !is_error("trivial_error") ||
      !json["count"].is_number_unsigned() || !json["until_s"].is_number_integer())
    return std::nullopt;
  return LiveError{
      json["error"].get<double>(), json["trivial_error"].get<double>(),
      json["count"].get<std::uint64_t>(), json["until_s"].get<std::int64_t>(),
      json["later_rows"].is_number_unsigned() ? json["later_rows"].get<std::uint64_t>() : 0};
}

}  // namespace signet
