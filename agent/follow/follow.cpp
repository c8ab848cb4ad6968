#include "agent/follow/follow.hpp"

#include <utility>

#include <unistd.h>

#include "agent/follow/service_sink.hpp"
#include "core/input/formats/format.hpp"

namespace signet {
namespace {

/// All samples of the standard input are new. Fails like stream_samples().
Status follow_pipe(PredictionService& service) {
  const FollowedPath followed = service.followed();
  DataFiles files = followed.files;
  files.open = [&](const std::string& path) {
    auto file = followed.files.open(path);
    if (!file) return file;
    file->next = [&service, pipe = *file]() -> Result<Bytes> {
      while (service.runs() && pipe.idle && pipe.idle()) service.wait(kNever, STDIN_FILENO);
      service.renew_model(false);
      return service.runs() ? pipe.next() : Bytes();
    };
    return file;
  };
  service.begin(false);
  ServiceSink sink(service);
  return stream_samples(followed.spec, {{{followed.path}}}, files, sink);
}

bool is_table(const std::string& path, const DataSpec& spec) {
  const Format* named = format_of(path, "");
  return (named != nullptr ? *named : format_named(spec.format)).has_columns();
}

}  // namespace

bool wait_for_model_file(FollowSetup setup) {
  return PredictionService(std::move(setup)).wait_for_model_file();
}

std::optional<ExitCode> follow(FollowSetup setup) {
  const std::string path = setup.options.data;
  const auto fail = setup.io.fail;
  PredictionService service(std::move(setup));
  if (!service.wait_for_model()) return service.code().value_or(ExitCode::Done);
  Status read;
  if (path != "-") {
    is_table(path, service.spec()) ? follow_log(service) : follow_files(service);
  } else {
    read = follow_pipe(service);
  }
  service.end();
  if (service.is_outdated()) return std::nullopt;
  if (!read && service.runs()) {
    fail(read.error().message);
    return ExitCode::Data;
  }
  return service.code().value_or(ExitCode::Done);
}

}  // namespace signet
