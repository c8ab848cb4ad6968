#include "core/predict/predict_options.hpp"

#include "core/base/text.hpp"
#include "core/predict/intervals/intervals.hpp"

namespace signet {
namespace predict_options_detail {

/// A number or a percentage.
std::optional<double> share_of(const char* option, const std::optional<std::string>& given,
                               std::string& errors, bool (*is_allowed)(double),
                               const char* allowed) {
  if (!given) return std::nullopt;
  const bool percent = given->ends_with('%');
  std::optional<double> share;
  parse_number(option, given->substr(0, given->size() - (percent ? 1 : 0)), share, errors);
  if (share && percent) *share /= 100;
  if (share && !is_allowed(*share))
    append_line(errors,
                std::string(option) + ": is " + quoted_text(*given) + "; allowed: " + allowed);
  return share;
}

}  // namespace predict_options_detail

Result<PredictOptions> checked(const PredictArguments& arguments) {
  PredictOptions options = arguments.options;
  if (!arguments.data.empty()) {
    options.data = arguments.data.front();
    options.others.assign(arguments.data.begin() + 1, arguments.data.end());
  }
  using predict_options_detail::share_of;
  std::string errors;
  options.false_alarms = share_of(
      "--false-alarms", arguments.false_alarms, errors,
      [](double share) { return share > 0 && share < 1; },
      "a share above 0 and below 1, such as 1% or 0.01");
  options.coverage = share_of(
      "--coverage", arguments.coverage, errors,
      [](double share) { return share >= kCoverageMin && share <= kCoverageMax; },
      "a share from 50% to 99%, such as 80% or 0.8");
  check_encoding_option(options.encoding, errors);
  if (!errors.empty()) return Error{ErrorKind::Malformed, errors};
  return options;
}

}  // namespace signet
