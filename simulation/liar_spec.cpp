#include "simulation/liar_spec.hpp"

#include <array>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace {

constexpr std::array<std::pair<std::string_view, LieKind>, 7> kLies = {
    {{"flip", LieKind::Flip},
     {"random", LieKind::Random},
     {"constant", LieKind::Constant},
     {"collude", LieKind::Collude},
     {"bias", LieKind::Bias},
     {"reverse", LieKind::Reverse},
     {"boast", LieKind::Boast}}};

}  // namespace

Result<LiarSpec> parse_liars(std::string_view text) {
  const auto colon = text.find(':');
  const auto share = from_text<double>(text.substr(0, colon));
  if (share && *share >= 0 && *share <= 1 && colon != std::string_view::npos)
    for (const auto& [name, kind] : kLies)
      if (text.substr(colon + 1) == name) return LiarSpec{*share, kind};
  return Error{
      ErrorKind::Malformed,
      "is " + quoted_text(text) +
          "; expected SHARE:KIND, such as 0.33:flip. SHARE is the fraction of agents that lie (0 "
          "to 1); KIND is one of flip, random, constant, collude, bias, reverse, boast"};
}

std::string to_text(const LiarSpec& spec) {
  for (const auto& [name, kind] : kLies)
    if (kind == spec.kind) return config::toml_number(spec.share) + ":" + std::string(name);
  SIGNET_CHECK(false, "every lie has a name");
}

// Without the addition, 0.29 of 100 would be 28 because of rounding.
std::size_t count_liars(const LiarSpec& spec, std::size_t agents) {
  return static_cast<std::size_t>(std::floor(spec.share * static_cast<double>(agents) + 1e-9));
}

}  // namespace signet
