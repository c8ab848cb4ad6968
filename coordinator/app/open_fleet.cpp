#include "coordinator/app/open_fleet.hpp"

#include <utility>

#include "coordinator/config/config.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/store/fleet_file.hpp"
#include "core/base/text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/keys.hpp"

namespace signet {

namespace {

/// The coordinator's key pair, which is created at the first start.
Result<KeyPair> own_keys(const std::string& path) {
  if (exists(path)) return read_key_file(path);
  log_info("the coordinator has no encryption keys yet; creating them in {}", path);
  return create_key_file(path);
}

}  // namespace

Result<OpenedFleet> open_fleet(const std::string& path) {
  auto store = open_fleet_file(path);
  if (!store) return store.error();
  auto keys = own_keys(fleet_key_path(path));
  if (!keys) return keys.error();
  auto registrar = Registrar::open(
      {**store, keys->public_key, [] { return random_bytes(kSecretBytes); }, unix_time},
      steady_now());
  if (!registrar) return registrar.error();
  const Enrolment& members = (*registrar)->fleet();
  log_info("connections are encrypted; the fleet in {} has {}", path,
           counted(members.names().size(), "agent"));
  const Gate gate = [&members](const std::string& key) { return members.name_of(key) != nullptr; };
  const Gate may_enrol = [&members](const std::string& key) { return members.may_enrol(key); };
  const RefusalWatch on_refusal = [&noting = **registrar](const std::string& key,
                                                          const std::string& address) {
    if (const std::string news = noting.note_refusal(steady_now(), key, address); !news.empty())
      log_warning("{}", news);
  };
  return OpenedFleet{
      std::move(*store), std::move(*registrar), {std::move(*keys), gate, may_enrol, on_refusal}};
}

}  // namespace signet
