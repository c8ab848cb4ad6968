#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "agent/trainer/trainer.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Makes the trainers of a simulated fleet whose model is external: the shell runs `command` once
/// for each board, which finds its socket, its number and the number of boards in its environment
/// (SIGNET_TRAINER, SIGNET_BOARD, SIGNET_BOARDS). The rounds wait for a program that has ended, or
/// is not there yet. A program that fails several times in a row, or a socket that cannot be
/// opened, ends this process.
std::function<std::unique_ptr<Trainer>(const Job& job, std::size_t board)> trainers_by(
    std::string command, std::size_t boards);

}  // namespace signet
