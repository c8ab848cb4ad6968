#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "coordinator/deployment/history.hpp"
#include "core/base/result.hpp"
#include "core/job/job.hpp"

namespace signet {

// Requests that start and stop runs. The coordinator may have no access to the operator's files, so
// a client sends them first:
//   {"version": 1, "ask": "upload", "waiting_job": ""}  answered with {"number": UPLOAD}
//   {"version": 1, "ask": "file", "upload": 1, "name": "job.toml", "offset": 0}, a zero byte, bytes
//   {"version": 1, "ask": "start", "upload": 1, "files": ["/home/me/job.toml"], "data": null,
//    "agents": null, "seed": null, "rounds": null, "fresh": false}      answered with {"number":
//    RUN}
//   {"version": 1, "ask": "stop"}                       answered with {} when the run has stopped
//   {"version": 1, "ask": "resume", "number": 0, "rounds": null}     answered with {"number": RUN}
//   {"version": 1, "ask": "deploy", "number": 3, "boards": [], "force": false}   answered with {}
//   {"version": 1, "ask": "forget", "name": "attic", "job": ""}      answered with Forgotten
//   {"version": 1, "ask": "retire", "job": "rooms"}                  answered with {}
// "start" may also have "overdue_after_s".

/// The arguments of `signet start`, which are kept with the run. Paths are those of the operator.
struct RunRequest {
  std::vector<std::string> files;  ///< the job file, then the files that it names
  /// File or folder of the test data; "": none. Without a value, the configuration decides.
  std::optional<std::string> data = {};
  JobOverrides overrides = {};
  bool fresh = false;  ///< overrides model.retrain

  /// Names of the copies in the run's folder.
  std::string copy_of_file(std::size_t index) const;
  std::string copy_of_data() const;

  bool operator==(const RunRequest&) const = default;
};

/// For the run's folder. read_request() fails with Corrupt.
std::string request_text(const RunRequest& request);
Result<RunRequest> read_request(std::string_view text);

/// Limit of UploadPart::content in bytes.
inline constexpr std::size_t kUploadPartMax = std::size_t{256} << 10U;

/// Discards an earlier upload.
struct BeginUpload {
  std::string waiting_job = {};  ///< of `signet start --wait`, to which a run may give way
};
struct UploadPart {
  std::uint64_t upload = 0;
  std::string name;  ///< a path within the run's folder
  std::uint64_t offset = 0;
  std::string content = {};
};
struct StartRun {
  std::uint64_t upload = 0;
  RunRequest request;
  std::optional<std::int64_t> overdue_after_s = {};  ///< see JobSchedule; none: as before
};
struct StopRun {};
struct ResumeRun {
  std::uint64_t number = 0;                 ///< 0: the last run
  std::optional<std::int64_t> rounds = {};  ///< replaces stop.rounds
};
/// Leaves a job out of all reports until its next run.
struct RetireJob {
  std::string job;
};
struct Forgotten {
  std::vector<std::string> classes = {};   ///< that only this board had, and whose loss is accepted
  std::vector<std::string> withheld = {};  ///< last runs that have lost further classes
  bool may_lose_classes = false;           ///< it is not known which boards have the other classes
  std::vector<std::string> losses = {};    ///< losses_text() of each of `withheld`
};
std::string forgotten_answer(const Forgotten& forgotten);
/// Fails like read_status().
Result<Forgotten> read_forgotten(std::string_view answer);

using RunOrder = std::variant<BeginUpload, UploadPart, StartRun, StopRun, ResumeRun, DeployRun,
                              ForgetBoard, RetireJob>;

std::string run_order_text(const RunOrder& order);
/// Returns nothing if the text is no such order. Fails with Malformed if the order is invalid.
std::optional<Result<RunOrder>> read_run_order(std::string_view question);

/// A refusal that holds only until another run or upload has ended. It has "busy": true.
std::string busy_answer(const std::string& why);
bool is_busy_answer(std::string_view answer);

/// The number of an upload or run. read_number() fails like read_status().
std::string number_answer(std::uint64_t number);
Result<std::uint64_t> read_number(std::string_view answer);

}  // namespace signet
