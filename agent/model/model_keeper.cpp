#include "agent/model/model_keeper.hpp"

#include <algorithm>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "core/base/digest.hpp"
#include "core/job/job_card.hpp"
#include "core/onnx/onnx.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {
namespace daemon_model_detail {

/// The state folder of the service, if systemd has set one. Otherwise a model is only stored if the
/// configuration names a file.
std::string file_of(const std::string& asked) {
  if (!asked.empty()) return asked;
  const char* folder = std::getenv("STATE_DIRECTORY");
  return folder == nullptr || *folder == '\0' ? "" : std::string(folder) + "/model.safetensors";
}

constexpr Duration kFirst = std::chrono::minutes(1);

void report(const std::string& file, const Status& written) {
  if (written) return log_info("the model is in {}", file);
  log_warning("the model was not written: {}", written.error().message);
}

}  // namespace daemon_model_detail

ModelKeeper::ModelKeeper(const ModelRules& rules)
    : rules_(rules),
      file_(rules.every == Duration::zero() ? "" : daemon_model_detail::file_of(rules.file)) {}

void ModelKeeper::begin(const Job& job) {
  card_ = model_card(job);
  normalised_ = false;
  written_.reset();
  due_ = kNever;
}

void ModelKeeper::use(RunId run, const Normalisation& normalisation) {
  if (!card_) return;
  card_->run = to_hex(run.value);
  add_data(normalisation, *card_);
  normalised_ = true;
  if (!file_.empty()) due_ = Instant();  // look() sets the first deadline
}

std::function<std::vector<float>()> ModelKeeper::own_layers() const {
  if (file_.empty() || !card_ || !has_local_layers(card_->model)) return {};
  const auto network = Network::create(card_->model);
  SIGNET_CHECK(network, "the job's model is valid");
  return
      [file = file_, run = card_->run, dimension = network->dimension()]() -> std::vector<float> {
        const auto bytes = read_file(file);
        if (!bytes) return {};  // before the first round, there is no file
        auto model = read_model_file(*bytes);
        if (!model) {
          log_warning("this board's own layers start anew: {}: {}", file, model.error().message);
          return {};
        }
        const bool ours = model->card.run == run && model->parameters.size() == dimension;
        return ours ? std::move(model->parameters) : std::vector<float>();
      };
}

std::optional<ModelKeeper::Order> ModelKeeper::order(
    const Replica* replica, const std::shared_ptr<const Trainer>& trainer) {
  const bool there = !file_.empty() && card_ && normalised_ && replica != nullptr;
  // Before the first round, the model is random and must not replace a trained one.
  if (!there || replica->next_round() == RoundId{0} || written_ == replica->next_round())
    return std::nullopt;
  written_ = replica->next_round();
  const auto parameters = replica->parameters();
  Order order{*card_, {parameters.begin(), parameters.end()}, trainer, file_, rules_.onnx};
  order.card.round = replica->next_round().value;
  order.card.digest = to_hex(replica->digest());
  return order;
}

void ModelKeeper::look(Instant now, const Replica* replica,
                       const std::shared_ptr<const Trainer>& trainer, Worker& worker) {
  if (now < due_) return;
  // Not immediately, to limit writes to the SD card if an agent restarts repeatedly.
  const bool starts = due_ == Instant();
  due_ = now + std::min<Duration>(rules_.every, daemon_model_detail::kFirst);
  if (starts) return;
  auto next = order(replica, trainer);
  if (written_) due_ = now + rules_.every;
  if (!next) return;
  worker.post([next = std::make_shared<Order>(std::move(*next))]() -> Worker::Completion {
    write(std::move(*next));
    return [] {};
  });
}

void ModelKeeper::finish(const Replica* replica, const std::shared_ptr<const Trainer>& trainer) {
  if (auto last = order(replica, trainer)) write(std::move(*last));
}

void ModelKeeper::write(Order order) {
  using daemon_model_detail::report;
  if (order.trainer && has_local_layers(order.card.model)) {
    order.trainer->put_own_layers(order.parameters);
    order.card.digest = to_hex(digest(std::span<const float>(order.parameters)));
  }
  const Dataset* data = order.trainer ? order.trainer->data() : nullptr;
  const TrainedModel model =
      finished_model(std::move(order.card), std::move(order.parameters), data);
  const Bytes bytes = to_model_file(model.card, model.network.blocks(), model.parameters);
  report(order.file, write_public_file(order.file, bytes));
  if (!order.onnx || external_parameters(model.card.model) > 0) return;
  const std::string file =
      order.file.substr(0, order.file.size() - std::string_view(".safetensors").size()) + ".onnx";
  report(file, write_public_file(file, view_bytes(to_onnx(model, true))));
}

}  // namespace signet
