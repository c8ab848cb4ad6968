#include "agent/model/saved_jobs.hpp"

#include <string_view>
#include <utility>

#include "core/input/bytes/file_names.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace saved_jobs_detail {

constexpr std::string_view kSuffix = ".job";

std::string path_of(const BoardModels& files, const std::string& job) {
  return files.path_with("." + job + std::string(kSuffix));
}

}  // namespace saved_jobs_detail

void save_job(const BoardModels& files, const Job& job) {
  const std::string path = saved_jobs_detail::path_of(files, job.name);
  const std::string text = canonical_text_for_run(job);
  remove_unfinished_writes(path);
  if (auto written = write_public_file(path, view_bytes(text)); !written)
    log_warning("`signet-agent label` may not know the job '{}': {}", job.name,
                written.error().message);
}

void remove_saved_job(const BoardModels& files, const std::string& job) {
  const std::string path = saved_jobs_detail::path_of(files, job);
  if (!exists(path)) return;
  if (auto removed = remove_file(path); !removed) log_warning("{}", removed.error().message);
}

std::vector<SavedJob> saved_jobs(const BoardModels& files) {
  using namespace saved_jobs_detail;
  const std::string start = files.path_with(".");
  const auto names = names_in(folder_of(start), kSuffix);
  std::vector<SavedJob> jobs;
  if (!names) return jobs;  // The agent has not run yet, or its folder is private.
  for (const std::string& name : *names) {
    const std::string path = folder_part(start) + name;
    if (!path.starts_with(start)) continue;
    const auto text = read_file(path);
    auto job = text ? parse_stored_job(to_text(*text), path) : text.error();
    if (!job) {
      log_warning("a saved job is ignored until its next run: {}", job.error().message);
    } else if (path == path_of(files, job->name)) {
      jobs.push_back({path, job->name, std::move(job->data)});
    }
  }
  return jobs;
}

}  // namespace signet
