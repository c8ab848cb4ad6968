#include <algorithm>
#include <map>

#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/pictures/made_pictures.hpp"

namespace signet::test {
namespace picture_folder_test {

Bytes shot(std::uint8_t grey) {
  return png_of(plain_picture(4, 4, {grey}));
}

DataSpec spec_of(std::vector<std::string> names, double unreadable = 0) {
  DataSpec spec;
  spec.format = "images";
  spec.input = {1, 1, 1};
  spec.classes = names.empty() ? 10 : names.size();
  spec.class_names = std::move(names);
  spec.unreadable_max = unreadable;
  return spec;
}

/// The labels, by the value of the only pixel of each picture.
std::map<int, int> labels_of(const Result<Dataset>& data) {
  if (!data) FAIL(data.error().message);
  std::map<int, int> labels;
  Batch batch;
  for (std::size_t i = 0; i < data->size(); ++i) {
    data->gather(std::vector{i}, {}, batch);
    labels[static_cast<int>(batch.features[0])] = batch.labels[0];
  }
  return labels;
}

TEST_CASE("a class may have the name of test data", "[data][pictures]") {
  const Disk disk{{"d/invalid/1.png", shot(1)}, {"d/valid/2.png", shot(2)}};
  for (const Part part : {Part::Train, Part::Evaluation})
    CHECK(labels_of(load_dataset(spec_of({"invalid", "valid"}), "d", part, files_of(disk))) ==
          std::map<int, int>{{1, 0}, {2, 1}});
}

TEST_CASE("an unused field in the scan header of a JPEG file is no damage", "[data][pictures]") {
  Bytes file = jpeg_of(plain_picture(8, 8, {90, 90, 90}), {});
  file[to_text(file).find("\xFF\xDA") + 12] = std::byte{0};
  CHECK(labels_of(load_dataset(spec_of({"a"}), "d", Part::Train,
                               files_of({{"d/a/1.jpg", file}}))) == std::map<int, int>{{90, 0}});
}

TEST_CASE("each folder of pictures is a class of the job, in any order", "[data][pictures]") {
  const Disk disk{{"d/train/dogs/1.png", shot(1)},
                  {"d/train/black cats/a.PNG", shot(2)},
                  {"d/train/black cats/deeper/b.jpeg", jpeg_of(plain_picture(4, 4, {3}))},
                  {"d/test/dogs/9.png", shot(9)}};
  const DataSpec spec = spec_of({"dogs", "black cats"});
  using Labels = std::map<int, int>;
  CHECK(labels_of(load_dataset(spec, "d", Part::Train, files_of(disk))) ==
        Labels{{1, 0}, {2, 1}, {3, 1}});
  CHECK(labels_of(load_dataset(spec, "d/", Part::Test, files_of(disk))) == Labels{{9, 0}});
}

TEST_CASE("files that systems create beside pictures are ignored", "[data][pictures]") {
  const Disk disk{{"d/a/1.png", shot(1)},
                  {"d/a/Thumbs.db", text_bytes("x")},
                  {"d/a/._1.png", text_bytes("x")},
                  {"d/a/notes.txt", text_bytes("x")},
                  {"d/.cache/x.png", text_bytes("x")},
                  {"d/@eaDir/x.png", text_bytes("x")},
                  {"d/__MACOSX/a/x.png", text_bytes("x")},
                  {"d/empty/notes.txt", text_bytes("x")},
                  {"d/b/2.png", shot(2)},
                  {"d/test/a/3.png", shot(3)}};
  const auto data = load_dataset(spec_of({"b", "a"}), "d", Part::Train, files_of(disk));
  CHECK(labels_of(data) == std::map<int, int>{{1, 1}, {2, 0}});
  CHECK(data->notes().remarks ==
        std::vector<std::string>{"d/a/notes.txt and 1 more are ignored, because the extension is "
                                 "not supported for pictures"});
}

TEST_CASE("names of folders match with separate accents, and must be UTF-8", "[data][pictures]") {
  const Disk disk{{"d/Tu\u0308r/1.png", shot(1)}, {"d/Stra\u00DFe/2.png", shot(2)}};
  CHECK(labels_of(load_dataset(spec_of({"Stra\u00DFe", "T\u00FCr"}), "d", Part::Train,
                               files_of(disk))) == std::map<int, int>{{1, 1}, {2, 0}});
  const Disk windows{{"d/T\xFCr/1.png", shot(1)}};  // from an archive without Unicode
  DataSpec gathers = spec_of({});
  gathers.gathers_classes = true;
  for (const DataSpec& spec : {spec_of({"Stra\u00DFe", "T\u00FCr"}), gathers})
    check_fails(load_dataset(spec, "d", Part::Train, files_of(windows)), ErrorKind::Mismatch,
                {"the folder 'T?r' is not valid UTF-8; rename the folder"});
}

TEST_CASE("folders are numbers of classes, or their names are gathered", "[data][pictures]") {
  const Disk disk{{"d/3/1.png", shot(1)}, {"d/07/2.png", shot(2)}};
  CHECK(labels_of(load_dataset(spec_of({}), "d", Part::Train, files_of(disk))) ==
        std::map<int, int>{{1, 3}, {2, 7}});
  const Disk words{{"d/wet/1.png", shot(1)}, {"d/dry/2.png", shot(2)}};
  check_fails(
      load_dataset(spec_of({}), "d", Part::Train, files_of(words)), ErrorKind::Mismatch,
      {"d/dry/2.png: the folder 'dry' is not a number from 0 to 9", "classes = \"gather\""});
  DataSpec gathers = spec_of({});
  gathers.gathers_classes = true;
  const auto data = load_dataset(gathers, "d", Part::Train, files_of(words));
  CHECK(labels_of(data) == std::map<int, int>{{1, 1}, {2, 0}});
  CHECK(data->notes().classes == std::vector<std::string>{"dry", "wet"});
  CHECK(data->summarise(1).classes == std::vector<std::string>{"dry", "wet"});
}

TEST_CASE("a folder that is not a class of the job is refused by name", "[data][pictures]") {
  const Disk disk{{"d/cat/1.png", shot(1)}, {"d/cow/2.png", shot(2)}};
  check_fails(load_dataset(spec_of({"cat", "dog"}), "d", Part::Train, files_of(disk)),
              ErrorKind::Mismatch, {"'cow' is none of the job's classes 'cat', 'dog'"});
}

TEST_CASE("damaged pictures are ignored, up to the job's limit", "[data][pictures]") {
  Disk disk{{"d/a/torn.png", text_bytes("\x89PNG\r\n\x1a\n and no more")}};
  for (int i = 1; i < 10; ++i) disk["d/a/" + std::to_string(i) + ".png"] = shot(1);
  const auto data = load_dataset(spec_of({"a"}, 0.1), "d", Part::Train, files_of(disk));
  REQUIRE(data);
  CHECK(data->size() == 9);
  const auto said = reservations(data->notes());
  REQUIRE(said.size() == 2);
  CHECK(said[0] == "1 of 10 pictures cannot be used and are left out:");
  CHECK(said[1].starts_with("d/a/torn.png: damaged PNG"));
  disk["d/a/2.png"] = {};
  check_fails(load_dataset(spec_of({"a"}, 0.1), "d", Part::Train, files_of(disk)),
              ErrorKind::Malformed, {"2 of 10 pictures cannot be used"});
  check_fails(load_dataset(spec_of({"a"}), "d", Part::Train, files_of(disk)), ErrorKind::Malformed,
              {"d/a/2.png: is empty"});
}

TEST_CASE("a job without classes uses the pictures of all folders", "[data][pictures]") {
  const Disk disk{{"d/a/1.png", shot(1)}, {"d/2.png", shot(2)}};
  DataSpec spec = spec_of({});
  spec.classes = 0;
  const auto data = load_dataset(spec, "d", Part::Train, files_of(disk));
  REQUIRE(data);
  CHECK(data->size() == 2);
  CHECK(data->labels().empty());
}

TEST_CASE("the error explains where pictures of classes and test pictures belong",
          "[data][pictures]") {
  const Disk disk{{"d/1.png", shot(1)}};
  check_fails(load_dataset(spec_of({"a"}), "d", Part::Train, files_of(disk)), ErrorKind::Missing,
              {"1 of the pictures is not in the folder of a class", "one folder per class"});
  check_fails(load_dataset(spec_of({"a"}), "d", Part::Test, files_of(disk)), ErrorKind::Missing,
              {"d/test: there is no such folder"});
  DataSpec flat = spec_of({"a"});
  flat.input = {784};
  check_fails(load_dataset(flat, "d", Part::Train, files_of({{"d/a/1.png", shot(1)}})),
              ErrorKind::Mismatch, {"model.input = [1, height, width]"});
}

}  // namespace picture_folder_test
}  // namespace signet::test
