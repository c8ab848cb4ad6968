#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include "core/input/reading.hpp"

namespace signet {

/// Keeps results of earlier readings with the same settings. It changes no row and no sample, and
/// reports its own failures, which only cost time. agent/data has the implementation.
class ReadingCache {
 public:
  /// Passes the rows of a file to a sink, as Format::read does.
  using Parse = std::function<Status(RowSink& sink)>;

  virtual ~ReadingCache() = default;
  /// Has the effects of parse(sink) for reading.source.
  virtual Status read(Reading& reading, RowSink& sink, const Parse& parse) = 0;
  /// Has the effect of `compute`, which writes the `inputs` of the window with the digest `key`.
  virtual void derive(std::uint64_t key, std::span<float> inputs,
                      const std::function<void()>& compute) = 0;
};

}  // namespace signet
