#include "coordinator/runs/run_offer.hpp"

#include <utility>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/deployment/task_label.hpp"
#include "coordinator/round/admission/agents_job.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

Result<std::string> offered_model_file(const StatusAnswer& status) {
  for (const std::string& path : {status.offered_model, status.model, status.best_model})
    if (!path.empty()) return path;
  return Error{ErrorKind::Missing, "run " + status.id + " has no model file"};
}

KnownClasses classes_of(const SavedRun& run) {
  const auto job = parse_stored_job(run.result.settings, run.result.state_file);
  if (!job) return {};  // offer_of() reports it.
  const StatusAnswer& status = run.status;
  const bool is_earlier = status.quality.is_earlier ||
                          (!status.best_model.empty() && status.offered_model == status.best_model);
  const Coverage& model = is_earlier && !run.best.classes.empty() ? run.best : run.last;
  return {.label = task_label(job->data), .recalls = model.classes, .unmeasured = model.unmeasured};
}

Result<OfferAndFile> offer_of(const SavedRun& run, const std::string& copy) {
  const StatusAnswer& status = run.status;
  const auto best = offered_model_file(status);
  if (!best && !exists(copy)) return best.error();
  const std::string& path = best ? *best : copy;
  auto file = read_file(path);
  if (!file) return file.error();
  if (file->size() > kOfferedBytesMax)
    return Error{ErrorKind::Full, path + ": is larger than 1 GiB; copy it to the boards by hand"};
  const auto tensors = tensors_in_safetensors(*file);
  if (!tensors) return with_prefix(path + ": ", tensors.error());
  ModelOffer offer{
      0, status.job, parse_run_id(status.run), status.id, digest(ByteView(*file)), file->size()};
  for (const TensorView& tensor : *tensors)
    if (tensor.name == kBackboneTensor) offer.backbone_bytes = tensor.data.size();
  auto job = parse_stored_job(run.result.settings, run.result.state_file);
  if (!job) return job.error();
  // A board may compare any model of such a job with its own.
  if (job->evaluate.holdout || takes_labels_from_periods(job->data))
    offer.review = OfferReview::Open;
  if (external_parameters(job->model) > 0) offer.first_loss = status.quality.start_train_loss;
  return OfferAndFile{{offer, copy.empty() ? path : copy, text_for_offer(*std::move(job))},
                      *std::move(file)};
}

Result<DeploymentRecord> load_deployments(const std::string& folder) {
  const std::string path = folder + "/" + kDeploymentsFile;
  if (!exists(path)) return DeploymentRecord();
  const auto text = read_file(path);
  if (!text) return text.error();
  auto record = read_deployments(to_text(*text));
  if (!record) return with_prefix(path + ": ", record.error());
  return record;
}

}  // namespace signet
