// Checks that several versions share. Names of files are relative to tests/golden.
#pragma once

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "core/job/job.hpp"
#include "core/model/file/trained_model.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::golden {

inline std::multiset<std::string> lines_of(const std::string& text) {
  std::multiset<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.insert(line);
  return lines;
}

inline Metadata metadata_of(ByteView file) {
  auto metadata = metadata_from_safetensors(file);
  if (!metadata) FAIL(metadata.error().message);
  return *std::move(metadata);
}

inline std::vector<std::string> folders_in(const std::string& name, std::size_t count) {
  std::vector<std::string> folders;
  for (const auto& entry : std::filesystem::directory_iterator(golden_file(name)))
    folders.push_back(name + "/" + entry.path().filename().string());
  REQUIRE(folders.size() == count);
  return folders;
}

inline std::string without_retired_lines(std::string saved) {
  for (const std::string_view line : {"training.noise = 0\n", "training.error_feedback = 0\n"})
    if (const std::size_t at = saved.find(line); at != std::string::npos)
      saved.erase(at, line.size());
  return saved;
}

/// Agents refuse a job with a key that they do not know, so the text must not get more keys either.
inline void check_saved_job(const std::string& name) {
  INFO(name);
  const std::string saved = to_text(golden_bytes(name));
  const auto job = parse_stored_job(saved, "saved-job.toml");
  if (!job) FAIL(job.error().message);
  CHECK(lines_of(canonical_text(*job)) == lines_of(without_retired_lines(saved)));
  CHECK_FALSE(job->has_retired_rule);
}

/// `added` has the prefixes of the keys that programs write besides those of the model's card.
inline void check_rewritten_model(const std::string& name, const std::vector<std::string>& added) {
  INFO(name);
  const Bytes file = golden_bytes(name);
  const auto model = read_model_file(file);
  if (!model) FAIL(model.error().message);
  const Metadata written =
      metadata_of(to_model_file(model->card, model->network.blocks(), model->parameters));
  std::map<std::string, std::string> now(written.begin(), written.end());
  for (const auto& entry : metadata_of(file)) {
    INFO(entry.first);
    const auto begins = [&](const std::string& prefix) { return entry.first.starts_with(prefix); };
    if (std::ranges::none_of(added, begins)) CHECK(now[entry.first] == entry.second);
  }
}

}  // namespace signet::test::golden
