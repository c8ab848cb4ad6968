#include "core/mqtt/mqtt_client.hpp"

#include <array>
#include <cerrno>
#include <string_view>
#include <system_error>

#include <mosquitto.h>
#include <poll.h>

#include "core/base/check.hpp"

namespace signet {

namespace {

constexpr int kKeepAlive = 30;  // seconds
constexpr int kTurnMost = 200;  // ms

}  // namespace

MqttClient::MqttClient(const BrokerAddress& broker, const MqttMessage& will) : broker_(broker) {
  static const int ready = mosquitto_lib_init();
  SIGNET_CHECK(ready == MOSQ_ERR_SUCCESS, "libmosquitto starts");
  handle_ = mosquitto_new(nullptr, true, this);  // generates a client id
  SIGNET_CHECK(handle_ != nullptr, "there is memory for a client");
  if (!broker.user.empty())
    mosquitto_username_pw_set(handle_, broker.user.c_str(),
                              broker.password.empty() ? nullptr : broker.password.c_str());
  mosquitto_int_option(handle_, MOSQ_OPT_TCP_NODELAY, 1);
  if (broker.encrypted) mosquitto_int_option(handle_, MOSQ_OPT_TLS_USE_OS_CERTS, 1);
  mosquitto_will_set(handle_, will.topic.c_str(), static_cast<int>(will.payload.size()),
                     will.payload.data(), 1, true);
  mosquitto_connect_callback_set(handle_, [](mosquitto* /*handle*/, void* self, int code) {
    auto& client = *static_cast<MqttClient*>(self);
    client.refused_ = code;
    client.connected_ = code == 0;
  });
  mosquitto_disconnect_callback_set(handle_, [](mosquitto* /*handle*/, void* self, int /*code*/) {
    static_cast<MqttClient*>(self)->connected_ = false;
  });
  // Only its log distinguishes this from other errors of TLS.
  mosquitto_log_callback_set(
      handle_, [](mosquitto* /*handle*/, void* self, int level, const char* text) {
        if (level == MOSQ_LOG_ERR &&
            std::string_view(text).find("host name verification failed") != std::string_view::npos)
          static_cast<MqttClient*>(self)->wrong_host_ = true;
      });
}

MqttClient::~MqttClient() {
  mosquitto_destroy(handle_);
}

bool MqttClient::note(int outcome) {
  errno_ = errno;
  outcome_ = outcome;
  return outcome == MOSQ_ERR_SUCCESS;
}

// mosquitto_connect_async() only tries the first address, and with TLS does not notice a refusal.
bool MqttClient::connect() {
  return note(mosquitto_connect(handle_, broker_.host.c_str(), broker_.port, kKeepAlive));
}

bool MqttClient::process() {
  return note(mosquitto_loop(handle_, kTurnMost, 1)) && refused_ == 0;
}

bool MqttClient::process_until(int wake) {
  const auto events = static_cast<short>(is_sending() ? POLLIN | POLLOUT : POLLIN);
  std::array<pollfd, 2> sources{{{mosquitto_socket(handle_), events, 0}, {wake, POLLIN, 0}}};
  ::poll(sources.data(), sources.size(), kTurnMost);
  return note(mosquitto_loop(handle_, 0, 1));
}

bool MqttClient::is_sending() const {
  return mosquitto_want_write(handle_);
}

std::string MqttClient::error_text() const {
  if (refused_ != 0) return mosquitto_connack_string(refused_);
  if (wrong_host_)
    return "the broker's certificate is not for the host '" + broker_.host +
           "'; use a name from the certificate in the setting mqtt";
  // Newer versions of libmosquitto report a failed handshake as EPROTO.
  if (outcome_ == MOSQ_ERR_TLS ||
      (broker_.encrypted && outcome_ == MOSQ_ERR_ERRNO && errno_ == EPROTO))
    return "encryption failed: this system does not trust the broker's certificate (on Debian, "
           "copy it into /usr/local/share/ca-certificates as a .crt file and run "
           "update-ca-certificates), or "
           "this port is not encrypted";
  if (outcome_ == MOSQ_ERR_ERRNO && errno_ != 0) return std::generic_category().message(errno_);
  if (outcome_ == MOSQ_ERR_ERRNO || outcome_ == MOSQ_ERR_CONN_LOST ||
      outcome_ == MOSQ_ERR_KEEPALIVE)
    return "no answer";
  return mosquitto_strerror(outcome_);
}

void MqttClient::publish(const MqttMessage& message) {
  mosquitto_publish(handle_, nullptr, message.topic.c_str(),
                    static_cast<int>(message.payload.size()), message.payload.data(), 0,
                    message.retained);
}

void MqttClient::disconnect() {
  mosquitto_disconnect(handle_);
}

}  // namespace signet
