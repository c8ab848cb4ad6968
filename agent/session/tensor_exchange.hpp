#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agent/session/events.hpp"
#include "agent/session/file_download.hpp"
#include "core/base/time.hpp"
#include "core/optim/replica.hpp"

namespace signet {

/// The agent's side of merging the buffers of an external model: it asks the trainer for its
/// tensors at x_k, reports them, and passes the merged ones back. Rounds continue meanwhile. It
/// does nothing unless the welcome has tensors.
///
/// The coordinator's tensors may name constants by a digest. They are then only used after the
/// download of these constants, which are kept for later runs.
///
/// Memory: 4 d bytes during an exchange, and 4 d more if the model has buffers.
class TensorExchange {
 public:
  /// Parameters and the tensors that belong to them.
  struct Model {
    const Replica* replica = nullptr;
    SharedTensors tensors;
  };

  /// Takes the tensors of a run that has begun. Fails like check_tensors().
  Status join(const Welcome& welcome, const Job& job, AgentActions& out);
  /// Begins an exchange, which replaces an open one. A paused board reports no tensors.
  void begin(Instant now, const Replica& replica, bool paused, AgentActions& out);
  /// Like begin(), but only once for the final parameters.
  void begin_final(Instant now, const Replica& replica, bool paused, AgentActions& out);
  void report(Instant now, const TensorsCollected& collected, AgentActions& out);
  void receive(const Tensors& answer, AgentActions& out);
  /// Begins or ends the download of constants, as the last welcome or answer needs it.
  void fetch_constants(Instant now, FileDownload& download);
  /// Takes the downloaded file. Fails like decode_constants() and check_tensors().
  Status add_constants(ByteView file, AgentActions& out);
  /// Takes the file of an earlier run, so that a run with the same constants fetches none.
  void hold_constants(ByteView file);
  /// Stops waiting for an answer that is overdue, or if the coordinator is silent. True if it did.
  bool expire(Instant now, bool silent);
  /// Forgets the open exchange, because its messages may be lost.
  void cancel();

  /// Evaluations and the end of the session wait while this is true.
  bool is_open() const { return open_ != nullptr || !fetched_.empty(); }
  /// The trainer must not compute a gradient while this is true.
  bool lacks_constants() const { return incomplete_.has_value(); }
  /// The newest complete model. That is `current`, unless the model has buffers: then it is that of
  /// the last merge, or none.
  Model model(const Replica* current) const;

 private:
  struct Constants {
    std::string digest;
    std::vector<RawTensor> tensors;
  };

  Status use(ExternalTensors tensors, AgentActions& out);
  void close_if_answered();

  RunId run_;
  std::size_t dimension_ = 0;
  Duration wait_{};
  SharedTensors tensors_, merged_tensors_;
  std::shared_ptr<const Replica> open_, merged_;
  std::optional<Instant> answer_due_;  // none before the report is sent
  bool final_begun_ = false, is_answered_ = false;
  Constants constants_;
  std::optional<ExternalTensors> incomplete_;  // newer than tensors_, but without its constants
  std::string fetched_;                        // the digest of the download, if there is one
};

}  // namespace signet
