#include "core/mqtt/mqtt_client.hpp"

#include <array>
#include <cerrno>
#include <string_view>
#include <system_error>
#include <utility>

#include <mosquitto.h>
#include <mqtt_protocol.h>
#include <poll.h>

#include "core/base/check.hpp"
#include "core/platform/net/reach.hpp"

namespace signet {

namespace {

constexpr int kTurnMost = 200;  // ms
constexpr int kSubscriptionRefused = 0x80;

}  // namespace

MqttClient::MqttClient(const BrokerAddress& broker, const std::string& id,
                       const std::optional<MqttMessage>& will)
    : broker_(broker) {
  static const int ready = mosquitto_lib_init();
  SIGNET_CHECK(ready == MOSQ_ERR_SUCCESS, "libmosquitto starts");
  handle_ = mosquitto_new(id.empty() ? nullptr : id.c_str(), true, this);
  SIGNET_CHECK(handle_ != nullptr, "there is memory for a client");
  if (!broker.user.empty())
    mosquitto_username_pw_set(handle_, broker.user.c_str(),
                              broker.password.empty() ? nullptr : broker.password.c_str());
  mosquitto_int_option(handle_, MOSQ_OPT_TCP_NODELAY, 1);
  if (broker.encrypted) mosquitto_int_option(handle_, MOSQ_OPT_TLS_USE_OS_CERTS, 1);
  if (will)
    mosquitto_will_set(handle_, will->topic.c_str(), static_cast<int>(will->payload.size()),
                       will->payload.data(), 1, true);
  set_subscription_callbacks();
  mosquitto_connect_callback_set(handle_, [](mosquitto* /*handle*/, void* self, int code) {
    auto& client = *static_cast<MqttClient*>(self);
    client.refused_ = code;
    client.connected_ = code == 0;
  });
  mosquitto_disconnect_callback_set(handle_, [](mosquitto* /*handle*/, void* self, int /*code*/) {
    static_cast<MqttClient*>(self)->connected_ = false;
  });
  mosquitto_publish_callback_set(handle_, [](mosquitto* /*handle*/, void* self, int request) {
    std::erase_if(static_cast<MqttClient*>(self)->unacknowledged_,
                  [request](const auto& sent) { return sent.first == request; });
  });
  // Only its log distinguishes this from other errors of TLS.
  mosquitto_log_callback_set(handle_, [](mosquitto* /*handle*/, void* self, int level,
                                         const char* text) {
    if (level == MOSQ_LOG_ERR && std::string_view(text).contains("host name verification failed"))
      static_cast<MqttClient*>(self)->wrong_host_ = true;
  });
}

void MqttClient::set_subscription_callbacks() {
  mosquitto_subscribe_callback_set(
      handle_, [](mosquitto* /*handle*/, void* self, int request, int count, const int* granted) {
        auto& client = *static_cast<MqttClient*>(self);
        const auto filter = client.filters_.find(request);
        if (filter != client.filters_.end() && count > 0 && granted[0] >= kSubscriptionRefused)
          client.refused_filters_.push_back(filter->second);
      });
  mosquitto_unsubscribe_callback_set(handle_,
                                     [](mosquitto* /*handle*/, void* self, int /*request*/) {
                                       --static_cast<MqttClient*>(self)->unconfirmed_;
                                     });
  mosquitto_message_callback_set(
      handle_, [](mosquitto* /*handle*/, void* self, const mosquitto_message* message) {
        const std::string_view payload(static_cast<const char*>(message->payload),
                                       static_cast<std::size_t>(message->payloadlen));
        static_cast<MqttClient*>(self)->received_.push_back(
            {message->topic, std::string(payload), message->retain});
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
bool MqttClient::connect(std::chrono::seconds keep_alive) {
  return note(mosquitto_connect(handle_, broker_.host.c_str(), broker_.port,
                                static_cast<int>(keep_alive.count())));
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
  return mosquitto_want_write(handle_) || unconfirmed_ > 0 || !unacknowledged_.empty();
}

std::string MqttClient::error_text() const {
  if (refused_ == CONNACK_REFUSED_BAD_USERNAME_PASSWORD ||
      refused_ == CONNACK_REFUSED_NOT_AUTHORIZED)
    return "not authorised; check USER and PASSWORD in mqtt://USER:PASSWORD@HOST";
  if (refused_ != 0) return mosquitto_connack_string(refused_);
  if (wrong_host_)
    return "the broker's certificate is not for the host '" + broker_.host +
           "'; in the broker's URL, use a host name that the certificate lists";
  // Newer versions of libmosquitto report a failed handshake as EPROTO.
  if (outcome_ == MOSQ_ERR_TLS ||
      (broker_.encrypted && outcome_ == MOSQ_ERR_ERRNO && errno_ == EPROTO))
    return "encryption failed: either this port is not encrypted, or this system does not trust "
           "the broker's certificate; to trust it on Debian, copy it into "
           "/usr/local/share/ca-certificates as a .crt file and run update-ca-certificates";
  // libmosquitto puts the result of getaddrinfo() into errno.
  if (outcome_ == MOSQ_ERR_EAI) return unknown_name(broker_.host, errno_).message;
  if (outcome_ == MOSQ_ERR_ERRNO && errno_ != 0) return std::generic_category().message(errno_);
  if (outcome_ == MOSQ_ERR_ERRNO || outcome_ == MOSQ_ERR_CONN_LOST ||
      outcome_ == MOSQ_ERR_KEEPALIVE)
    return "no answer";
  return mosquitto_strerror(outcome_);
}

void MqttClient::publish(const MqttMessage& message) {
  int request = 0;
  const int outcome = mosquitto_publish(
      handle_, &request, message.topic.c_str(), static_cast<int>(message.payload.size()),
      message.payload.data(), message.must_arrive ? 1 : 0, message.retained);
  // No connection can send a message with an invalid topic or size.
  const bool is_invalid = outcome == MOSQ_ERR_INVAL || outcome == MOSQ_ERR_MALFORMED_UTF8 ||
                          outcome == MOSQ_ERR_PAYLOAD_SIZE;
  if (message.must_arrive && !is_invalid) unacknowledged_.emplace_back(request, message);
}

std::vector<MqttMessage> MqttClient::take_unacknowledged() {
  std::vector<MqttMessage> messages;
  for (auto& [request, message] : std::exchange(unacknowledged_, {}))
    messages.push_back(std::move(message));
  return messages;
}

void MqttClient::subscribe(const std::string& filter) {
  int request = 0;
  if (mosquitto_subscribe(handle_, &request, filter.c_str(), 0) == MOSQ_ERR_SUCCESS)
    filters_[request] = filter;  // Otherwise the connection has failed, which process() reports.
}

void MqttClient::unsubscribe() {
  for (const auto& [request, filter] : std::exchange(filters_, {}))
    if (mosquitto_unsubscribe(handle_, nullptr, filter.c_str()) == MOSQ_ERR_SUCCESS) ++unconfirmed_;
}

std::vector<MqttMessage> MqttClient::take_received() {
  return std::exchange(received_, {});
}

std::vector<std::string> MqttClient::take_refused_filters() {
  return std::exchange(refused_filters_, {});
}

void MqttClient::disconnect() {
  mosquitto_disconnect(handle_);
}

bool is_topic_filter(const std::string& text) {
  return !text.empty() && mosquitto_sub_topic_check(text.c_str()) == MOSQ_ERR_SUCCESS &&
         mosquitto_validate_utf8(text.c_str(), static_cast<int>(text.size())) == MOSQ_ERR_SUCCESS;
}

}  // namespace signet
