#include "agent/offers/offered_model.hpp"

#include <utility>

#include "agent/data/backbone_store.hpp"
#include "agent/model/board_labels.hpp"
#include "agent/model/card_fit.hpp"
#include "agent/model/held_model.hpp"
#include "agent/model/later_rows.hpp"
#include "agent/model/local_layers.hpp"
#include "core/base/digest.hpp"
#include "core/base/from_text.hpp"
#include "core/job/job_card.hpp"
#include "core/model/file/external_file.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {
namespace offered_model_detail {

constexpr Duration kQueueWait = std::chrono::milliseconds(100);

OfferResult result_of(OfferOutcome outcome, std::string reason) {
  return {{outcome, std::move(reason)}};
}

/// The card comes from the job, because Signet cannot run such a model.
Result<TrainedModel> read_external_model(ByteView file, const Job& job) {
  auto metadata = metadata_from_safetensors(file);
  auto external =
      metadata ? read_external_file(file, external_parameters(job.model)) : metadata.error();
  if (!external) return external.error();
  const ModelLabels labels{"", *std::move(metadata)};
  ModelCard card = model_card(job);
  card.run = labels.run();
  card.round = labels.round();
  external->tensors.buffers_round =
      from_text<std::uint64_t>(labels.text("buffers_round")).value_or(0);
  card.tensors = std::make_shared<const ExternalTensors>(std::move(external->tensors));
  return finished_model(std::move(card), std::move(external->parameters), nullptr);
}

Result<Candidate> read_candidate(ByteView file, Job job) {
  auto model =
      external_parameters(job.model) > 0 ? read_external_model(file, job) : read_shared_model(file);
  if (!model) return model.error();
  ModelCard& card = model->card;
  if (!is_model_of(job, card))
    return Error{ErrorKind::Mismatch, "it contains a model of a different job"};
  card.shared_layers_only = false;
  card.holdout = model_card(job).holdout;
  job.data.media.backbone_file = card.data.media.backbone_file;
  Candidate candidate{std::move(job), std::move(card), std::move(model->parameters)};
  candidate.labels = board_labels(candidate.job);
  if (auto metadata = metadata_from_safetensors(file))
    candidate.run_score = ModelLabels{"", *std::move(metadata)}.score();
  return candidate;
}

/// Returns false if the board has not trained local layers in the candidate's run.
bool add_local_layers(Candidate& candidate, const BoardModels& files) {
  const ModelSpec& model = candidate.job.model;
  const std::vector<float> own =
      find_local_layers({files.list(), candidate.card, candidate.parameters});
  if (own.empty()) return false;
  candidate.labels.emplace_back(kLocalStartKey, local_start_digest(model, candidate.parameters));
  copy_local_layers(model, own, candidate.parameters);
  return true;
}

void await_own_files(const OfferedTo& board, const Cancelled& cancelled) {
  while (!cancelled() && !board.queue->wait_until_empty(kQueueWait)) continue;
}

/// None if the board has not stored the backbone.
std::optional<Bytes> with_backbone(ByteView start, MediaSpec media) {
  if (!keep_backbone(media)) return std::nullopt;
  Bytes file = to_bytes(start);
  file.insert(file.end(), media.backbone_file->begin(), media.backbone_file->end());
  return file;
}

/// A private board cannot ask for a model again after its choice, so it tests its disk before.
bool has_room_for(ByteView file, const BoardModels& files) {
  const std::string path = files.path_with(".offered");
  const Status written = write_file_atomically(path, file);
  if (!written) log_warning("{}", written.error().message);
  return written && remove_file(path);
}

}  // namespace offered_model_detail

OfferResult consider_offer(const OfferClient::Fetched& fetched, const OfferedTo& board,
                           const Cancelled& cancelled) {
  using namespace offered_model_detail;
  const ModelOffer& offer = fetched.offer;
  auto job = parse_stored_job(fetched.job_text, "job");
  if (!job || job->name != offer.job)
    return result_of(OfferOutcome::Failed,
                     "the agent cannot read the job that trained this model; update the agent");
  const bool is_private = board.config.privacy.epsilon_max || job->privacy.enabled();
  // Such a board must not show whether it can compare.
  if (is_private && offer.review == OfferReview::Open)
    return {{OfferOutcome::Waiting, "the board waits for the other boards"}, true};
  ByteView file = *fetched.file;
  std::optional<Bytes> completed;
  if (file.size() < offer.bytes) {
    if (file.size() == offer.bytes - offer.backbone_bytes) {
      completed = with_backbone(file, job->data.media);
    } else if (!is_private) {
      await_own_files(board, cancelled);
      completed = held_file(board.files, file, offer.bytes, offer.digest);
      if (!completed && board.best) completed = file_with(file, *board.best, offer.digest);
    }
    if (!completed) return {.needs_more = true};
    file = *completed;
  }
  if (digest(file) != offer.digest)
    return {.choice = {OfferOutcome::Failed,
                       "the file is damaged: its checksum is wrong after the download"},
            .is_damaged = true};
  auto candidate = read_candidate(file, *std::move(job));
  if (!candidate)
    return result_of(OfferOutcome::Failed,
                     "the file cannot be loaded: " + candidate.error().message);
  candidate->labels.emplace_back(kRunNameKey, offer.run_name);
  candidate->forced = offer.forced;
  candidate->new_normal = offer.new_normal;
  candidate->review = offer.review;
  candidate->first_loss = offer.first_loss;
  // A board that hides its decisions could not tell the owner of a hold.
  candidate->may_be_held = !is_private;
  candidate->is_holding = board.is_holding;
  candidate->probe = [&](const DataSpec& inputs) {
    return probe_inputs(board.config, offer.job, inputs);
  };
  if (is_private && !has_room_for(file, board.files))
    return result_of(OfferOutcome::Failed, "the board cannot write its model file; see its log");
  completed.reset();

  const bool has_own_layers = has_local_layers(candidate->job.model);
  // With periods or a baseline, the board's own file of the run shows that it has trained.
  if (has_own_layers || takes_labels_from_periods(candidate->job.data) ||
      candidate->card.has_running_inputs())
    await_own_files(board, cancelled);
  const auto writing = board.queue->hold();
  if (has_own_layers && !add_local_layers(*candidate, board.files))
    return {{OfferOutcome::Declined,
             "the model needs local layers, but the board did not train any in that run"},
            is_private};
  const Job of_model = candidate->job;
  const LaterRows later(board.files, board.config);
  OfferResult result{choose_model(*std::move(candidate), board.files,
                                  later.training_rows_of(board.load), cancelled),
                     is_private};
  if (!is_private && result.choice.outcome != OfferOutcome::Failed)
    result.alarms = later.report(of_model, board.load);
  return result;
}

}  // namespace signet
