// predict_file MODEL DATA: prints the samples that the library reads in one line, and its outputs
// in a second one.
#include <cstdio>
#include <iostream>
#include <vector>

#include <signet/input.hpp>

int main(int count, char** arguments) try {
  if (count != 3) return 2;
  signet::Model model(arguments[1]);
  const std::vector<float> samples = signet::read_samples(model, arguments[2]);
  for (const std::vector<float>& values : {samples, model.predict(samples)}) {
    for (const float value : values) std::printf("%.9g ", static_cast<double>(value));
    std::printf("\n");
  }
  return 0;
} catch (const signet::SignetError& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
