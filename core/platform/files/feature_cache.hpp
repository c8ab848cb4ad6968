#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "core/base/reading_aids.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Limit of a file of the cache: the features of 52,000 photos with 1,280 each.
inline constexpr std::uint64_t kFeatureCacheBytesMax = std::uint64_t{256} << 20;

/// The service's state folder, or else "signet" in the user's cache folder, which is created. Fails
/// with Missing or Denied.
Result<std::string> feature_cache_folder();

/// Opens a cache in `folder`; see ReadingAids::open_cache(). It has a file for each of the last
/// three settings, and a record with a checksum for each path, size and time of change. A record is
/// written once. When a file has `bytes_max`, or the disk is nearly full, new records replace those
/// that are not for `paths`; if there are none, they are not kept. Programs may share the folder.
///
/// Fails like PlainFile.
Result<std::unique_ptr<FeatureCache>> open_feature_cache(
    const std::string& folder, std::string_view settings, std::size_t width,
    std::span<const std::string> paths, std::uint64_t bytes_max = kFeatureCacheBytesMax);

}  // namespace signet
