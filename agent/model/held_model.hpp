// Finds parameters in the board's own files, so that it need not download them. Nothing here is for
// boards or jobs with privacy: their files depend on the data, and a download would tell.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "agent/model/board_models.hpp"
#include "core/job/job.hpp"

namespace signet {

/// The parameters of a model of `job` that have this digest; empty if no file has them.
std::vector<float> held_parameters(const BoardModels& files, const Job& job, std::uint64_t wanted);

/// The model file of this size and digest, made of the header in `start` and the values of one of
/// the board's files; none if no file has the right ones.
std::optional<Bytes> held_file(const BoardModels& files, ByteView start, std::uint64_t bytes,
                               std::uint64_t wanted);

/// Like held_file(), for parameters in memory.
std::optional<Bytes> file_with(ByteView start, std::span<const float> parameters,
                               std::uint64_t wanted);

}  // namespace signet
