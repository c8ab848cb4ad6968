#pragma once

#include <cstddef>
#include <optional>

#include "core/base/reading_aids.hpp"
#include "core/input/formats/format.hpp"

namespace signet {

/// The progress bar of one pass over pictures or sounds, and the cache of a backbone's features,
/// which it lends to `reading`. Predictions have neither, because their files are read once, and
/// their output shows the progress.
class AidedPass {
 public:
  AidedPass(Reading& reading, const Format& format, const Sources& sources);
  ~AidedPass() { reading_.cache = nullptr; }
  AidedPass(const AidedPass&) = delete;
  AidedPass& operator=(const AidedPass&) = delete;

  /// Begins the next file. If the cache has its features, passes them to `sink` as a format does,
  /// and returns the outcome.
  std::optional<Status> begin(const Source& source, RowSink& sink);

 private:
  Reading& reading_;
  std::unique_ptr<FeatureCache> cache_;
  ReadingAids::Progress progress_;
  std::size_t done_ = 0;
};

}  // namespace signet
