#include "cli/model_options.hpp"

#include "cli/evaluation_text.hpp"
#include "cli/options.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace model_options_test {

template <typename Command>
Command parsed(const std::vector<std::string>& words) {
  const auto all = parse_signet_options(words);
  if (const auto* now = std::get_if<ExitNow>(&all)) FAIL(now->text);
  const auto* command = std::get_if<ModelCommand>(&all);
  REQUIRE(command != nullptr);
  REQUIRE(std::holds_alternative<Command>(*command));
  return std::get<Command>(*command);
}

std::string refusal(const std::vector<std::string>& words) {
  const auto all = parse_signet_options(words);
  const auto* now = std::get_if<ExitNow>(&all);
  REQUIRE(now != nullptr);
  CHECK(now->code == ExitCode::Usage);
  return now->text;
}

TEST_CASE("commands that use a model reach their fields", "[cli]") {
  const auto predict = parsed<PredictOptions>(
      {"predict", "m", "d", "--json", "--false-alarms", "2%", "--normal", "n", "--job", "j"});
  CHECK(predict.model == "m");
  CHECK(predict.data == "d");
  CHECK(predict.json);
  CHECK(predict.false_alarms == 0.02);
  CHECK(predict.normal == "n");
  CHECK(predict.job == "j");
  CHECK(parsed<PredictOptions>({"predict", "m"}).data == "-");
  CHECK(parsed<EvaluateCommand>({"evaluate", "m", "d", "--json"}).json);
  CHECK(parsed<ExportCommand>({"export", "m", "--to", "a.onnx"}).missing);
  CHECK_FALSE(parsed<ExportCommand>({"export", "m", "--to", "a.onnx", "--no-missing"}).missing);
}

TEST_CASE("wrong options of commands that use a model are named", "[cli]") {
  CHECK(refusal({"predict", "m", "--false-alarms", "2"}).find("--false-alarms: is '2'") !=
        std::string::npos);
  CHECK(refusal({"export", "m", "--to", "a.tflite"}).find(".onnx") != std::string::npos);
  CHECK(refusal({"evaluate", "m"}).find("data") != std::string::npos);
  CHECK(refusal({"predcit", "m"}).find("did you mean predict?") != std::string::npos);
}

TEST_CASE("an evaluation is shown with names, and the mistakes of many classes", "[cli]") {
  ModelCard card;
  card.class_names = {"off", "on"};
  Evaluation two;
  two.samples = 4;
  two.classes = {{3, 2, 2}, {1, 2, 1}};
  two.confusion = {{{0, 0}, 2}, {{0, 1}, 1}, {{1, 1}, 1}};
  const std::string table = evaluation_table(card, two);
  CHECK(table.find("75.00 %") != std::string::npos);
  CHECK(table.find("off          3    100.0 %   66.7 %") != std::string::npos);
  CHECK(table.find("on                  .   1") != std::string::npos);
  CHECK(evaluation_json(card, two).find("\"predicted\": \"on\"") != std::string::npos);

  Evaluation many;
  many.samples = 3;
  many.classes.resize(30);
  many.confusion = {{{7, 8}, 2}, {{9, 9}, 1}};
  CHECK(evaluation_table({}, many).find("MOST FREQUENT MISTAKES") != std::string::npos);
}

}  // namespace model_options_test
}  // namespace signet::test
