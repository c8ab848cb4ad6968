#pragma once

#include <atomic>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <thread>

#include <mosquitto.h>

#include "tests/system/scene.hpp"

namespace signet::test {

inline constexpr const char* kBrokerProgram = "/usr/sbin/mosquitto";

/// A real MQTT broker on the loopback interface, with one user.
class Broker {
 public:
  /// `encryption`: further lines of its configuration.
  Broker(Scene& scene, std::string user, std::string password, const std::string& encryption = "")
      : scene_(scene), port_(free_ports()), user_(std::move(user)), password_(std::move(password)) {
    write_text(scene / "users", "");
    auto made = scene.start({"/usr/bin/mosquitto_passwd", "-b", scene / "users", user_, password_},
                            "passwd");
    require_exit(scene, made, 0);
    write_text(scene / "broker.conf", "listener " + std::to_string(port_) +
                                          " 127.0.0.1\nallow_anonymous false\npassword_file " +
                                          scene / "users" + "\nuser root\n" + encryption);
  }

  Process start() const {
    // A copy, because Ubuntu's AppArmor profile lets the installed program read only
    // /etc/mosquitto.
    std::filesystem::copy_file(kBrokerProgram, scene_ / "mosquitto",
                               std::filesystem::copy_options::skip_existing);
    return scene_.start({scene_ / "mosquitto", "-c", scene_ / "broker.conf"}, "broker");
  }
  unsigned port() const { return port_; }
  const std::string& user() const { return user_; }
  const std::string& password() const { return password_; }

 private:
  Scene& scene_;
  unsigned port_;
  std::string user_, password_;
};

/// Receives all retained and new messages of the broker, until the broker ends.
class Subscriber {
 public:
  explicit Subscriber(const Broker& broker) : handle_(mosquitto_new(nullptr, true, this)) {
    mosquitto_username_pw_set(handle_, broker.user().c_str(), broker.password().c_str());
    mosquitto_connect_callback_set(handle_, [](mosquitto* handle, void*, int) {
      mosquitto_subscribe(handle, nullptr, "#", 1);
    });
    mosquitto_message_callback_set(handle_,
                                   [](mosquitto*, void* self, const mosquitto_message* message) {
                                     static_cast<Subscriber*>(self)->hear(*message);
                                   });
    const int port = static_cast<int>(broker.port());
    const bool connected = eventually(
        [&] { return mosquitto_connect(handle_, "127.0.0.1", port, 30) == MOSQ_ERR_SUCCESS; });
    SIGNET_CHECK(connected, "the broker was started");
    // A thread of the library would have to be cancelled, which ThreadSanitizer cannot follow.
    thread_ = std::thread([this] {
      while (!stopping_)
        if (mosquitto_loop(handle_, kTurnMs, 1) != MOSQ_ERR_SUCCESS) return;
    });
  }
  ~Subscriber() {
    stopping_ = true;
    thread_.join();
    mosquitto_disconnect(handle_);
    mosquitto_destroy(handle_);
  }
  Subscriber(const Subscriber&) = delete;
  Subscriber& operator=(const Subscriber&) = delete;

  /// The last payload of each topic.
  std::map<std::string, std::string> heard() const {
    const std::lock_guard lock(mutex_);
    return heard_;
  }
  /// The payload of the first topic with this ending; "" if there is none.
  std::string at(const std::string& ending) const {
    for (const auto& [topic, payload] : heard())
      if (topic.ends_with(ending)) return payload;
    return "";
  }

 private:
  static constexpr int kTurnMs = 50;

  void hear(const mosquitto_message& message) {
    const std::lock_guard lock(mutex_);
    heard_[message.topic] = std::string(static_cast<const char*>(message.payload),
                                        static_cast<std::size_t>(message.payloadlen));
  }

  mosquitto* handle_;
  mutable std::mutex mutex_;
  std::map<std::string, std::string> heard_;
  std::atomic<bool> stopping_ = false;
  std::thread thread_;
};

}  // namespace signet::test
