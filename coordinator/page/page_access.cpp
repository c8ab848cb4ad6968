#include "coordinator/page/page_access.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"

namespace signet {

namespace {

/// Compares in constant time.
bool same_secret(std::string_view a, std::string_view b) {
  if (a.size() != b.size()) return false;
  unsigned different = 0;
  for (std::size_t i = 0; i < a.size(); ++i)
    different |=
        static_cast<unsigned>(static_cast<unsigned char>(a[i]) ^ static_cast<unsigned char>(b[i]));
  return different == 0;
}

/// The value of `name` in "a=1<separator>name=value"; "" if there is none.
std::string_view value_of(std::string_view text, std::string_view name, char separator) {
  while (!text.empty()) {
    const auto end = std::min(text.find(separator), text.size());
    std::string_view part = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    while (part.starts_with(' ')) part.remove_prefix(1);
    if (part.size() > name.size() && part.starts_with(name) && part[name.size()] == '=')
      return part.substr(name.size() + 1);
  }
  return {};
}

std::string lower(std::string_view text) {
  std::string small(text);
  for (char& c : small)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return small;
}

/// Without the port, and without the final dot of a fully qualified name.
std::string host_part(std::string_view header) {
  const auto colon = header.rfind(':'), bracket = header.rfind(']');
  if (colon != std::string_view::npos && (bracket == std::string_view::npos || colon > bracket))
    header = header.substr(0, colon);
  if (header.ends_with('.')) header.remove_suffix(1);
  return lower(header);
}

/// Numeric addresses are safe, because DNS cannot redirect them.
bool is_number(std::string_view host) {
  return host.starts_with('[') ||
         (!host.empty() && host.find_first_not_of("0123456789.") == std::string_view::npos);
}

/// Domains that Avahi and routers add to names. Nobody can register them.
bool is_local_domain(std::string_view domain) {
  for (const std::string_view known :
       {".local", ".lan", ".home", ".home.arpa", ".internal", ".localdomain", ".fritz.box"})
    if (domain == known) return true;
  return false;
}

constexpr std::size_t kKeyMin = 16;

}  // namespace

PageAccess::PageAccess(PageAddress address, std::vector<std::string> own_hosts, std::string key)
    : address_(std::move(address)),
      hosts_(std::move(own_hosts)),
      key_(std::move(key)),
      // Cookies do not distinguish ports, and a machine may have several coordinators.
      cookie_name_("signet-" + std::to_string(address_.port)) {
  SIGNET_CHECK(key_.size() >= kKeyMin, "a page needs a key");
  for (std::string& host : hosts_) host = lower(host);
}

bool PageAccess::is_own(std::string_view header) const {
  const std::string host = host_part(header);
  if (host == "localhost" || host == lower(address_.host)) return true;
  // A proxy on this machine passes on the name or address that the browser has used.
  if (is_number(host) && (!address_.is_loopback() || PageAddress{host, 1}.is_loopback()))
    return true;
  return std::any_of(hosts_.begin(), hosts_.end(), [&](const std::string& own) {
    return host == own || (host.starts_with(own) && is_local_domain(host.substr(own.size())));
  });
}

bool PageAccess::has_key(const PageRequest& request) const {
  constexpr std::string_view kBearer = "Bearer ";
  if (same_secret(value_of(request.cookie, cookie_name_, ';'), key_)) return true;
  return request.authorization.starts_with(kBearer) &&
         same_secret(request.authorization.substr(kBearer.size()), key_);
}

PageAccess::Verdict PageAccess::judge(const PageRequest& request) const {
  if (!is_own(request.host)) return Verdict::WrongHost;
  // A browser would send the cookie to the ports of other users, too.
  if (request.is_of_owner && address_.is_loopback()) return Verdict::Allowed;
  if (same_secret(value_of(request.query, "key", '&'), key_))
    return request.for_browser ? Verdict::Remember : Verdict::Allowed;
  return has_key(request) ? Verdict::Allowed : Verdict::NeedsKey;
}

std::string PageAccess::set_cookie() const {
  constexpr int kYear = 365 * 24 * 3600;
  // SameSite=Lax, because the link may be opened from a mail or QR code.
  return cookie_name_ + "=" + key_ + "; Max-Age=" + std::to_string(kYear) +
         "; Path=/; HttpOnly; SameSite=Lax";
}

}  // namespace signet
