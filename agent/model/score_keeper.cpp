#include "agent/model/score_keeper.hpp"

#include <memory>
#include <utility>

#include "agent/model/board_labels.hpp"
#include "agent/model/decision.hpp"
#include "core/model/file/external_file.hpp"
#include "core/model/untrained_state.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace score_keeper_detail {

constexpr Duration kSaveEvery = std::chrono::minutes(1);
// The model in use may be what ends the trainer.
constexpr int kFailuresMax = 2;

TrainerScore score_of(std::string digest, const HoldoutSums& sums) {
  if (sums.samples < kComparedSamplesMin) return {std::move(digest)};
  return {std::move(digest), sums.samples, sums.correct,
          sums.loss_sum / static_cast<double>(sums.samples)};
}

/// The file of a run whose trainers ignore names has neither names nor buffers.
bool has_tensors_of_run(const ExternalTensors& file, const SharedTensors& run) {
  if (!run || run->parameters.empty() || run->matching == TensorMatching::ByPosition)
    return file.parameters.empty();
  return same_layout(file.parameters, run->parameters) && same_layout(file.buffers, run->buffers) &&
         (!file.state || !run->state || fits_run(*file.state, *run->state));
}

Result<ExternalFile> read_model(const std::string& path, std::size_t dimension) {
  const auto bytes = read_file(path);
  return bytes ? read_external_file(*bytes, dimension) : bytes.error();
}

}  // namespace score_keeper_detail

ScoreKeeper::ScoreKeeper(BoardModels files, const Job& job)
    : files_(std::move(files)),
      job_(job.name),
      dimension_(external_parameters(job.model)),
      has_end_(job.rate.horizon != Horizon::Open) {}

void ScoreKeeper::add(Trainer& trainer, std::span<const float> parameters, const HoldoutSums& sums,
                      Instant now) {
  using namespace score_keeper_detail;
  note(trainer, score_of(digest_in_file(parameters, tensors_), sums));
  if (!has_end_ || now < next_save_) return;
  next_save_ = now + kSaveEvery;
  save();
}

void ScoreKeeper::add_renewal(Trainer& trainer, std::span<const float> parameters,
                              const SharedTensors& own) {
  in_use_ = {};
  const HoldoutSums sums = measure_with(trainer, parameters, own ? *own : ExternalTensors());
  note(trainer, score_keeper_detail::score_of(digest_in_file(parameters, own), sums));
  save();
}

void ScoreKeeper::save() {
  const std::lock_guard lock(mutex_);
  if (pairs_ && !std::exchange(is_saved_, true)) write_scores(files_, job_, *pairs_);
}

HoldoutSums ScoreKeeper::measure_with(Trainer& trainer, std::span<const float> parameters,
                                      const ExternalTensors& own) const {
  if (!tensors_) return trainer.measure(parameters, 0);
  ExternalTensors other = *tensors_;
  if (!own.buffers.empty()) other.buffers = own.buffers;
  if (own.state && other.state && affects_model(*own.state)) {
    other.state->constants = own.state->constants;
    other.state->changing = own.state->changing;
  }
  if (other == *tensors_) return trainer.measure(parameters, 0);
  trainer.use_tensors(std::make_shared<const ExternalTensors>(std::move(other)));
  HoldoutSums sums = trainer.measure(parameters, 0);
  trainer.use_tensors(tensors_);
  return sums;
}

TrainerScore ScoreKeeper::measure_in_use(Trainer& trainer, const ModelLabels& file) const {
  using namespace score_keeper_detail;
  const auto model = read_model(file.path, dimension_);
  if (model && has_tensors_of_run(model->tensors, tensors_))
    return score_of(file.text("digest"), measure_with(trainer, model->parameters, model->tensors));
  log_info("the model in use is not evaluated: {}",
           model ? "it has other tensors than the run's model" : model.error().message);
  return {file.text("digest")};
}

void ScoreKeeper::note(Trainer& trainer, TrainerScore score) {
  if (score.samples == 0) return;
  auto file = files_.current(job_);
  if (file && has_end_ && file->text(kOfferedKey).empty()) file.reset();  // It yields to any offer.
  const std::string digest = file ? file->text("digest") : "";
  if (digest != in_use_.digest) failures_ = 0;
  // A trainer that was started again may hold out more samples.
  if (digest != in_use_.digest || in_use_.samples != score.samples) in_use_ = {digest};
  if (file && in_use_.samples == 0 && failures_ < score_keeper_detail::kFailuresMax) {
    in_use_ = measure_in_use(trainer, *file);
    failures_ += in_use_.samples == 0 ? 1 : 0;
  }
  const std::lock_guard lock(mutex_);
  if (!pairs_) pairs_ = read_scores(files_, job_);
  std::erase_if(*pairs_, [&](const ScorePair& pair) {
    return pair.in_use.digest != digest && pair.model.digest != digest;
  });
  if (pairs_->size() >= kPairsMax) pairs_->erase(pairs_->begin());
  pairs_->push_back({std::move(score), in_use_});
  is_saved_ = false;
}

}  // namespace signet
