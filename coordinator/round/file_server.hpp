#pragma once

#include "core/job/job.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// The requested chunk of the job's backbone, as a view of it. An agent that asks for another file
/// gets a refusal, after which it says hello again and learns the current job.
Message answer_file_request(const Job& job, const FileRequest& request);

/// The same for the file with the requested digest. An empty `file` gives the refusal.
Message answer_file_request(ByteView file, const FileRequest& request);

}  // namespace signet
