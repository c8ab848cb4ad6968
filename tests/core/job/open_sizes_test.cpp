#include "core/job/open_sizes.hpp"

#include <array>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {
namespace open_sizes_test {

using Sizes = std::vector<std::size_t>;
using Names = std::vector<std::string>;

constexpr const char* kHead = R"([{ type = "dense", units = 8 }, { type = "dense" }])";

Result<Job> parsed(const std::string& keys, const std::string& layers = kHead) {
  return parse_job("name = \"open\"\nmodel.layers = " + layers + "\n" + keys, "job.toml");
}
Job job_of(const std::string& keys, const std::string& layers = kHead) {
  const auto job = parsed(keys, layers);
  INFO((job ? "" : job.error().message));
  REQUIRE(job);
  return *job;
}
Job table_job(const std::string& more = "") {
  return job_of("data.format = \"csv\"\ndata.label = \"state\"\n" + more);
}
Job sized(const Job& job, const std::vector<DataSizes>& boards, const DataSizes& test = {}) {
  const auto done = with_sizes(job, boards, test);
  INFO((done ? "" : done.error().message));
  REQUIRE(done);
  CHECK_FALSE(has_open_sizes(*done));
  const auto again = parse_job(canonical_text(*done), "saved");
  REQUIRE(again);
  CHECK(*again == *done);
  return *done;
}
bool refuses(const Job& job, const DataSizes& board, const std::string& words) {
  const auto done = with_sizes(job, std::array{board});
  return !done && done.error().message.find(words) != std::string::npos;
}

TEST_CASE("the last layer has the classes, targets or inputs that the job states", "[core][job]") {
  const std::string table = "data.format = \"csv\"\nmodel.input = [5]\n";
  const Job classes = job_of(table + "data.label = \"y\"\ndata.classes = [\"a\", \"b\", \"c\"]");
  const Job targets =
      job_of(table + "model.loss = \"mean_squared_error\"\ndata.targets = [\"p\", \"q\"]");
  const Job inputs = job_of(table + "model.loss = \"reconstruction\"");
  CHECK(classes.model.layers.back().units == 3);
  CHECK(targets.model.layers.back().units == 2);
  CHECK(inputs.model.layers.back().units == 5);
  for (const Job& job : {classes, targets, inputs}) CHECK_FALSE(has_open_sizes(job));
}

TEST_CASE("only the last layer may leave out its units", "[core][job]") {
  const auto job = parsed("data.classes = 2", R"([{ type = "dense" }, { type = "dense" }])");
  REQUIRE_FALSE(job);
  CHECK(job.error().message.find("model.layers[0].units: is missing in this dense layer") !=
        std::string::npos);
}

TEST_CASE("an open job gets the usual shape, and the classes of all boards and the test data",
          "[core][job]") {
  const Job open = table_job();
  REQUIRE(has_open_sizes(open));
  const auto sent = parse_job(canonical_text(open), "welcome");
  REQUIRE(sent);
  CHECK(has_open_sizes(*sent));
  CHECK(sent->data.gathers_classes);
  const Job job =
      sized(open, {{{4}, {"on"}}, {{3}, {"off", "on"}}, {{3}, {"idle"}}}, {{9}, {"broken"}});
  CHECK(job.model.input == Sizes{3});
  CHECK(job.model.outputs == 4);
  CHECK(job.model.layers.back().units == 4);
  CHECK(job.normalise == Normalise::Feature);
}

TEST_CASE("numbered labels give as many classes as the largest one needs", "[core][job]") {
  const Job job = sized(job_of(""), {{{28, 28}, {}, 7}, {{28, 28}, {}, 10}});
  CHECK(job.data.classes == 10);
  CHECK(job.model.input == Sizes{784});
}

TEST_CASE("a shape gets the form that the first layer needs", "[core][job]") {
  const auto input = [](const std::string& first, const Sizes& shape) {
    const std::string layers = "[{ " + first + R"( }, { type = "flatten" }, { type = "dense" }])";
    return sized(job_of("data.classes = 2", layers), {{shape}}).model.input;
  };
  CHECK(input(R"(type = "conv2d", channels = 2, kernel = 3)", {8, 9}) == Sizes{1, 8, 9});
  CHECK(input(R"(type = "conv1d", channels = 2, kernel = 3)", {8, 9}) == Sizes{8, 1, 9});
  CHECK(input(R"(type = "conv1d", channels = 2, kernel = 3)", {9}) == Sizes{1, 1, 9});
  CHECK(input(R"(type = "dense", units = 3)", {3, 1, 24}) == Sizes{72});
}

TEST_CASE("the words of all boards become inputs", "[core][job]") {
  const Job job = sized(table_job("data.categories = [\"site\"]"),
                        {{{2}, {"a"}, 0, {{"site", {"south"}}}},
                         {{2}, {"b"}, 0, {{"site", {"north", "south"}}, {"other", {"x"}}}}});
  CHECK(job.data.table.categories.at(0).words == Names{"north", "south"});
  CHECK(job.model.input == Sizes{4});
  for (const auto& [rows, inputs] : {std::pair{"3", 18U + 2 * 3}, {"16", 18U + 2 * 2}}) {
    const std::string keys =
        "data.categories = [\"site\"]\ndata.derive = \"statistics\"\ndata.window.rows = ";
    CHECK(sized(table_job(keys + rows), {{{18}, {"a", "b"}, 0, {{"site", {"north", "south"}}}}})
              .model.input == Sizes{inputs});
  }
}

TEST_CASE("sizes that give no model are refused with the key to set", "[core][job]") {
  CHECK(refuses(table_job(), {{3}, {"on"}}, "data.classes: the boards have only 'on'"));
  CHECK(refuses(table_job(), {{70'000}, {"a", "b"}}, "model.input: the samples have the shape"));
  CHECK(refuses(table_job(), {{}, {"a", "b"}}, "model.input: the input shape cannot be inferred"));
  CHECK(refuses(table_job("data.categories = [\"site\"]"), {{3}, {"a", "b"}},
                "the column 'site' has no values on any board"));
  const Job wide = job_of("data.classes = 2", R"([{ type = "conv1d", channels = 2, kernel = 9 },
                                                  { type = "flatten" }, { type = "dense" }])");
  CHECK(refuses(wide, {{4}}, "the samples have the shape 1x1x4: "));
  CHECK_FALSE(check_sizes({{3}, {}, 0, {{"site", Names(kCategoryWordsMax + 1, "x")}}}));
  CHECK(check_sizes({{3}, {"a"}, 0, {{"site", {"x"}}}}));
}

TEST_CASE("an open job continues its saved run with the sizes of that run", "[core][job]") {
  const Job open = table_job("data.categories = [\"site\"]");
  const Job saved = sized(open, {{{2}, {"a", "b", "c"}, 0, {{"site", {"north", "south"}}}}});
  const Job again = continued(open, saved);
  CHECK_FALSE(has_open_sizes(again));
  CHECK(changed_keys(saved, again) == Names{});
  CHECK(has_open_sizes(continued(table_job("data.categories = [\"room\"]"), saved)));
}

}  // namespace open_sizes_test
}  // namespace signet
