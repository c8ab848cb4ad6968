
#include <map>

#include "core/predict/predict.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/core/predict/some_models.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace pictures_test {

/// The class is "bright" if the left one of two pixels is above 10.
TrainedModel brightness_model() {
  TrainedModel found = threshold_model();
  found.card.model = model({1, 1, 2}, {flatten(), dense(2)}, 2);
  found.card.data = {};
  found.card.data.format = "images";
  found.card.data.classes = 2;
  found.card.data.input = {1, 1, 2};
  found.card.feature_names.clear();
  found.card.class_names = {"dark", "bright"};
  found.card.seen = {};
  found.network = make(found.card.model);
  return found;
}

struct Album {
  std::map<std::string, Bytes> files{{"m", file_of(brightness_model())},
                                     {"night.PNG", png_of({2, 1, 1, {8, 9}})},
                                     {"trip/day, 2.png", png_of({2, 1, 1, {12, 9}})},
                                     {"trip/torn.png", {}}};
  std::string out, said;

  ExitCode run(const std::vector<std::string>& data, bool json = false) {
    PredictIo io;
    io.files = files_of(files);
    io.write = [this](std::string_view text) -> Result<bool> {
      out += text;
      return true;
    };
    io.warn = io.fail = [this](const std::string& text) { said += text + "\n"; };
    PredictOptions options;
    options.model = "m";
    options.data = data.front();
    options.others.assign(data.begin() + 1, data.end());
    options.json = json;
    return predict(options, io);
  }
};

TEST_CASE("predict names the file of each picture", "[core][predict]") {
  Album album;
  CHECK(album.run({"night.PNG"}) == ExitCode::Done);
  CHECK(album.out == "file,class,probability\nnight.PNG,dark,0.880797\n");
  CHECK(album.said.empty());
}

TEST_CASE("predict accepts pictures and folders, and continues after a damaged picture",
          "[core][predict]") {
  Album album;
  CHECK(album.run({"night.PNG", "trip"}) == ExitCode::Data);
  CHECK(album.out ==
        "file,class,probability\nnight.PNG,dark,0.880797\n\"trip/day, 2.png\",bright,0.880797\n"
        "trip/torn.png,,\n");
  CHECK(album.said == "trip/torn.png: is empty; copy it again\n");
  album.out.clear();
  CHECK(album.run({"trip"}, true) == ExitCode::Data);
  CHECK(album.out ==
        "{\"file\": \"trip/day, 2.png\", \"class\": \"bright\", \"probability\": 0.880797}\n"
        "{\"file\": \"trip/torn.png\", \"error\": \"trip/torn.png: is empty; copy it again\"}\n");
}

}  // namespace pictures_test
}  // namespace signet::test
