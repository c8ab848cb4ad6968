#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/config/checks.hpp"

namespace signet::config {

/// Splits "tcp://a:1, tcp://b:2" at commas and removes spaces.
std::vector<std::string_view> split_addresses(std::string_view text);

/// True if the address can only be this machine: 127.0.0.0/8, [::1] or localhost.
bool is_loopback(std::string_view address);

/// Whether to encrypt traffic. Auto: except on loopback.
enum class EncryptionMode { Auto, On, Off };

// Rules for text keys, with their descriptions for errors.
TextRule name_rule();           ///< is_name()
TextRule optional_name_rule();  ///< "" or is_name()
TextRule connect_rule();        ///< an address to connect to: no "*" or port 0
TextRule listen_rule();         ///< an address to listen on; with port 0 the system selects one
/// The words of an encryption key and their values.
std::vector<std::pair<std::string, EncryptionMode>> encryption_words();
TextRule path_rule();  ///< "" or a path of at most 4000 bytes

}  // namespace signet::config
