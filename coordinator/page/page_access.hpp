#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/config/page_address.hpp"

namespace signet {

/// Parts of a request that determine access.
struct PageRequest {
  std::string_view host;           ///< header Host
  std::string_view cookie;         ///< header Cookie
  std::string_view authorization;  ///< header Authorization
  std::string_view query;          ///< part of the URL after the ?
  bool for_browser = true;         ///< the page itself; programs need not follow redirections
  bool is_of_owner = false;        ///< see is_own_peer()
};

/// Controls access to the page. On a loopback address, the coordinator's user needs no key.
/// Otherwise the key must be in the link (?key=...), then in a cookie, or in "Authorization: Bearer
/// ..." for programs. The Host header must name this machine. This prevents DNS rebinding, where
/// scripts of another page read ours through the browser of an authorised user.
class PageAccess {
 public:
  enum class Verdict {
    Allowed,
    Remember,  ///< the link has the key: send set_cookie() and redirect to the URL without it
    WrongHost,
    NeedsKey,
  };

  /// `own_hosts`: names and addresses of this machine, IPv6 in brackets. `key`: at least 16
  /// characters that are valid in cookies and links.
  PageAccess(PageAddress address, std::vector<std::string> own_hosts, std::string key);

  Verdict judge(const PageRequest& request) const;
  /// Value of the Set-Cookie header.
  std::string set_cookie() const;

 private:
  bool is_own(std::string_view header) const;
  bool has_key(const PageRequest& request) const;

  PageAddress address_;
  std::vector<std::string> hosts_;
  std::string key_, cookie_name_;
};

}  // namespace signet
