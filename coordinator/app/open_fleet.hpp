#pragma once

#include <memory>
#include <string>

#include "coordinator/enrolment/fleet_store.hpp"
#include "coordinator/enrolment/registrar.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

/// Parts of a coordinator with keys. The store must outlive the registrar, which must outlive the
/// gate.
struct OpenedFleet {
  std::unique_ptr<FleetStore> store;
  std::unique_ptr<Registrar> registrar;
  CoordinatorTransport::Encryption encryption;
};

/// Opens or creates the fleet file at `path` and the coordinator's key pair. Fails like
/// open_fleet_file(), read_key_file() and create_key_file().
Result<OpenedFleet> open_fleet(const std::string& path);

}  // namespace signet
