#pragma once

#include <string>

#include "core/job/job.hpp"
#include "core/job/job_card.hpp"
#include "core/predict/predict.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

inline bool has_text(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// Loads a job with the classes a and b from "jobs/job.toml", beside the files of `disk`.
inline Result<Job> media_job(const std::string& keys, Disk disk = {}) {
  disk["jobs/job.toml"] =
      to_bytes(view_bytes("name = 'media'\ndata.classes = ['a', 'b']\n"
                          "model.layers = [{ type = 'flatten' }, { type = 'dense', units = 2 }]\n" +
                          keys));
  return load_job("jobs/job.toml", {}, files_of(disk).read);
}

inline std::string error_of(const Result<Job>& job) {
  return job ? "" : job.error().message;
}

/// The job's model with its initial parameters.
inline TrainedModel untrained(const Job& job) {
  ModelCard card = model_card(job);
  card.class_names = job.data.class_names;
  Network network = *Network::create(job.model);
  auto parameters = network.initial_parameters(1);
  return {std::move(card), std::move(network), std::move(parameters)};
}

inline Bytes model_file_of(const TrainedModel& model) {
  return to_model_file(model, to_metadata(model.card));
}

/// `signet predict model DATA`.
struct Predicted {
  std::string out, messages;
  ExitCode code;

  Predicted(const DataFiles& files, const std::string& data)
      : code(predict({.model = "model", .data = data, .job = {}, .normal = {}, .false_alarms = {}},
                     {files,
                      [this](std::string_view text) {
                        out += text;
                        return Result(true);
                      },
                      [this](const std::string& text) { messages += text + "\n"; },
                      [this](const std::string& text) { messages += text + "\n"; }})) {}

  /// The first fields of each line.
  std::vector<std::string> starts(std::size_t fields) const {
    std::vector<std::string> lines;
    for (std::size_t at = 0; at < out.size(); at = out.find('\n', at) + 1) {
      std::size_t end = at;
      for (std::size_t i = 0; i < fields; ++i) end = out.find(',', end) + 1;
      lines.push_back(out.substr(at, end - 1 - at));
    }
    return lines;
  }
};

}  // namespace signet::test
