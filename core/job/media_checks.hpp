#pragma once

#include <string>

#include "core/config/key_info.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Reports keys for sounds or backbones that contradict others.
void check_media(const Job& job, const config::Given& given, config::Problems& problems);

/// Reads the backbone of a job, if it has one. Fails like attach_backbone(), or with Mismatch if
/// its features are not model.input.
Status load_backbone(Job& job, const std::string& job_file, const ReadFile& read_file);

}  // namespace signet
