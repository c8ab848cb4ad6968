#include "cli/evaluation_text.hpp"
#include "core/predict/predict.hpp"
#include "tests/cli/command_line.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace model_options_test {

TEST_CASE("the options of signet predict reach their fields", "[cli]") {
  const auto predict = options_of<PredictOptions>(
      {"predict", "m", "d", "--json", "--false-alarms", "2%", "--normal", "n", "--job", "j"});
  CHECK(predict.model == "m");
  CHECK(predict.data == "d");
  CHECK(predict.json);
  CHECK(predict.false_alarms == 0.02);
  CHECK(predict.normal == "n");
  CHECK(predict.job == "j");
  CHECK(options_of<PredictOptions>({"predict", "m"}).data == "-");
}

TEST_CASE("wrong options of commands that use a model are named", "[cli]") {
  check_usage({"predict", "m", "--false-alarms", "2"}, "--false-alarms: is '2'");
  check_usage({"export", "m", "--to", "a.tflite"}, ".onnx");
  check_usage({"evaluate", "m"}, "data");
  check_usage({"predcit", "m"}, "did you mean predict?");
}

TEST_CASE("an evaluation is shown with names, and the mistakes of many classes", "[cli]") {
  ModelCard card;
  card.class_names = {"off", "on"};
  Evaluation two;
  two.quality.samples = 4;
  two.quality.score = {0.75, 0.5};
  two.classes = {{3, 2, 2}, {1, 2, 1}};
  two.confusion = {{{0, 0}, 2}, {{0, 1}, 1}, {{1, 1}, 1}};
  const std::string table = evaluation_table(card, two, two);
  CHECK(table.find("75.00 %") != std::string::npos);
  CHECK(table.find("off          3    100.0 %   66.7 %") != std::string::npos);
  CHECK(table.find("on                  .   1") != std::string::npos);
  CHECK(evaluation_json(card, two, two).find("\"predicted\": \"on\"") != std::string::npos);

  Evaluation many;
  many.quality.samples = 3;
  many.classes.resize(30);
  many.confusion = {{{7, 8}, 2}, {{9, 9}, 1}};
  CHECK(evaluation_table({}, many, many).find("MOST FREQUENT MISTAKES") != std::string::npos);
}

}  // namespace model_options_test
}  // namespace signet::test
