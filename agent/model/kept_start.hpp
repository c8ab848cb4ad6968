#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "agent/model/board_models.hpp"
#include "core/base/bytes.hpp"

namespace signet {

/// What a board has downloaded of an external job's starting model, so that it is fetched once.
/// NAME.JOB.start has the parameters as float32, and NAME.JOB.frozen the tensors that never change,
/// as they were sent. A run names the digests of both, so a damaged file is only fetched again.
class KeptStart {
 public:
  KeptStart(const BoardModels& files, const std::string& job);

  /// Empty unless the kept ones have this digest.
  std::vector<float> parameters(std::uint64_t wanted) const;
  /// Null if there are none.
  std::shared_ptr<const Bytes> constants() const;

  // These log their failures.
  void keep_parameters(std::span<const float> parameters) const;
  void keep_constants(ByteView file) const;
  void remove() const;

 private:
  std::string parameters_path_, constants_path_;
};

}  // namespace signet
