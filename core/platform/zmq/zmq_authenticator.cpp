#include "core/platform/zmq/zmq_authenticator.hpp"

#include <array>
#include <utility>
#include <vector>

namespace signet::zeromq {

constexpr const char* kZapEndpoint = "inproc://zeromq.zap.01";
constexpr std::size_t kKeyBytes = 32, kKeyText = 40;
// Frames of a ZAP request at a ROUTER: the requester, an empty frame, then the fields of the
// specification.
constexpr std::size_t kAsker = 0, kRequestId = 3, kAddress = 5, kMechanism = 7, kKey = 8,
                      kParts = 9;

std::vector<std::string> take_parts(zmq::socket_t& socket) {
  std::vector<std::string> parts;
  zmq::message_t part;
  for (bool more = take_part(socket, part); more; more = part.more() && take_part(socket, part))
    parts.push_back(part.to_string());
  return parts;
}

std::string key_text(const std::string& key) {
  std::array<char, kKeyText + 1> text{};
  if (key.size() != kKeyBytes) return "";
  zmq_z85_encode(text.data(), reinterpret_cast<const std::uint8_t*>(key.data()), kKeyBytes);
  return text.data();
}

void Authenticator::open(zmq::context_t& context, Gate gate, Gate may_enrol,
                         RefusalWatch on_refusal) {
  on_refusal_ = std::move(on_refusal);
  gate_ = std::move(gate);
  may_enrol_ = std::move(may_enrol);
  zmq::socket_t socket(context, zmq::socket_type::router);
  socket.set(opt::linger, 0);
  socket.bind(kZapEndpoint);
  socket_.open(std::move(socket));
}

bool Authenticator::accepts(const std::string& key) const {
  return !key.empty() && (gate_(key) || (may_enrol_ && may_enrol_(key)));
}

void Authenticator::answer() {
  while (socket_.pending()) {
    const auto request = take_parts(socket_.use());
    if (request.empty()) return;
    std::string key;
    if (request.size() == kParts && request[kMechanism] == "CURVE") key = key_text(request[kKey]);
    const bool welcome = accepts(key);
    if (!welcome && !key.empty() && on_refusal_) on_refusal_(key, request[kAddress]);
    const std::string id = request.size() > kRequestId ? request[kRequestId] : "";
    const std::array<std::string, 8> parts{
        request[kAsker], "", "1.0", id, welcome ? "200" : "400", "", welcome ? key : "", ""};
    std::vector<Bytes> frames;
    for (std::size_t i = 1; i < parts.size(); ++i)
      frames.push_back(to_bytes(view_bytes(std::string_view(parts.at(i)))));
    send_message(socket_.use(), &parts[kAsker], frames);
  }
}

void serve_encrypted(zmq::socket_t& socket, const KeyPair& keys) {
  socket.set(opt::curve_server, true);
  socket.set(opt::curve_publickey, keys.public_key);
  socket.set(opt::curve_secretkey, keys.secret_key);
  socket.set(opt::zap_domain, "agents");
}

void connect_encrypted(zmq::socket_t& socket, const KeyPair& own, const std::string& server_key) {
  socket.set(opt::curve_serverkey, server_key);
  socket.set(opt::curve_publickey, own.public_key);
  socket.set(opt::curve_secretkey, own.secret_key);
}

}  // namespace signet::zeromq
