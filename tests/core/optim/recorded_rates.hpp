// What the controllers of release 0.9 answer in recorded_rates_test.cpp, with glibc 2.36 on x86-64.
// Other values mean that saved runs continue differently after an upgrade.
#pragma once

#include <cstdint>

#include "core/optim/rate_controller.hpp"

namespace signet::recorded_rates_test {

using enum ControllerKind;
using enum VotesOn;
using enum StartKind;

struct Record {
  ControllerKind controller;
  VotesOn votes;
  StartKind start;
  std::uint64_t bits;
  double sum;
};

inline constexpr std::uint64_t kLibmBits = 0x043016a3b4c6aab4;

inline constexpr Record kRecords[] = {
    {Guarded, Gradients, Random, 0x43844f10b95ab159, -6305.95516},
    {Guarded, Gradients, Given, 0xb469fd7a0d1bf38f, 5063.40538},
    {Guarded, Gradients, GivenWithCarry, 0xd3f8a2fca9193342, -23031.53006},
    {Guarded, ProbedGradients, Random, 0x0537b1e7ef82b4d1, 23625.67385},
    {Guarded, ProbedGradients, Given, 0x0537b1e7ef82b4d1, 23625.67385},
    {Guarded, ProbedGradients, GivenWithCarry, 0x7fcbd63809c29236, -185.15476},
    {Guarded, NoisedGradients, Random, 0xe2f1960e822fc5fc, 190763.24255},
    {Guarded, NoisedGradients, Given, 0xe2f1960e822fc5fc, 190763.24255},
    {Guarded, NoisedGradients, GivenWithCarry, 0xe2f1960e822fc5fc, 190763.24255},
    {Paper, Gradients, Random, 0x2130dc8144340c7d, -33673.88353},
    {Paper, Gradients, Given, 0x2130dc8144340c7d, -33673.88353},
    {Paper, Gradients, GivenWithCarry, 0x2130dc8144340c7d, -33673.88353},
    {Paper, ProbedGradients, Random, 0xb231635aab49d2eb, -31022.32279},
    {Paper, ProbedGradients, Given, 0xb231635aab49d2eb, -31022.32279},
    {Paper, ProbedGradients, GivenWithCarry, 0xb231635aab49d2eb, -31022.32279},
    {Paper, NoisedGradients, Random, 0x2130dc8144340c7d, -33673.88353},
    {Paper, NoisedGradients, Given, 0x2130dc8144340c7d, -33673.88353},
    {Paper, NoisedGradients, GivenWithCarry, 0x2130dc8144340c7d, -33673.88353},
    {Fixed, Gradients, Random, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, Gradients, Given, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, Gradients, GivenWithCarry, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, ProbedGradients, Random, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, ProbedGradients, Given, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, ProbedGradients, GivenWithCarry, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, NoisedGradients, Random, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, NoisedGradients, Given, 0x445a9f5baddd5744, -62059.27373},
    {Fixed, NoisedGradients, GivenWithCarry, 0x445a9f5baddd5744, -62059.27373},
    {InverseSqrt, Gradients, Random, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, Gradients, Given, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, Gradients, GivenWithCarry, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, ProbedGradients, Random, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, ProbedGradients, Given, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, ProbedGradients, GivenWithCarry, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, NoisedGradients, Random, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, NoisedGradients, Given, 0xc012dd140d9f0993, -97875.86674},
    {InverseSqrt, NoisedGradients, GivenWithCarry, 0xc012dd140d9f0993, -97875.86674},
    {Cosine, Gradients, Random, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, Gradients, Given, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, Gradients, GivenWithCarry, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, ProbedGradients, Random, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, ProbedGradients, Given, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, ProbedGradients, GivenWithCarry, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, NoisedGradients, Random, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, NoisedGradients, Given, 0xb0fb77747a49717e, -64820.89928},
    {Cosine, NoisedGradients, GivenWithCarry, 0xb0fb77747a49717e, -64820.89928},
};

}  // namespace signet::recorded_rates_test
