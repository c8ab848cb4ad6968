#include <cstdlib>
#include <filesystem>

#include "core/backbone/trimmed_file.hpp"
#include "core/input/description.hpp"
#include "core/input/media/backbone_file.hpp"
#include "core/onnx/onnx.hpp"
#include "core/pictures/picture.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/feature_cache.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/backbone/made_network.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/core/predict/media_support.hpp"

namespace signet::test {
namespace photos_test {

using Lines = std::vector<std::string>;

constexpr const char* kKeys =
    "data.format = 'images'\nmodel.backbone = 'nets/small.onnx'\nmodel.input = [24]\n";

Result<Job> job_of(const std::string& more = "model.backbone_input = [3, 16, 16]\n",
                   const Bytes& backbone = small_backbone().file()) {
  return media_job(kKeys + more, {{"jobs/nets/small.onnx", backbone}});
}

Bytes photo(std::size_t number) {
  return png_of(plain_picture(20, 18, {static_cast<std::uint8_t>(number * 3), 100, 200}));
}

/// The features of photos, computed one by one.
std::vector<float> features_of(const Job& job, const std::vector<std::size_t>& numbers) {
  const Backbone backbone = *backbone_of(job.data.media);
  std::vector<float> all;
  for (const std::size_t number : numbers) {
    AlignedFloats memory;
    const auto own = backbone.compute(*read_picture(photo(number), "", {3, 16, 16}), memory);
    all.insert(all.end(), own.begin(), own.end());
  }
  return all;
}

TEST_CASE("a job gets the digest and the defaults of its backbone", "[core][job][backbone]") {
  const Job job = *job_of("");
  const MediaSpec& media = job.data.media;
  CHECK(*media.backbone_file == *without_classifier(small_backbone().file()));
  CHECK(media.backbone_digest == digest_of_backbone(*media.backbone_file));
  CHECK(media.backbone_input == std::vector<std::size_t>{3, 224, 224});
  CHECK(media.backbone_pixels == PixelScale::Imagenet);
  const Job sent = *parse_job(canonical_text(job), "job");
  CHECK((sent == job && sent.data.media.backbone_file == nullptr));
  CHECK(changed_keys(job, *job_of("", small_backbone(2).file())) == Lines{"model.backbone_digest"});
  CHECK(has_text(backbone_of(sent.data.media).error().message, "has not been read"));
}

TEST_CASE("the settings of a backbone are checked", "[core][job][backbone]") {
  const auto check = [](const Result<Job>& job, const char* part) {
    CAPTURE(error_of(job));
    CHECK(has_text(error_of(job), part));
  };
  check(media_job(kKeys), "jobs/job.toml: model.backbone: jobs/nets/small.onnx: does not exist");
  check(job_of("", Bytes(9)), "the backbone jobs/nets/small.onnx: is damaged");
  check(job_of("model.backbone_digest = '0123456789abcdef'"), "use the backbone file that the job");
  check(job_of("model.backbone_digest = '../../etc/passwd'"), "16 hexadecimal digits");
  check(job_of("model.backbone_input = [16, 16]"), "must be [3, height, width]");
  check(job_of("model.backbone_input = [1, 16, 16]"), "takes pictures with 3 channels");
  check(job_of("model.backbone_input = [3, 1, 1]"), "give a larger size");
  check(media_job("data.format = 'images'\nmodel.backbone = 'b'\nmodel.input = [3, 9, 9]",
                  {{"jobs/b", small_backbone().file()}}),
        "but the backbone gives 24 features");
  check(media_job("model.backbone = 'b'"), "applies only to data.format = \"images\"");
  check(media_job("model.backbone_pixels = '0 to 1'"), "but model.backbone is not");
}

TEST_CASE("photos become the features of the backbone, in their order", "[data][backbone]") {
  Job job = *job_of("model.backbone_input = [3, 16, 16]\ndata.bad_lines = 0.1\n");
  job.data.input.clear();
  Disk disk{{"d/a/25.png", Bytes(50)}};
  std::vector<std::size_t> numbers;
  for (std::size_t i = 10; i < 60; ++i)
    if (disk.emplace((i < 40 ? "d/a/" : "d/b/") + std::to_string(i) + ".png", photo(i)).second)
      numbers.push_back(i);
  const auto data = load_dataset(job.data, "d", Part::Train, files_of(disk));
  CHECK(raw_features(*data) == features_of(job, numbers));
  CHECK(std::ranges::count(data->labels(), 1) == 20);
  CHECK(reservations(data->notes()).at(1).starts_with("d/a/25.png: "));
}

TEST_CASE("features that overflow are reported", "[data][backbone]") {
  MadeNetwork net;
  const std::string huge = net.constant({}, {1e30});
  net.node("Mul", {net.node("Mul", {net.conv("picture", {24, 3, 1, 1}), huge}), huge});
  const auto data = load_dataset(job_of("", net.file())->data, "d", Part::Train,
                                 files_of({{"d/a/1.png", photo(1)}}));
  CHECK(
      has_text(data.error().message, "d/a/1.png: the backbone gives features that are not finite"));
}

TEST_CASE("a model file contains its backbone", "[core][predict][backbone]") {
  const Job job = *job_of();
  Bytes file = model_file_of(untrained(job));
  const TrainedModel model = *read_model_file(file);
  CHECK(*model.card.data.media.backbone_file == *job.data.media.backbone_file);
  const DataFiles files = files_of({{"model", file}, {"d/1.png", photo(1)}, {"d/2.png", photo(2)}});
  CHECK(*read_features(input_settings(model.card), "d", files) == features_of(job, {1, 2}));
  const Predicted run(files, "d");
  CHECK(run.starts(1) == Lines{"file", "d/1.png", "d/2.png"});
  CHECK(run.messages.empty());

  // As versions without backbones read it.
  CHECK(has_text(parameters_from_safetensors(file, model.network.blocks()).error().message,
                 "'backbone.onnx' is not part of the model"));
  const Bytes without =
      to_safetensors(model.network.blocks(), model.parameters, to_metadata(model.card));
  CHECK(has_text(read_model_file(without).error().message, "'backbone.onnx' is missing"));
  file.back() ^= std::byte{1};
  CHECK(has_text(read_model_file(file).error().message, "does not match its checksum"));
}

TEST_CASE("an exported model contains its backbone and takes pixels", "[core][onnx][backbone]") {
  const Job job = *job_of();
  Job exported = *job_of("model.backbone_pixels = '0 to 255'\n",
                         to_bytes(view_bytes(to_onnx(untrained(job), true))));
  CHECK(exported.data.media.backbone_input == job.data.media.backbone_input);
  const auto expected = features_of(job, {7}), found = features_of(exported, {7});
  for (std::size_t i = 0; i < expected.size(); ++i)
    CHECK(found.at(i) == Approx(expected[i]).margin(1e-5));
}

/// Photos on the disk, whose features are cached in a folder of their own.
class CachedPhotos {
 public:
  CachedPhotos() {
    ::unsetenv("STATE_DIRECTORY");
    ::setenv("XDG_CACHE_HOME", (folder_ / "cache").c_str(), 1);
    std::filesystem::create_directories(folder_ / "d/a");
    for (std::size_t i = 10; i < 50; ++i) put(i, numbers.emplace_back(i));
  }
  ~CachedPhotos() { ::unsetenv("XDG_CACHE_HOME"); }

  std::vector<std::size_t> numbers;

  void put(std::size_t name, std::size_t number) const {
    const std::string path = folder_ / ("d/a/" + std::to_string(name) + ".png");
    REQUIRE(write_file_atomically(path, photo(number)));
    std::filesystem::last_write_time(path,
                                     std::filesystem::file_time_type(std::chrono::seconds(number)));
  }
  std::string cache_file() const {
    return folder_ / ("cache/signet/" + names_in(folder_ / "cache/signet", "")->at(0));
  }

  /// Checks the features, and returns the number of photos that were opened.
  std::size_t read(const Job& job) const {
    DataFiles files = machine_files();
    std::size_t opened = 0;
    files.open = [&, open = files.open](const std::string& path) {
      ++opened;
      return open(path);
    };
    const auto data = load_dataset(job.data, folder_ / "d", Part::Train, files);
    CHECK(raw_features(*data) == features_of(job, numbers));
    return opened;
  }

 private:
  TemporaryFolder folder_;
};

TEST_CASE("the features of a photo are computed and written once", "[data][backbone]") {
  const Job job = *job_of();
  CachedPhotos photos;
  CHECK(photos.read(job) == 40);
  const auto written = std::filesystem::last_write_time(photos.cache_file());
  CHECK(photos.read(job) == 0);
  CHECK((std::filesystem::last_write_time(photos.cache_file()) == written));
  photos.put(50, photos.numbers.emplace_back(50));
  photos.put(20, photos.numbers[10] = 77);
  CHECK(photos.read(job) == 2);
  CHECK(photos.read(*job_of("model.backbone_input = [3, 16, 16]", small_backbone(2).file())) == 41);
  CHECK(photos.read(job) == 0);
}

TEST_CASE("a damaged cache of features is rebuilt", "[data][backbone]") {
  const Job job = *job_of();
  const CachedPhotos photos;
  photos.read(job);
  const Bytes whole = *read_file(photos.cache_file());
  Bytes damaged = whole;
  damaged[30] ^= std::byte{1};
  damaged.pop_back();
  REQUIRE(write_file_atomically(photos.cache_file(), damaged));
  CHECK(photos.read(job) == 2);
  CHECK(*read_file(photos.cache_file()) == whole);
}

TEST_CASE("the cache of features is bounded", "[platform][backbone]") {
  const TemporaryFolder folder;
  const std::vector<float> features{1, 2};
  // Stores the features of files in a cache for two, and returns the names that it had.
  const auto pass = [&](const std::string& names, const char* settings = "one") {
    std::vector<std::string> paths;
    for (const char name : names)
      if (!exists(paths.emplace_back(folder / std::string(1, name))))
        REQUIRE(write_file_atomically(paths.back(), {}));
    const auto cache = *open_feature_cache(folder.path(), settings, 2, paths, 48);
    std::string known;
    for (const std::string& path : paths)
      cache->find(path) == features ? known.push_back(path.back()) : cache->put(path, features);
    return known;
  };
  CHECK(pass("bcd").empty());
  CHECK(pass("abcd") == "bc");
  CHECK(pass("ac") == "c");
  CHECK(pass("abc") == "ac");
  REQUIRE(write_file_atomically(folder / "of-the-user.features", {}));
  for (const char* settings : {"two", "three", "four"}) pass("a", settings);
  CHECK(names_in(folder.path(), ".features")->size() == 4);
  CHECK(exists(folder / "of-the-user.features"));
}

}  // namespace photos_test
}  // namespace signet::test
