#include "coordinator/control/model_answers.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "core/base/check.hpp"
#include "core/wire/model_messages.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {

// The messages about models, the coordinator's file of offers, and its answer about the boards.
void fuzz_offers(ByteView input) {
  if (const auto message = decode_model_message(input)) {
    const auto again = decode_model_message(encode_model_message(*message));
    SIGNET_CHECK(again && *again == *message, "a decoded message is encoded without a loss");
  }
  if (auto record = read_deployments(to_text(input))) {
    const Deployments deployments(*std::move(record));
    for (const auto& [name, board] : deployments.record().boards) {
      static_cast<void>(deployments.offers_for(name));
      static_cast<void>(models_answer({{answer_models(deployments, name)}}));
    }
  }
  static_cast<void>(read_models(to_text(input)));
}

std::vector<Bytes> offers_seeds() {
  const ModelOffer offer{7, "room", RunId{3}, "2", 99, 1000, 400};
  BoardModel model{"room", 7, OfferOutcome::Declined, "it is worse", RunId{2}, "1", 1000};
  model.alarms = {12, 37};
  const DeploymentRecord record{{{offer, "runs/2/offered", "name = \"room\"\n"}},
                                {{"ada", {"signet 0.3", 1000, ModelSupport::Offers, {model}}}}};
  return {encode_model_message(ModelOffers{"ada", RunId{3}, 5, {offer}}),
          encode_model_message(ModelRequest{7, 64}),
          encode_model_message(ModelChunk{7, 0, Bytes(9), "name"}),
          encode_model_message(ModelReport{AgentStage::Fetching, 5, {model}}),
          bytes_of(deployments_text(record)),
          bytes_of(models_answer({{answer_models(Deployments(record), "ada")}}))};
}

}  // namespace signet::test
