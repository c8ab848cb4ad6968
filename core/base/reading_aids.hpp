#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// Keeps the features that were computed from files. It reports its own failures, which only cost
/// time.
class FeatureCache {
 public:
  virtual ~FeatureCache() = default;
  /// Empty if the file is new or has changed, or if its entry is damaged.
  virtual std::vector<float> find(const std::string& path) = 0;
  virtual void put(const std::string& path, std::span<const float> features) = 0;
};

/// Threads, a cache and a progress bar for modules without I/O. core/platform has the
/// implementation.
class ReadingAids {
 public:
  /// `thread` is less than threads().
  using Task = std::function<void(std::size_t task, std::size_t thread)>;
  /// Takes the number of finished items. The bar disappears with the last copy.
  using Progress = std::function<void(std::size_t done)>;

  virtual ~ReadingAids() = default;
  virtual std::size_t threads() const = 0;
  /// Runs the tasks 0 to count - 1 in parallel. They must not throw.
  virtual void run(std::size_t count, const Task& task) = 0;
  /// The cache for one pass over `paths`. `settings` identifies how the `width` features of a file
  /// are computed. Null if there can be no cache.
  virtual std::unique_ptr<FeatureCache> open_cache(std::string_view settings, std::size_t width,
                                                   std::span<const std::string> paths) = 0;
  virtual Progress show_progress(std::string_view items, std::size_t total) = 0;
  /// True if `path` can be read only once.
  virtual bool is_pipe(const std::string& path) const = 0;
};

}  // namespace signet
