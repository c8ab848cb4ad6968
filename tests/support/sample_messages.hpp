#pragma once

#include <vector>

#include "core/wire/codec.hpp"
#include "tests/support/sign_patterns.hpp"

namespace signet::test {

inline constexpr std::size_t kSampleDimension = 1003;

/// One message of every kind, each field with a value of its own. The views live as long as the
/// static vectors in here.
inline std::vector<Message> sample_messages() {
  static const SignVector signs = random_signs(kSampleDimension, 1);
  static const SignVector plane = random_signs(kSampleDimension, 2);
  static const Bytes chunk(1000, std::byte{0x5a});
  const RunId run{0x1122334455667788};
  const ExternalTensors tensors{{{"words", {3, 2}, {0.5F, 0}, 2}, {"scale", {}}},
                                {{"running_var", {2}, {1, 4}}},
                                32,
                                TensorMatching::ByName};
  const VoteTerms carry{true, true, 1e-4F, 6000, std::vector<std::uint8_t>(16, 120)};
  const DataSizes sizes{{3, 1, 24}, {"off", "on"}, 7, {{"wind", {"N", "S"}}, {"site", {}}}};
  Hello slow;
  slow.data.slow_rows = 750;
  slow.data.left_out_percent = 96;
  VoteTerms rotated{.step = 0.01F, .reset = {30}, .by_tensor = true};
  const Welcome rotated_welcome{1, {7}, run, "", true, {42}, {}, "", 43, 0, rotated};
  rotated.receipt = {AgentSet::of(std::vector<AgentId>{{1}, {2}, {7}}), 0.5F, 0.125F};
  Vote rotated_vote{run, {42}, 0xfeed, 1, 0, 1, 640, Abstention::None, "", signs.bytes(), {}};
  rotated_vote.history = {{30}, 11};
  Vote not_finite{run, {42}, 0xfeed, 0, 0, 0, 64, Abstention::NotFinite, "loss is NaN", {}, {}};
  not_finite.hindrance = Hindrance::Other;
  return {
      Hello{1,
            2,
            "kitchen",
            "signet 0.1.0",
            run,
            {41},
            0xabcdef,
            true,
            {123, {1.5, 2}, {0.25, 4}, {}, {}, {}, {}, 0, {}, {}, {}, {}, 60'000}},
      Welcome{1,
              {7},
              run,
              "name = \"job\"\n",
              true,
              {42},
              {{0.5F}, {2.0F}},
              "kitchen",
              43,
              0,
              {.compare = true, .weight_decay = 0.5F}},
      Refuse{RefusalReason::LateVote, "round 41 is closed", {42}, 1, 1},
      Vote{run,
           {42},
           0xfeed,
           1.5F,
           0.5F,
           2.25F,
           64,
           Abstention::None,
           "",
           signs.bytes(),
           plane.bytes(),
           0.75F},
      Vote{run, {42}, 0xfeed, 1.5F, 0.5F, 2.25F, 64, Abstention::None, "", signs.bytes(), {}},
      not_finite,
      Update{run, {42}, 3e-4F, 0xbeef, 2000, 4, signs.bytes(), plane.bytes()},
      CatchUpRequest{run, true, {40}, 0xdead, {32}, 3},
      SnapshotChunk{run, {32}, 0xd1ce, 3, 9, chunk},
      Heartbeat{run, {42}, Activity::Training, true, 51.5F, 0.25F},
      Goodbye{run, GoodbyeReason::Finished, "done", {43}, 0xf00d, 1000, 2000},
      CatchUpRequest{run, true, {40}, 0xdead, {}, 0, {44}},
      Holdout{run, {42}, 0xfeed, {6, 4, 2.5, {4, 2}, {3, 1}, {3, 1, 0, 1}}},
      Holdout{run, {42}, 0xfeed, {6, 0, 2.5, {}, {}, {}}},
      Update{run,
             {42},
             3e-4F,
             0xbeef,
             2000,
             4,
             signs.bytes(),
             {},
             true,
             {.compare = true, .weight_decay = 0.5F}},
      Tensors{run, {42}, 0xfeed, tensors},
      Hello{1, 1, "kitchen", "", run, {41}, 0, false, {}, true},
      Welcome{1, {7}, run, "", true, {42}, {}, "", 43, 0, {}, tensors},
      Update{run, {42}, 3e-4F, 0xbeef, 2000, 4, signs.bytes(), {}, false, {}, true},
      Holdout{
          run, {42}, 0xfeed, {6, 0, 2.5, {}, {}, {}, {.loss = 1.25, .mean_error = 0.75}, {}, 1.5}},
      Hello{1, 1, "kitchen", "", run, {41}, 0, false, {}, false, 9},
      Hello{1, 1, "kitchen", "", run, {41}, 0, false, {}, false, 0, {}, true},
      Welcome{1, {7}, run, "", true, {42}, {}, "", 43, 0, carry},
      Vote{run,
           {42},
           0xfeed,
           1,
           1,
           1,
           64,
           Abstention::None,
           "",
           signs.bytes(),
           {},
           {},
           0.25F,
           {3, 128},
           77},
      Update{run, {42}, 3e-4F, 0xbeef, 2000, 4, signs.bytes(), {}, false, carry},
      Holdout{run, {42}, 0xfeed, {6, 0, 2.5, {}, {}, {}, {}, {0, 4, 2}}},
      Hello{1, 1, "kitchen", "", {}, {}, 0, false, {}, false, kJobVersion, sizes},
      Vote{run,
           {42},
           0xfeed,
           0,
           0,
           0,
           0,
           Abstention::BudgetSpent,
           "spent",
           {},
           {},
           {},
           {},
           {},
           0,
           2.5F,
           {},
           {},
           Hindrance::Other},
      FileRequest{"0123abcd", 3},
      FileChunk{"0123abcd", 3, 9, chunk},
      Welcome{1, {7}, run, "", true, {42}, {}, "", 43, 0.1, {}, {}, false, true},
      Holdout{run, {42}, 0xfeed, {6, 0, 2.5, {}, {}, {}}, true},
      Welcome{1, {7}, run, "", false, {}, {}, "", 0, 0, {}, {}, false, false, true},
      Refuse{RefusalReason::DataMismatch, "other columns", {}, 1, 1, true},
      Refuse{RefusalReason::NotBegun, "no run", {}, 1, 1, false, 290},
      Heartbeat{{}, {}, Activity::Waiting, false, {}, {}, 220},
      Goodbye{
          run, GoodbyeReason::Declined, "no data", {}, 0, 1000, 2000, {}, Hindrance::MissingFile},
      CatchUpRequest{run, false, {}, 0, {40}, 2, {}, 4096, 8192, 0xbeef},
      SnapshotChunk{run, {40}, 0xbeef, 2, 9, chunk, 4096},
      FileRequest{"0123abcd", 3, 1024, 2048},
      FileChunk{"0123abcd", 3, 9, chunk, 1024, 512},
      slow,
      rotated_welcome,
      rotated_vote,
      Update{run, {42}, 3e-4F, 0xbeef, 2000, 4, signs.bytes(), {}, false, rotated},
  };
}

inline std::vector<ByteView> views_of(const std::vector<Bytes>& frames) {
  return {frames.begin(), frames.end()};
}

}  // namespace signet::test
