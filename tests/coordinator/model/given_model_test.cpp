#include "coordinator/model/given_model.hpp"

#include "core/job/job_card.hpp"
#include "core/model/file/trained_model.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace given_model_test {

using Names = std::vector<std::string>;
using Values = std::vector<float>;

/// One dense layer of `units` over two columns; `data` are further keys.
Job job_with(const std::string& data, std::size_t units, const std::string& input = "[2]") {
  const bool regression = data.find("targets") != std::string::npos;
  auto job = parse_job(
      "name = 'j'\n[data]\nformat = 'csv'\n" + std::string(regression ? "" : "label = 'y'\n") +
          data + "\n[model]\nstart = 'old.safetensors'\ninput = " + input +
          (regression ? "\nloss = 'mean_squared_error'" : "") +
          "\nlayers = [{ type = 'flatten' }, { type = 'dense', units = " + std::to_string(units) +
          " }]\n",
      "job.toml");
  INFO((job ? "" : job.error().message));
  REQUIRE(job);
  return *job;
}

/// A run of `job` on data with the normalisation `run`, which starts from the result of `earlier`.
/// The parameters of that model are 0, 1, 2, ...
struct Continued {
  Continued(const Job& earlier, const Normalisation& trained_with, const Job& job,
            Normalisation of_data)
      : run(std::move(of_data)) {
    ModelCard card = model_card(earlier);
    add_data(trained_with, card);
    const auto before = Network::create(earlier.model), network = Network::create(job.model);
    Values counted(before->dimension());
    for (std::size_t i = 0; i < counted.size(); ++i) counted[i] = static_cast<float>(i);
    const Bytes file = to_model_file(card, before->blocks(), counted);
    auto given = load_given_model(job, "job.toml", *network,
                                  [&](const std::string&) -> Result<Bytes> { return file; });
    REQUIRE(given);
    parameters = given->parameters;
    for (const std::string& line : given->reservations) warnings += line;
    for (const Note& note : keep_start_terms(given->terms, job.model.outputs, run))
      warnings += note.text;
  }
  bool warns(const char* words) const { return warnings.find(words) != std::string::npos; }

  Normalisation run;
  Values parameters;
  std::string warnings;
};

Normalisation columns(Names names, Values mean, Values deviation) {
  return {std::move(mean), std::move(deviation), {}, {}, std::move(names)};
}

Normalisation classes(Names names) {
  return {{}, {}, {}, {}, {}, std::move(names)};
}

TEST_CASE("a run keeps the normalisation and the column order of its starting model", "[start]") {
  const Job job =
      GENERATE(job_with("classes = 2\nnormalise = 'feature'", 2),
               job_with("classes = 2\nnormalise = 'feature'\nwindow = { rows = 3 }", 2, "[2, 3]"));
  const Normalisation old = columns({"u", "v"}, {1, 2}, {3, 4});
  const Continued next(job, old, job, columns({"v", "u"}, {5, 6}, {7, 8}));
  CHECK(next.run == old);
  CHECK(next.warnings.empty());
  const Continued unscaled(job, columns({"u", "v"}, {}, {}), job, old);
  CHECK(unscaled.run == columns({"u", "v"}, {}, {}));
}

TEST_CASE("a column that the starting model lacks is normalised by the new data", "[start]") {
  const Job job = job_with("classes = 2\nnormalise = 'feature'", 2);
  const Continued next(job, columns({"u", "v"}, {1, 2}, {3, 4}), job,
                       columns({"V", "w"}, {5, 6}, {7, 8}));
  CHECK(next.run == columns({"w", "V"}, {6, 2}, {8, 4}));
  CHECK(next.warns("trained on the columns 'u', 'v', but this run has 'w', 'V'"));
}

TEST_CASE("a run warns if its data do not suit the starting model's normalisation", "[start]") {
  const Job job = job_with("classes = 2\nnormalise = 'feature'", 2);
  const Normalisation old = columns({"u", "v"}, {1, 2}, {3, 4});
  CHECK(Continued(job, old, job, columns({"u", "v"}, {1, 273}, {3, 4})).warns("values of 'v'"));
  const Continued raw(job, old, job_with("classes = 2\nnormalise = 'none'", 2),
                      columns({"v", "u"}, {}, {}));
  CHECK(raw.run == columns({"u", "v"}, {}, {}));
  CHECK(raw.warns("data.normalise is \"none\""));
}

TEST_CASE("gathered classes keep the outputs that they have in the starting model", "[start]") {
  const Job job = job_with("classes = 'gather'", 3);
  const auto after = [&](Names old, Names found) {
    return Continued(job, classes(std::move(old)), job, classes(std::move(found))).run.classes;
  };
  CHECK(after({"high", "low"}, {"even", "high", "low"}) == Names{"high", "low", "even"});
  CHECK(after({"high", "low"}, {"low"}) == Names{"high", "low"});
  CHECK(after({"a", "b", "c"}, {"b", "c", "d"}) == Names{"d", "b", "c"});
  CHECK(after({"a", "b"}, {"x", "y"}) == Names{"x", "y"});
}

TEST_CASE("the last layer of a starting model follows the job's list of classes", "[start]") {
  const Continued next(job_with("classes = ['a', 'b', 'c']", 3), {},
                       job_with("classes = ['c', 'x', 'a']", 3), {});
  CHECK(next.parameters == Values{4, 5, 2, 3, 0, 1, 8, 7, 6});
}

TEST_CASE("targets keep their rows and scales of the starting model", "[start]") {
  const Job earlier = job_with("targets = ['p', 'q']", 2);
  const Normalisation old{{0}, {1}, {100, 200}, {10, 20}}, of_data{{0}, {1}, {7, 8}, {2, 3}};
  const Continued swapped(earlier, old, job_with("targets = ['q', 'p']", 2), of_data);
  CHECK(swapped.parameters == Values{2, 3, 0, 1, 5, 4});
  CHECK(swapped.run == Normalisation{{0}, {1}, {200, 100}, {20, 10}});
  const Continued other(earlier, old, job_with("targets = ['q', 'r']", 2), of_data);
  CHECK(other.run == Normalisation{{0}, {1}, {200, 8}, {20, 3}});
  CHECK(other.warns("predicts 'p', 'q', but this run predicts 'q', 'r'"));
  CHECK(Continued(earlier, {{0}, {1}}, earlier, of_data).run.target_mean.empty());
}

}  // namespace given_model_test
}  // namespace signet
