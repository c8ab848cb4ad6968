// predict_log MODEL DATA [--coverage SHARE] [--known FILE] [--warn yes]: prints each prediction of
// the library as a line with tabs between its members.
#include <iostream>
#include <string>
#include <vector>

#include <signet/predictions.hpp>

namespace {

template <typename T>
void print_list(const std::vector<T>& values) {
  std::cout << '\t';
  for (const T& value : values) std::cout << value << ' ';
}

void print(const signet::Prediction& one) {
  std::cout << one.file << '\t' << one.line << '\t' << one.group << '\t' << one.time << '\t'
            << one.threshold.value_or(0) << '\t' << one.is_anomaly << '\t' << one.alarm;
  for (const auto& numbers : {one.values, one.low, one.high}) print_list(numbers);
  for (const auto& texts : {one.forecast_times, one.sources, one.causes}) print_list(texts);
  std::cout << '\n';
}

}  // namespace

int main(int count, char** arguments) try {
  const std::vector<std::string> words(arguments, arguments + count);
  signet::PredictionOptions options;
  for (std::size_t i = 3; i + 1 < words.size(); i += 2) {
    if (words[i] == "--coverage") options.coverage = std::stod(words[i + 1]);
    if (words[i] == "--known") options.known = words[i + 1];
    if (words[i] == "--warn") options.warn = [](const std::string& text) { std::cerr << text; };
  }
  signet::Model model(words.at(1));
  std::cout.precision(9);
  signet::predict_log(model, words.at(2), print, options);
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
