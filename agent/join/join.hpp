#pragma once

#include "agent/config/options.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// `signet-agent join`: creates this board's key pair, requests its enrolment from the coordinator,
/// writes the configuration, and starts the service if systemd runs. After an interruption it can
/// be repeated with the same token, because the key pair is kept.
///
/// A board that joins again keeps the other settings and the comments of its configuration. It gets
/// a new key pair for another fleet or name, and in place of a revoked or damaged one.
///
/// With `boot_folders`, the token comes from a file, which is deleted when the board has joined.
/// That can be repeated after an interruption at any point, and without a data path in the options
/// or the configuration it uses the service's folder `data`.
///
/// Exit codes: Usage: no token. Configuration: the files cannot be written, or a token file is for
/// another fleet than the board's.
/// Network: no answer. Refused: by the coordinator, or it has another key than the token. The
/// reason is logged.
ExitCode run_join(JoinOptions options);

}  // namespace signet
