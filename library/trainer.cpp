#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <thread>
#include <utility>

#include <signet/trainer.hpp>

#include "agent/external/trainer_message.hpp"
#include "core/base/error.hpp"
#include "core/base/json.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/net/local_socket.hpp"

namespace signet {
namespace library_trainer_detail {

using namespace std::chrono_literals;

constexpr Duration kLook = 200ms;  // between two looks at stop()
constexpr Duration kBetweenTries = 500ms;
constexpr Duration kMessageMost = 60s;  // for a message that has begun
constexpr std::uint64_t kTextMost = 65536;

/// One connection to an agent. Errors of the kinds Missing and Unavailable mean that the agent is
/// not there; others are final.
class Session {
 public:
  Session(const TrainerSettings& settings, const std::atomic<bool>& stopped,
          LocalConnection connection)
      : settings_(settings),
        stopped_(stopped),
        connection_(std::move(connection)),
        parameters_(settings.parameters) {}

  /// Introduces the trainer, and learns what the job wants.
  Status greet();
  /// Answers the next request. True if it was one for a round's gradient.
  Result<bool> answer();

 private:
  Status send(TrainerMessage message, ByteView payload = {});
  Result<TrainerMessage> receive();
  Result<std::string> receive_text(std::uint64_t size);
  Status send_parts(const TrainerMessage& request);
  Status send_result();

  const TrainerSettings& settings_;
  const std::atomic<bool>& stopped_;
  LocalConnection connection_;
  std::vector<float> parameters_;
  TrainerRound about_;
};

Error closed() {
  return {ErrorKind::Unavailable, "the agent closed the connection"};
}

Status Session::send(TrainerMessage message, ByteView payload) {
  message.bytes = payload.size();
  const TrainerHeader header = to_header(message);
  if (connection_.send(header, payload, steady_now() + kMessageMost)) return {};
  // An agent that refuses a trainer says why before it closes the connection.
  const auto last = receive();
  return last ? closed() : last.error();
}

Result<TrainerMessage> Session::receive() {
  TrainerHeader header{};
  const std::span<std::byte> bytes(header);
  while (!connection_.receive(bytes.first(1), steady_now() + kLook))
    if (stopped_ || connection_.closed()) return closed();
  if (!connection_.receive(bytes.subspan(1), steady_now() + kMessageMost)) return closed();
  auto message = read_header(header);
  if (!message) return with_prefix("the agent ", message.error());
  if (message->type != TrainerMessageType::Refused) return message;
  const auto why = receive_text(message->bytes);
  return why ? Error{ErrorKind::Mismatch, "the agent refuses this trainer: " + *why} : why.error();
}

Result<std::string> Session::receive_text(std::uint64_t size) {
  if (size > kTextMost)
    return Error{ErrorKind::Malformed,
                 "the agent sent a text of " + std::to_string(size) + " bytes, which is too long"};
  std::string text(static_cast<std::size_t>(size), ' ');
  if (!connection_.receive(std::as_writable_bytes(std::span(text)), steady_now() + kMessageMost))
    return closed();
  return text;
}

Status Session::greet() {
  TrainerMessage hello;
  hello.type = TrainerMessageType::Hello;
  hello.round = kTrainerHasProbes;
  hello.parameters = settings_.parameters;
  hello.samples = settings_.samples;
  hello.count = settings_.held_out;
  if (auto sent = send(hello, view_bytes(settings_.job)); !sent) return sent;
  const auto welcome = receive();
  if (!welcome) return welcome.error();
  const auto text = receive_text(welcome->bytes);
  if (!text) return text.error();
  const auto job = parse_json(*text);
  const auto number = [&](const char* key) {
    const auto found = job.is_object() ? job.find(key) : job.end();
    return found != job.end() && found->is_number() ? found->get<double>() : -1;
  };
  about_.batch = static_cast<std::size_t>(std::max(0.0, number("batch")));
  about_.micro_batches = static_cast<std::size_t>(std::max(0.0, number("micro_batches")));
  const bool complete = about_.batch > 0 && about_.micro_batches > 0;
  if (welcome->type == TrainerMessageType::Welcome && complete) return {};
  return Error{ErrorKind::Malformed,
               "the agent sent an invalid welcome message (see docs/trainer.md)"};
}

Result<bool> Session::answer() {
  const auto request = receive();
  if (!request) return request.error();
  const bool train = request->type == TrainerMessageType::Train;
  const bool gradient = train || request->type == TrainerMessageType::Probe;
  const auto bytes = std::as_writable_bytes(std::span(parameters_));
  if ((!gradient && request->type != TrainerMessageType::Evaluate) ||
      request->bytes != bytes.size())
    return Error{ErrorKind::Malformed, "the agent sent an invalid request (see docs/trainer.md)"};
  if (!connection_.receive(bytes, steady_now() + kMessageMost)) return closed();
  if (auto sent = gradient ? send_parts(*request) : send_result(); !sent) return sent.error();
  return train && request->count == 0;
}

Status Session::send_parts(const TrainerMessage& request) {
  about_.number = request.round;
  about_.seed = request.seed;
  std::vector<GradientPart> parts = settings_.gradient(parameters_, about_);
  if (request.type == TrainerMessageType::Probe && !parts.empty()) parts.resize(1);
  TrainerMessage message;
  message.round = request.round;
  if (parts.empty()) {
    message.type = TrainerMessageType::Abstain;
    return send(message, view_bytes(std::string_view("the gradient function returned nothing")));
  }
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const GradientPart& part = parts[i];
    if (part.gradient.size() != settings_.parameters)
      return Error{ErrorKind::Mismatch, "the gradient has " + std::to_string(part.gradient.size()) +
                                            " values, but the model has " +
                                            std::to_string(settings_.parameters) + " parameters"};
    message.type = i + 1 == parts.size() ? TrainerMessageType::Last : TrainerMessageType::Part;
    message.samples = part.samples;
    message.loss = part.loss;
    if (auto sent = send(message, std::as_bytes(std::span(part.gradient))); !sent) return sent;
  }
  return {};
}

Status Session::send_result() {
  TrainerMessage message;
  if (!settings_.evaluate) {
    message.type = TrainerMessageType::Abstain;
    return send(message, view_bytes(std::string_view("the trainer has no held-out samples")));
  }
  const HeldOutResult result = settings_.evaluate(parameters_);
  message.type = TrainerMessageType::Evaluated;
  message.samples = result.samples;
  message.loss = result.loss;
  message.count = result.correct;
  return send(message);
}

std::string socket_path(const std::string& given) {
  if (!given.empty()) return given;
  const char* path = std::getenv("SIGNET_TRAINER");
  return path != nullptr && *path != '\0' ? path : "/run/signet-agent/trainer.sock";
}

bool is_restarted() {
  const char* restarts = std::getenv("SIGNET_TRAINER_RESTARTS");
  return restarts != nullptr && std::string_view(restarts) == "1";
}

bool is_absent(const Error& error) {
  return error.kind == ErrorKind::Missing || error.kind == ErrorKind::Unavailable;
}

}  // namespace library_trainer_detail

inline namespace v1 {

Trainer::Trainer(TrainerSettings settings) : settings_(std::move(settings)) {
  if (settings_.parameters == 0 || settings_.samples == 0 || !settings_.gradient)
    throw SignetError("a trainer needs parameters, samples and gradient");
  if ((settings_.evaluate == nullptr) != (settings_.held_out == 0))
    throw SignetError(
        "set both `evaluate` and `held_out` (the number of held-out samples) in TrainerSettings, "
        "or neither");
  settings_.socket = library_trainer_detail::socket_path(settings_.socket);
}

std::uint64_t Trainer::run(std::uint64_t rounds) {
  namespace detail = library_trainer_detail;
  std::uint64_t done = 0;
  bool waits = false;
  std::optional<std::filesystem::file_time_type> last_opened;
  const auto serve = [&]() -> Status {
    auto connection = LocalConnection::connect(settings_.socket);
    if (!connection) return connection.error();
    // Each run has a new socket. A trainer that has only missed a deadline finds the same one.
    std::error_code gone;
    const auto opened = std::filesystem::last_write_time(settings_.socket, gone);
    if (gone) return detail::closed();
    if (waits && opened != last_opened && detail::is_restarted()) return {};
    last_opened = opened;
    detail::Session session(settings_, stopped_, *std::move(connection));
    if (auto greeted = session.greet(); !greeted) return greeted;
    waits = false;
    while (done < rounds && !stopped_) {
      const auto answered = session.answer();
      if (!answered) return answered.error();
      done += *answered ? 1 : 0;
    }
    return {};
  };
  while (done < rounds && !stopped_) {
    const Status served = serve();
    if (served || stopped_) break;
    if (served.error().kind == ErrorKind::Denied)
      throw SignetError(served.error().message +
                        "; add your user to the group that owns the socket (signet-agent if the "
                        "agent runs as a service)");
    if (!detail::is_absent(served.error())) throw SignetError(served.error().message);
    if (!waits && settings_.on_wait) settings_.on_wait(served.error().message);
    waits = true;
    std::this_thread::sleep_for(detail::kBetweenTries);
  }
  return done;
}

}  // namespace v1
}  // namespace signet
