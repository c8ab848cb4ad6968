#include "core/rules/weight_decay.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/rule_jobs.hpp"

namespace signet {

namespace weight_decay_test {

/// The parameters are 10, 20, 30, and the second one is frozen.
std::vector<float> decayed(const std::string& lines, const VoteTerms& terms) {
  WeightDecay decay(*test::job_with(lines));
  decay.use_terms(terms);
  FrozenPart frozen;
  frozen.add(1, 1);
  std::vector<float> vector{1, 1};
  decay.add_to(vector, std::vector<float>{10, 20, 30}, frozen);
  return vector;
}

TEST_CASE("the default weight decay falls with the number of samples", "[rules]") {
  const auto of = [](const std::string& lines, double samples) {
    return default_weight_decay(*test::job_with(lines), samples);
  };
  CHECK(of("", 60'000) == 5e-5F);
  CHECK(of("", 100) == 1e-3F);
  CHECK(of("rate.horizon = 'open'", 1e7) == 1e-4F);
  CHECK(of("training.weight_decay = 0", 100) == 0);
  CHECK(of("vote.feedback = 'none'", 100) == 0);
  Job ramped = *test::job_with("");
  ramped.model.layers.insert(ramped.model.layers.begin(), {.kind = LayerKind::Ramps, .units = 4});
  CHECK(default_weight_decay(ramped, 60'000) == 1e-4F);
  CHECK(default_weight_decay(ramped, 100) == 2e-3F);
  Job trained = *test::job_with("");
  trained.start = "trained.safetensors";
  CHECK(default_weight_decay(trained, 100) == 0);
}

TEST_CASE("weight decay adds the voted parameters, by the job or else by the terms", "[rules]") {
  VoteTerms terms;
  CHECK(decayed("", terms) == std::vector<float>{1, 1});
  terms.weight_decay = 0.5F;
  CHECK(decayed("", terms) == std::vector<float>{6, 16});
  CHECK(decayed("training.weight_decay = 0", terms) == std::vector<float>{1, 1});
  CHECK(decayed("training.weight_decay = 0.25", terms) == std::vector<float>{3.5, 8.5});
}

}  // namespace weight_decay_test
}  // namespace signet
