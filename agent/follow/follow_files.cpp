// Predicts the new photos or recordings of a folder.
#include "agent/follow/new_files.hpp"
#include "agent/follow/service_sink.hpp"
#include "core/platform/clock.hpp"

namespace signet {

void follow_files(PredictionService& service) {
  const FollowedPath followed = service.followed();
  NewFiles files(followed, service.watch());
  service.begin(true);
  while (service.runs()) {
    service.renew_model(true);
    for (const NewFile& file : files.next(steady_now())) {
      ServiceSink sink(service, file.written_ns / 1'000'000);
      const Status done = stream_samples(service.spec(), {{{file.path}}}, followed.files, sink);
      if (!service.runs()) return;
      if (!done) service.warn(done.error().message);
    }
    service.wait(files.due());
  }
}

}  // namespace signet
