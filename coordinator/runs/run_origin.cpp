#include "coordinator/runs/run_origin.hpp"

#include "coordinator/control/json_fields.hpp"
#include "core/job/job.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace run_origin_detail {

constexpr const char* kOriginFile = "/origin.json";

template <typename Origin, typename Visit>
void each_origin_field(Origin& origin, Visit&& visit) {
  visit("revocations", origin.revocations);
  visit("run", origin.run);
  visit("samples", origin.samples);
  visit("fresh_samples", origin.fresh_samples);
  visit("carries", origin.carries);
  visit.if_any("marks", origin.marks);
}

}  // namespace run_origin_detail

std::optional<RunOrigin> read_origin(const std::string& folder) {
  const auto text = read_file(folder + run_origin_detail::kOriginFile);
  if (!text) return std::nullopt;
  const Json json = parse_json(to_text(*text));
  RunOrigin origin;
  FieldReader reader{json, ""};
  run_origin_detail::each_origin_field(origin, reader);
  return reader.wrong.empty() ? std::optional(origin) : std::nullopt;
}

Status save_origin(const std::string& folder, const RunOrigin& origin) {
  Json json;
  run_origin_detail::each_origin_field(origin, FieldWriter{json});
  return write_file_atomically(folder + run_origin_detail::kOriginFile,
                               view_bytes(print_json(json)));
}

std::string continued_run(const std::string& folder, const std::string& job_text) {
  const auto origin = read_origin(folder);
  if (!origin || origin->run == 0) return "";
  const auto job = parse_stored_job(job_text, "saved job");
  return job && job->start == kContinuedModel ? std::to_string(origin->run) : "";
}

}  // namespace signet
