#include "core/predict/predict_options.hpp"

#include "core/base/text.hpp"

namespace signet {

Result<PredictOptions> checked(const PredictArguments& arguments) {
  PredictOptions options = arguments.options;
  if (!arguments.data.empty()) {
    options.data = arguments.data.front();
    options.others.assign(arguments.data.begin() + 1, arguments.data.end());
  }
  if (!arguments.false_alarms) return options;
  std::string text = *arguments.false_alarms, message;
  const bool percent = text.ends_with('%');
  if (percent) text.pop_back();
  parse_number("--false-alarms", text, options.false_alarms, message);
  if (!message.empty()) return Error{ErrorKind::Malformed, message};
  if (percent) *options.false_alarms /= 100;
  if (*options.false_alarms > 0 && *options.false_alarms < 1) return options;
  return Error{ErrorKind::Malformed, "--false-alarms: is " + quoted_text(*arguments.false_alarms) +
                                         "; allowed: a share above 0 and below 1, such as 1% or "
                                         "0.01"};
}

}  // namespace signet
