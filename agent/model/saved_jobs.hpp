// A job for faults has no model before its first fault, but `signet-agent label` needs its data
// settings to mark that fault. The board therefore saves such a job as NAME.JOB.job.
#pragma once

#include <string>
#include <vector>

#include "agent/model/board_models.hpp"
#include "core/job/job.hpp"

namespace signet {

struct SavedJob {
  std::string path, name;
  DataSpec data;
};

// These functions log their failures, because a board can train without the files.
void save_job(const BoardModels& files, const Job& job);
void remove_saved_job(const BoardModels& files, const std::string& job);
std::vector<SavedJob> saved_jobs(const BoardModels& files);

}  // namespace signet
