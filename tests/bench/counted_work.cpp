// The work whose instructions ./dev bench arm counts. Without arguments, it prints the names of all
// kinds of work. With a name, it prints the number of multiply-adds of that work, and does it once
// between two calls of sched_yield(); see instruction_plugin.cpp.
#include <cstdio>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <sched.h>

#include "agent/bench/models.hpp"
#include "agent/trainer/learner.hpp"
#include "core/backbone/backbone.hpp"
#include "core/base/random.hpp"
#include "core/optim/replica.hpp"
#include "core/pictures/picture.hpp"
#include "core/predict/predictor.hpp"
#include "core/sound/log_mel.hpp"
#include "core/vote/vote_means.hpp"
#include "tests/bench/rotated_work.hpp"
#include "tests/core/backbone/made_network.hpp"
#include "tests/core/pictures/made_pictures.hpp"

namespace signet {
namespace {

constexpr std::size_t kBatch = 64, kColumns = 12, kMlpParameters = 235'146;
constexpr std::size_t kPhotoSide = 128;

/// The first call of `work` allocates its memory, and is not counted.
void count(std::uint64_t multiply_adds, const std::function<void()>& work) {
  work();
  std::puts(std::to_string(multiply_adds).c_str());
  ::sched_yield();
  work();
  ::sched_yield();
}

std::vector<float> random_floats(std::size_t size) {
  Rng rng(size);
  std::vector<float> values(size);
  for (float& value : values) value = rng.uniform() - 0.5F;
  return values;
}

std::vector<std::uint8_t> random_bytes(std::size_t size) {
  Rng rng(size);
  std::vector<std::uint8_t> values(size);
  for (auto& value : values) value = static_cast<std::uint8_t>(rng.below(256));
  return values;
}

std::vector<std::int32_t> labels_of(std::size_t samples, std::size_t classes) {
  std::vector<std::int32_t> labels(samples);
  for (std::size_t i = 0; i < samples; ++i) labels[i] = static_cast<std::int32_t>(i % classes);
  return labels;
}

/// The classifier that `signet init` writes for a table of twelve columns.
Job table_job() {
  auto job = parse_job(R"(
    name = "table"
    data = { format = "idx", classes = 3 }
    model = { input = [12], layers = [{ type = "ramps", count = 6 },
      { type = "dense", units = 64 }, { type = "relu" }, { type = "dropout", rate = 0.1 },
      { type = "dense", units = 32 }, { type = "relu" }, { type = "dropout", rate = 0.1 },
      { type = "dense", units = 3 }] })",
                       "table");
  SIGNET_CHECK(job, job.error().message);
  return *std::move(job);
}

Dataset table_rows(std::size_t rows) {
  return {{kColumns}, random_floats(rows * kColumns), labels_of(rows, 3), {}};
}

/// The multiply-adds of a sample in the first layer with weights, and in the others. `positions`
/// has a factor for each convolution.
std::pair<std::uint64_t, std::uint64_t> products_of(
    const ModelSpec& model, const std::vector<std::size_t>& positions = {}) {
  const auto network = Network::create(model);
  std::uint64_t first = 0, others = 0;
  std::size_t layer = 0;
  for (const ParameterBlock& block : network->blocks())
    if (block.name.ends_with("weight")) {
      (layer == 0 ? first : others) +=
          block.size * (layer < positions.size() ? positions[layer] : 1);
      ++layer;
    }
  return {first, others};
}

/// An agent's round: the batch, its gradient, the statistics, the signs, and the step.
void vote(const Job& job, Dataset data, const std::vector<std::size_t>& positions = {}) {
  auto learner = Learner::create(job, "agent", std::move(data));
  SIGNET_CHECK(learner && job.training.batch == kBatch, "the data fit");
  learner->set_normalisation(normalisation_from(learner->summary()));
  VoteTerms terms;
  terms.compare = true;
  terms.weight_decay = 1e-4F;
  learner->use_terms(terms, AgentId{1});
  Replica replica(learner->initial_parameters(), RoundId{0});
  const auto [first, others] = products_of(job.model, positions);
  // The gradient of the first layer's input is not needed.
  count(kBatch * (2 * first + 3 * others), [&] {
    const Contribution& made = learner->learn(replica.next_round(), replica.parameters());
    SIGNET_CHECK(made.finite, "the vote is complete");
    replica.apply(1e-4F, made.signs.signs, {});
  });
}

void vote_on_images(ModelSpec model, const std::vector<std::size_t>& positions) {
  Job job;
  job.model = std::move(model);
  vote(job, {{1, 28, 28}, random_bytes(2 * kBatch * 784), labels_of(2 * kBatch, 10), {}},
       positions);
}

void carry_of_agent() {
  const std::vector<float> gradient = random_floats(kMlpParameters);
  const std::vector<std::uint8_t> units(sign_words(kMlpParameters), 160);
  std::vector<float> vector;
  Carry carry;
  PackedSigns signs;
  Overflows overflows;
  count(kMlpParameters, [&] {
    vector = gradient;
    carry.vote(vector, 1, units, 1, signs, overflows);
  });
}

void carry_of_coordinator() {
  VoteMeans means(kMlpParameters, 0.9);
  const Overflows none(overflow_bytes(kMlpParameters));
  while (means.probing()) means.adapt_units(none, 0);
  PackedSigns signs;
  pack(random_floats(kMlpParameters), ZeroRule::Random, 1, signs);
  const std::vector<const SignVector*> votes(4, &signs.signs);
  count(3 * kMlpParameters, [&] {
    means.decide(votes, 1);
    means.adapt_units(none, 1);
  });
}

/// Two transforms of eight additions a value, two scalings, the step and the carry.
void rotated_of_agent() {
  bench::RotatedBoard board(fashion_mlp());
  count(25 * kMlpParameters, [&] { board.vote(); });
}

/// Five iterations of the orthogonalisation, each with two products of 64 terms for a value.
void rotated_of_coordinator() {
  bench::RotatedRound round(fashion_mlp());
  count(640 * kMlpParameters, [&] { round.close(); });
}

void second_of_sound() {
  SoundSpec spec;
  spec.removes_offset = true;
  const SoundFrames sizes = frames_of(spec);
  const std::vector<float> clip = random_floats(sizes.clip);
  LogMel features(spec);
  // Offset and window; a real transform of 512 values with six for each butterfly; powers and
  // bands.
  const std::size_t butterflies = sizes.transform / 4 * 9;
  count(sizes.frames * (2 * sizes.frame + 6 * butterflies + 4 * sizes.bins()),
        [&] { features.compute(clip); });
}

/// A JPEG file of 640 by 480 pixels, to the input of a backbone. The multiply-adds are those of its
/// cosine transforms, colours and scaling, each in its plain form.
void photo() {
  Pixels pixels{640, 480, 3, random_bytes(std::size_t{640} * 480 * 3)};
  for (std::size_t i = 0; i < pixels.values.size(); ++i)
    pixels.values[i] = static_cast<std::uint8_t>(i / 3 % 640 / 4 + pixels.values[i] / 16);
  const Bytes file = test::jpeg_of(pixels, {.quality = 85});
  count(pixels.values.size() * (16 + 3 + 1), [&] {
    SIGNET_CHECK(read_picture(file, "photo", {3, kPhotoSide, kPhotoSide}), "the photo is valid");
  });
}

/// The layers of MobileNet (Howard et al., arXiv:1704.04861) at a quarter of its width.
void backbone() {
  using Sizes = test::MadeNetwork::Sizes;
  test::MadeNetwork network;
  std::string x = "picture";
  std::int64_t channels = 3, side = kPhotoSide, multiply_adds = 0;
  const auto add = [&](std::int64_t to, std::int64_t kernel, std::int64_t stride,
                       std::int64_t groups) {
    x = network.conv(
        x, {to, channels / groups, kernel, kernel},
        {{"strides", Sizes(2, stride)}, {"pads", Sizes(4, kernel / 2)}, {"group", groups}});
    x = network.node("Relu", {x});
    side /= stride;
    multiply_adds += side * side * to * (channels / groups) * kernel * kernel;
    channels = to;
  };
  add(8, 3, 2, 1);
  for (const std::int64_t to : {16, 32, 32, 64, 64, 128, 128, 128, 128, 128, 128, 256, 256}) {
    add(channels, 3, to > channels && to > 16 ? 2 : 1, channels);
    add(to, 1, 1, 1);
  }
  network.node("GlobalAveragePool", {x});
  const Bytes file = network.file();
  const auto graph = read_backbone_graph(file);
  const auto made = Backbone::create(*graph, kPhotoSide, kPhotoSide, PixelScale::Symmetric);
  const std::vector<std::uint8_t> picture = random_bytes(3 * kPhotoSide * kPhotoSide);
  AlignedFloats memory;
  count(static_cast<std::uint64_t>(multiply_adds), [&] { made->compute(picture, memory); });
}

void prediction() {
  const Job job = table_job();
  const Dataset rows = table_rows(kBatch);
  ModelCard card;
  card.model = job.model;
  card.normalisation = normalisation_from(rows.summarise(kColumns));
  auto network = Network::create(job.model);
  std::vector<float> parameters = network->initial_parameters(1);
  Predictor predictor({std::move(card), std::move(*network), std::move(parameters)});
  const auto [first, others] = products_of(job.model);
  count(first + others, [&] { predictor.predict(rows, 0, 1); });
}

constexpr std::pair<std::string_view, void (*)()> kWorks[] = {
    {"table_vote", [] { vote(table_job(), table_rows(1000)); }},
    {"mlp_vote", [] { vote_on_images(fashion_mlp(), {}); }},
    {"cnn_vote", [] { vote_on_images(fashion_cnn(), {std::size_t{24} * 24, std::size_t{8} * 8}); }},
    {"carry_agent", carry_of_agent},
    {"carry_coordinator", carry_of_coordinator},
    {"rotated_agent", rotated_of_agent},
    {"rotated_coordinator", rotated_of_coordinator},
    {"sound_second", second_of_sound},
    {"photo_reading", photo},
    {"photo_backbone", backbone},
    {"prediction", prediction}};

}  // namespace
}  // namespace signet

int main(int count, char** arguments) {
  for (const auto& [name, work] : signet::kWorks) {
    if (count == 1) std::puts(name.data());
    if (count == 2 && name == arguments[1]) work();
  }
}
