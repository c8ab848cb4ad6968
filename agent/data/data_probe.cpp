#include "agent/data/data_probe.hpp"

#include <algorithm>
#include <chrono>

#include "agent/data/file_stamps.hpp"
#include "core/base/cause.hpp"
#include "core/input/stream.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

struct FirstSampleSink final : SampleSink {
  bool has_sample = false;

  Status add(const std::string& /*file*/, std::vector<float> /*features*/,
             std::span<const SamplePlace> places) override {
    has_sample = has_sample || !places.empty();
    return has_sample ? Error{ErrorKind::Unavailable, "one sample is enough"} : Status();
  }
  Status add_unreadable(const std::string& /*file*/, const Error& /*problem*/) override {
    return {};
  }
};

Source last_changed(const std::vector<Source>& files) {
  return std::ranges::max(files, {},
                          [](const Source& file) { return stamp_of(file.path).changed; });
}

}  // namespace

InputFit probe_inputs(const AgentConfig& config, const std::string& job, const DataSpec& inputs) {
  const std::string& path = config.data_path_of(job);
  if (path.empty()) return InputFit::NoData;
  const DataFiles files = config.own_files(machine_files());
  auto sources = find_unlabelled(inputs, {path}, files);
  if (sources && sources->files.empty()) return InputFit::NoData;
  if (sources) std::erase_if(sources->files, [](const Source& file) { return file.is_rotated; });
  if (sources) sources->files = {last_changed(sources->files)};
  FirstSampleSink sink;
  const Status read = sources ? stream_samples(inputs, *sources, files, sink) : sources.error();
  if (sink.has_sample) return InputFit::Fits;
  if (read) return InputFit::NoData;
  const Cause cause = read.error().cause;
  if (cause == Cause::ColumnNotInHeader || cause == Cause::WrongInputShape) return InputFit::Lacks;
  if (cause == Cause::InvalidText && read.error().kind == ErrorKind::Mismatch)
    return InputFit::Lacks;
  const bool is_empty = read.error().kind == ErrorKind::Missing || cause == Cause::EmptyTable ||
                        cause == Cause::NoSamples;
  return is_empty ? InputFit::NoData : InputFit::Unknown;
}

std::uint32_t table_age_days(const AgentConfig& config, const std::string& job) {
  const std::string& path = config.data_path_of(job);
  if (path.empty()) return 0;
  const auto sources = find_sources("csv", {path}, Part::Train, list_folder, true);
  if (!sources || sources->files.empty()) return 0;
  // A rotation creates an empty file, even if nothing is logged any more.
  auto changed = std::filesystem::file_time_type::min();
  for (const Source& file : sources->files)
    if (const FileStamp stamp = stamp_of(file.path); stamp.size > 0)
      changed = std::max(changed, stamp.changed);
  const auto now = std::filesystem::file_time_type::clock::now();
  if (changed == std::filesystem::file_time_type::min() || changed > now) return 0;
  return static_cast<std::uint32_t>(std::chrono::floor<std::chrono::days>(now - changed).count());
}

}  // namespace signet
