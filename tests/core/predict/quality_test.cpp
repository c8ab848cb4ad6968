#include "core/predict/quality.hpp"

#include <cmath>

#include "tests/support/catch.hpp"

namespace signet {
namespace quality_test {

/// A model on 900 samples of "ok", 90 of "worn" and 10 of "broken".
Quality of_counts(const std::vector<ClassCounts>& counts) {
  const std::vector<std::string> names{"ok", "worn", "broken", "unused"};
  Quality quality;
  quality.accuracy =
      static_cast<double>(counts[0].correct + counts[1].correct + counts[2].correct) / 1000;
  add_classes(
      counts, [&](std::size_t label) { return names[label]; }, quality);
  add_warnings(quality);
  return quality;
}

bool warns(const Quality& quality, const char* words) {
  return quality.warnings.size() == 1 && quality.warnings[0].find(words) != std::string::npos;
}

TEST_CASE("a classifier is compared with the most frequent class", "[core][predict]") {
  const Quality good = of_counts({{900, 910, 890}, {90, 90, 72}, {10, 0, 0}, {}});
  CHECK(good.trivial == "always 'ok'");
  CHECK(good.trivial_accuracy == 0.9);
  CHECK(good.classes == 3);
  REQUIRE(good.rare_classes.size() == 2);
  CHECK(good.rare_classes[0].name == "broken");
  CHECK_FALSE(good.rare_classes[0].precision);
  CHECK(good.rare_classes[1].recall == 0.8);
  CHECK(good.rare_classes[1].precision == 0.8);
  CHECK(good.warnings.empty());
  CHECK(warns(of_counts({{900, 1000, 900}, {90, 0, 0}, {10, 0, 0}}),
              "no better than the trivial answer (always 'ok')"));
  CHECK(warns(of_counts({{900, 760, 750}, {90, 200, 80}, {10, 40, 9}}), "finds rare classes"));
  CHECK(of_counts({{1000, 1000, 1000}, {}, {}}).warnings.empty());
}

TEST_CASE("a loss is compared with the trivial one, and with that of the start",
          "[core][predict]") {
  const auto judged = [](double loss, std::optional<double> trivial, std::optional<double> start) {
    Quality quality;
    quality.loss = loss;
    quality.trivial_loss = trivial;
    quality.start_loss = start;
    add_warnings(quality);
    return quality;
  };
  CHECK(judged(1.04, 2, 1).warnings.empty());
  CHECK(judged(1, 0, {}).warnings.empty());
  CHECK(judged(NAN, {}, {}).warnings.empty());
  CHECK(warns(judged(1.06, 2, 1), "worse than before training"));
  CHECK(warns(judged(2, 2, {}), "no better than the trivial answer"));
  CHECK(warns(judged(NAN, 2, {}), "no better than the trivial answer"));
}

}  // namespace quality_test
}  // namespace signet
