#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "core/data/holdout/holdout.hpp"
#include "core/input/description.hpp"
#include "core/input/media/survey_sounds.hpp"
#include "core/onnx/onnx.hpp"
#include "core/sound/log_mel.hpp"
#include "tests/core/predict/media_support.hpp"
#include "tests/core/sound/made_sounds.hpp"

namespace signet::test {
namespace sounds_test {

using Lines = std::vector<std::string>;

constexpr const char* kKeys =
    "data.format = 'audio'\nmodel.input = [8, 4]\n"
    "data.sound = { seconds = 0.1, rate = 8000, bands = 8 }\n";

Bytes beep(double hertz, double seconds = 0.1, std::size_t rate = 8000) {
  return wav_of(tone(hertz, seconds, rate), {.rate = rate});
}

Result<Dataset> sounds_of(const Disk& disk, const std::string& more = "") {
  return load_dataset(media_job(kKeys + more)->data, "d", Part::Train, files_of(disk));
}

TEST_CASE("each clip of a recording is a sample of its folder's class", "[data][sound]") {
  const auto data =
      sounds_of({{"d/a/short.wav", beep(300, 0.04)}, {"d/b/long.WAV", beep(3000, 0.35)}});
  REQUIRE(data);
  CHECK(std::ranges::equal(data->labels(), std::vector{0, 1, 1, 1}));
  CHECK(data->sample_shape() == std::vector<std::size_t>{8, 1, 4});
  std::vector<float> clip = tone(300, 0.04, 8000);
  clip.insert(clip.begin(), 240, 0.0F);
  clip.resize(800);
  LogMel log_mel(media_job(kKeys)->data.media.sound);
  const auto expected = log_mel.compute(clip);
  for (std::size_t i = 0; i < expected.size(); ++i)
    CHECK(raw_features(*data)[i] == Approx(expected[i]).margin(0.02));
}

/// Adds recordings of five clips, each with a pitch of its own.
void add_takes(Disk& disk, const std::string& label, int first, int count) {
  for (int take = first; take < first + count; ++take)
    disk["d/" + label + "/" + std::to_string(1000 + take) + ".wav"] =
        beep((label == "a" ? 200 : 2000) + 7 * take, 0.5);
}

/// The numbers of the held-out recordings, in the order of the files.
std::set<std::uint32_t> held_takes(const Disk& disk) {
  const HoldoutSplit split = split_holdout(*sounds_of(disk), 0.1);
  std::map<std::uint32_t, int> clips;
  for (const std::uint32_t clip : split.held) ++clips[clip / 5];
  std::set<std::uint32_t> takes;
  for (const auto& [take, count] : clips) {
    CHECK(count == 5);
    takes.insert(take);
  }
  return takes;
}

TEST_CASE("whole recordings are held out, and none that was trained on", "[data][sound]") {
  Disk disk;
  add_takes(disk, "a", 0, 1);
  std::set<std::uint32_t> trained;
  for (std::uint32_t takes = 2; takes <= 200; takes += 9) {
    add_takes(disk, "b", 0, static_cast<int>(takes));
    const std::set<std::uint32_t> held = held_takes(disk);
    CHECK_FALSE(held.empty());
    CHECK_FALSE(held.contains(0));  // It is the only one of its class.
    for (std::uint32_t take = 1; take <= takes; ++take) {
      CHECK_FALSE((held.contains(take) && trained.contains(take)));
      if (!held.contains(take)) trained.insert(take);
    }
  }
  CHECK(held_takes(disk).size() == Approx(20).margin(10));
}

TEST_CASE("a single recording of each class is not held out, with a warning", "[data][sound]") {
  Disk disk;
  add_takes(disk, "a", 0, 1);
  add_takes(disk, "b", 0, 1);
  CHECK(held_takes(disk).empty());
  CHECK(has_text(holdout_warning(*sounds_of(disk), 0.1), "whole recordings are held out"));
}

TEST_CASE("recordings for anomalies need no folders", "[data][sound]") {
  DataSpec spec = media_job(kKeys)->data;
  spec.classes = 0;
  spec.class_names.clear();
  spec.input.clear();
  const auto data = load_dataset(spec, "d", Part::Train, files_of({{"d/pump.wav", beep(50, 1)}}));
  CHECK((data->size() == 10 && data->features_count() == 32));
}

TEST_CASE("recordings at different rates give the same features", "[data][sound]") {
  const auto data = sounds_of({{"d/a/1.wav", beep(440, 0.15)},
                               {"d/a/2.wav", beep(440, 0.15, 44100)},
                               {"d/a/3.wav", beep(440, 0.15, 4000)}});
  const std::vector<float> features = raw_features(*data);
  REQUIRE(features.size() == 96);
  for (std::size_t i = 32; i < 96; ++i) CHECK(features[i] == Approx(features[i % 32]).margin(0.05));
  CHECK(reservations(data->notes()) ==
        Lines{"recordings at 4000 Hz lack the high frequencies that the job expects at its sample "
              "rate of 8000 "
              "Hz; record at the job's rate or more, or lower the rate in data.sound"});
}

TEST_CASE("a microphone's offset changes no feature if the job removes it", "[data][sound]") {
  // Quiet recordings that are padded or cut, with and without resampling.
  const double seconds = GENERATE(0.04, 0.25);
  const std::size_t rate = GENERATE(8000U, 44100U);
  const bool keeps_loudness = GENERATE(false, true);
  const auto features = [&](bool removes, float offset) {
    DataSpec spec = media_job(kKeys)->data;
    spec.media.sound.keeps_loudness = keeps_loudness;
    spec.media.sound.removes_offset = removes;
    std::vector<float> samples = tone(600, seconds, rate, 0.003);
    for (float& sample : samples) sample += offset;
    const Disk disk{{"d/a/1.wav", wav_of(samples, {.rate = rate})}};
    return raw_features(*load_dataset(spec, "d", Part::Train, files_of(disk)));
  };
  CHECK(features(true, -0.0625F).size() >= 32);
  const auto differs = [](float a, float b) { return std::abs(a - b) > 0.1F; };
  CHECK(std::ranges::equal(features(true, -0.0625F), features(true, 0), std::not_fn(differs)));
  CHECK(differs(features(false, -0.0625F)[1], features(false, 0)[1]));
}

TEST_CASE("only a model that removes offsets has a format that earlier versions refuse",
          "[core][predict][sound]") {
  const bool removes = GENERATE(false, true);
  const Job job =
      *media_job("data.format = 'audio'\nmodel.input = [32, 49]\ndata.sound = { offset = '" +
                 std::string(removes ? "remove" : "keep") + "' }\n");
  CHECK(has_text(canonical_text(job), "offset") == removes);
  const Bytes file = model_file_of(untrained(job));
  CHECK(has_text(to_text(file), "\"audio 4\"") == removes);
  CHECK(read_model_file(file)->card.data.media.sound.removes_offset == removes);
}

TEST_CASE("bands without a frequency are reported", "[data][sound]") {
  const Job job = *media_job("data.format = 'audio'\ndata.sound = { rate = 8000, bands = 128 }\n");
  const auto data = load_dataset(job.data, "d", Part::Train, files_of({{"d/a/1.wav", beep(440)}}));
  CHECK(reservations(data->notes()) == Lines{"4 of the 128 frequency bands are so narrow that they "
                                             "are always empty; use fewer bands in data.sound"});
}

TEST_CASE("a cut recording is used, and an empty one is reported", "[data][sound]") {
  Bytes cut = beep(440, 0.5);
  cut.resize(cut.size() - 4000);
  const Disk disk{{"d/a/cut.wav", cut}, {"d/b/empty.wav", {}}};
  const std::string empty = "d/b/empty.wav: is empty; copy or record it again, or remove it";
  CHECK(sounds_of(disk).error().message == empty);
  const auto data = sounds_of(disk, "data.bad_lines = 0.5\n");
  CHECK(data->size() == 2);
  CHECK(reservations(data->notes()) ==
        Lines{"1 of 3 sounds cannot be used and are left out:", empty,
              "d/a/cut.wav: is cut short by 0.25 s, so only the existing part is used; copy the "
              "file again if you can"});
}

TEST_CASE("a model file has the settings of its sounds", "[core][predict][sound]") {
  const Job job = *media_job(
      "data.format = 'audio'\nmodel.input = [5, 9]\n"
      "data.sound = { seconds = 0.2, step_s = 0.05, rate = 4000, bands = 5, loudness = 'keep' }\n");
  CHECK(job.data.media.sound == SoundSpec{0.2, 0.05, 4000, 5, true});
  CHECK(*parse_job(canonical_text(job), "again") == job);
  TrainedModel model = untrained(job);
  CHECK(read_model_file(model_file_of(model))->card.data.media == job.data.media);
  CHECK(check_for_onnx(model.card));
  model.card.data.media.sound.bands = 6;
  CHECK(has_text(check_for_onnx(model.card).error().message, "do not accept the 54 features"));
  model.card.data.media.sound.rate = 1;
  CHECK(has_text(read_model_file(model_file_of(model)).error().message,
                 "sound.rate: is not an integer from 1000 to 96000"));
}

TEST_CASE("predict prints the start of each clip", "[core][predict][sound]") {
  const Predicted run(files_of({{"model", model_file_of(untrained(*media_job(kKeys)))},
                                {"d/1.wav", beep(440, 0.25)},
                                {"d/2.wav", wav_of({})}}),
                      "d");
  CHECK(run.starts(2) == Lines{"file,start_s", "d/1.wav,0.025", "d/1.wav,0.125", "d/2.wav,"});
  CHECK(run.messages == "d/2.wav: has no samples; copy or record it again, or remove it\n");
  CHECK(run.code == ExitCode::Data);
}

TEST_CASE("a recorder's stream is answered while it arrives", "[core][predict][sound]") {
  struct Counter final : SampleSink {
    std::size_t clips = 0;
    Status add(const std::string& /*file*/, std::vector<float> /*features*/,
               std::span<const SamplePlace> places) override {
      clips += places.size();
      return clips < 3 ? Status() : Error{ErrorKind::Unavailable, "enough"};
    }
    Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
      FAIL(problem.message);
      return {};
    }
  } counter;
  // As arecord: a header that states 2 GiB, then samples without an end.
  std::vector<std::size_t> answered;
  DataFiles files = files_of({});
  files.open = [&](const std::string& /*path*/) {
    const auto next = [&] {
      answered.push_back(counter.clips);
      return Result(answered.size() == 1 ? wav_of({}, {.stated_bytes = 0x80000000U}) : Bytes(1600));
    };
    return Result(OpenedFile{0, next, [] { return true; }});
  };
  CHECK(stream_samples(media_job(kKeys)->data, {{{"-"}}}, files, counter).error().message ==
        "enough");
  CHECK(answered == std::vector<std::size_t>{0, 0, 1, 2});
}

TEST_CASE("a model for sounds reads binary input as a sound", "[core][predict][sound]") {
  const auto predicted = [](const std::string& input) {
    const DataFiles stored = files_of({{"model", model_file_of(untrained(*media_job(kKeys)))},
                                       {"-", to_bytes(view_bytes(input))}});
    DataFiles files = stored;
    files.open = [&](const std::string& path) {
      auto file = stored.open(path);
      if (file) file->size = 0;  // as of a pipe
      return file;
    };
    return Predicted(files, "-");
  };
  const Predicted stream = predicted(au_header_of_arecord(3) + std::string(4000, '\0'));
  CHECK(stream.starts(1) == Lines{"start_s", "0", "0.1"});
  CHECK(stream.messages == "standard input: the stream has ended after 0.25 s\n");
  CHECK(predicted(std::string("\0\0\0\x18", 4) + "ftyp3gp4 and more")
            .messages.starts_with("standard input: is not a WAV"));
}

TEST_CASE("a sound is refused by a model for other data", "[core][predict][sound]") {
  const Job job = *media_job("data.format = 'npy'\nmodel.input = [1568]\n");
  const Predicted run(files_of({{"model", model_file_of(untrained(job))}, {"1.wav", beep(440)}}),
                      "1.wav");
  CHECK(has_text(run.messages, "1.wav: is a sound file, but the model expects the format npy"));
}

TEST_CASE("the settings of sounds are checked", "[core][job][sound]") {
  const auto error = [](const std::string& keys) {
    return error_of(media_job("data.format = 'audio'\n" + keys));
  };
  CHECK(has_text(error("model.input = [32, 50]"), "remove model.input, or set it to [32, 49]"));
  CHECK(error("model.input = [1, 32, 49]") + error("model.input = [1568]") + error("") == "");
  CHECK(has_text(error("data.sound = 1"), "expected a table such as"));
  CHECK(has_text(error("data.sound = { hertz = 1 }"), "data.sound.hertz: unknown key"));
  CHECK(has_text(error("data.sound = { seconds = 0.01 }"), "0.05 to 60"));
  CHECK(has_text(error_of(media_job("model.input = [3]\ndata.sound = { bands = 3 }")),
                 "applies only to data.format = \"audio\""));
}

TEST_CASE("a survey of recordings suggests their settings", "[data][sound]") {
  const DataFiles files = files_of({{"d/1.wav", beep(440, 2.2, 44100)},
                                    {"d/2.wav", beep(440, 0.5)},
                                    {"d/3.wav", beep(440, 3)},
                                    {"d/4.wav", {}}});
  const auto survey = survey_sounds(*find_sources("audio", {"d"}, Part::Train, files.list), files);
  CHECK((survey->files == 4 && survey->unreadable == 1 && survey->rate_max == 44100));
  CHECK(survey->total_s == Approx(5.7));
  CHECK(suggested_sound(*survey, false) ==
        SoundSpec{.seconds = 2, .rate = 8000, .removes_offset = true});
  CHECK(suggested_sound(*survey, true) ==
        SoundSpec{.rate = 8000, .keeps_loudness = true, .removes_offset = true});
  CHECK(survey_sounds({{{"d/4.wav"}}}, files).error().message.starts_with("d/4.wav: is empty"));
}

}  // namespace sounds_test
}  // namespace signet::test
