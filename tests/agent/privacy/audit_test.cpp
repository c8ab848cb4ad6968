// An attacker who knows everything but the randomness tries to detect a planted sample. Its error
// rates give a lower bound of epsilon (Jagielski, Ullman and Oprea, arXiv:2006.07709).
#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <vector>

#include "agent/trainer/private_gradient.hpp"
#include "core/data/dataset.hpp"
#include "tests/agent/privacy/private_jobs.hpp"

namespace signet {
namespace audit_test {

constexpr int kTrials = 20'000;

/// The limit of a share at three deviations, by Wilson's interval. `side` is +1 or -1.
double share_limit(std::ptrdiff_t hits, double side) {
  const double z = 3 * side, share = static_cast<double>(hits) / kTrials, extra = z * z / kTrials;
  return (share + extra / 2 + z * std::sqrt((share * (1 - share) + extra / 4) / kTrials)) /
         (1 + extra);
}

class Audit {
 public:
  /// The values that a board votes on; `planted` is null if it lacks the sample.
  using Gradient = std::function<std::span<const float>(const Dataset* planted)>;

  Audit(int rounds, double sample_rate)
      : job(test::job_of(test::private_job_text(1, rounds) +
                         "privacy.sample_rate = " + std::to_string(sample_rate))),
        plan(privacy_plan(job).value_or(PrivacyPlan())),
        space(*Workspace::create(job.model)),
        direction_(x.size()) {
    planted.gather(std::vector<std::size_t>{0}, {}, batch);
    space.network.loss_and_gradient(x, batch.view(), 0, direction_);
  }

  double epsilon_found(const Gradient& gradient) const {
    std::vector<double> with = scores(gradient, &planted), without = scores(gradient, nullptr);
    std::ranges::sort(without, std::greater());
    double found = 0;
    for (const std::size_t rank : {0U, 20U, 200U, 2000U}) {
      const auto above = [limit = without[rank]](double score) { return score > limit; };
      const double hits = share_limit(std::ranges::count_if(with, above), -1) - plan.delta;
      const double false_alarms = share_limit(std::ranges::count_if(without, above), 1);
      found = std::max(found, std::log(std::max(hits, 1e-9) / false_alarms));
    }
    return found;
  }

  Job job;
  PrivacyPlan plan;
  Workspace space;
  std::vector<float> x = std::vector<float>(21);
  Dataset planted{{6}, std::vector<float>(6, 100), {0}, {}};
  Batch batch;
  SecretRandom random = SecretRandom::for_tests(1);

 private:
  std::vector<double> scores(const Gradient& gradient, const Dataset* data) const {
    std::vector<double> all(kTrials);
    for (double& score : all)
      for (std::uint64_t vote = 0; vote < plan.votes; ++vote)
        score += double{
            std::inner_product(direction_.begin(), direction_.end(), gradient(data).begin(), 0.0F)};
    return all;
  }

  std::vector<float> direction_;
};

double audit_with_noise(Audit& audit, double share_of_noise) {
  const Normalisation none;
  const Mechanism mechanism{audit.plan.mechanism.sample_rate,
                            share_of_noise * audit.plan.mechanism.noise};
  return audit.epsilon_found([&](const Dataset* data) {
    return private_gradient(mechanism, audit.job.model, audit.x, {data, none}, audit.random,
                            audit.space, {})
        .values;
  });
}

TEST_CASE("an audit with a planted sample finds less than the promised epsilon", "[privacy]") {
  Audit whole(1, 1), sampled(4, 0.25);
  for (Audit* audit : {&whole, &sampled}) {
    const double found = audit_with_noise(*audit, 1);
    CAPTURE(found);
    CHECK(found < 1);
    CHECK(found > 0.1);  // the sample does take part
  }
}

TEST_CASE("the audit fails without the noise, with less noise, and without clipping", "[privacy]") {
  Audit audit(1, 1);
  CHECK(audit_with_noise(audit, 0.33) > 1);
  std::vector<float> sum(audit.x.size()), own(audit.x.size());
  CHECK(audit.epsilon_found([&](const Dataset* data) {
    std::ranges::fill(sum, 0.0F);
    if (data != nullptr)
      audit.space.network.add_clipped_gradients(audit.x, audit.batch.view(), 0, 1, sum);
    return std::span<const float>(sum);
  }) > 5);
  CHECK(audit.epsilon_found([&](const Dataset* data) {
    audit.random.fill_normal(sum);
    if (data == nullptr) return std::span<const float>(sum);
    audit.space.network.loss_and_gradient(audit.x, audit.batch.view(), 0, own);
    for (std::size_t i = 0; i < sum.size(); ++i)
      sum[i] += own[i] / static_cast<float>(audit.plan.mechanism.noise);
    return std::span<const float>(sum);
  }) > 5);
}

}  // namespace audit_test
}  // namespace signet
