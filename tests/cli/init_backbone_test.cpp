#include <string>

#include "cli/init/media_job.hpp"
#include "core/job/job.hpp"
#include "tests/core/backbone/made_network.hpp"
#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("init names the backbone of photos, and trains only a head", "[cli][init]") {
  const std::string backbone = "my \"net\".onnx";
  std::string text;
  DataFiles files;
  files.read = [&](const std::string& path) -> Result<Bytes> {
    if (path == backbone) return test::small_backbone().file();
    const ByteView job = view_bytes(text);
    return Bytes(job.begin(), job.end());
  };
  InitCommand command;
  command.data = "photos";
  command.backbone = backbone;
  const Sources sources{{{"photos/cat/1.jpg", "cat"}, {"photos/dog/1.jpg", "dog"}}};
  for (const bool anomalies : {false, true}) {
    command.anomalies = anomalies;
    Findings findings;
    const auto draft = draft_photo_job(command, sources, files, findings);
    REQUIRE(draft);
    text = job_text(*draft, 2);
    const auto job = load_job("job.toml", {}, files.read);
    if (!job) FAIL(job.error().message);
    CHECK(job->data.media.backbone_path == backbone);
    CHECK(job->data.gathers_classes == !anomalies);
    CHECK((job->model.loss == LossKind::Reconstruction) == anomalies);
    CHECK(text.find("conv") == std::string::npos);
  }
}

TEST_CASE("init gives a backbone that scales its pixels itself 0 to 255", "[cli][init]") {
  test::MadeNetwork net;
  net.conv(net.node("Div", {"picture", net.constant({}, {255})}), {4, 3, 3, 3});
  DataFiles files;
  files.read = [&](const std::string& /*path*/) { return Result(net.file()); };
  InitCommand command;
  command.backbone = "net.onnx";
  Findings findings;
  const auto draft = draft_photo_job(command, {{{"photos/cat/1.jpg", "cat"}}}, files, findings);
  REQUIRE(draft);
  CHECK(job_text(*draft, 2).find("backbone_pixels = \"0 to 255\"") != std::string::npos);
  CHECK(findings.lines.back().find("normalises its input itself") != std::string::npos);
}

}  // namespace signet
