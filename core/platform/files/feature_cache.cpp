#include "core/platform/files/feature_cache.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <sys/stat.h>

#include "core/base/digest.hpp"
#include "core/platform/board.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"
#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace feature_cache_detail {

constexpr std::string_view kSuffix = ".features";

/// Identifies the contents of a file without reading it; none if it is no regular file.
std::optional<std::uint64_t> key_of(const std::string& path) {
  struct stat about = {};
  const std::unique_ptr<char, void (*)(void*)> full(::realpath(path.c_str(), nullptr), std::free);
  if (!full || ::stat(full.get(), &about) != 0 || !S_ISREG(about.st_mode)) return std::nullopt;
  const std::array<std::int64_t, 3> stamp{about.st_size, modification_time(about).tv_sec,
                                          modification_time(about).tv_nsec};
  return digest(view_bytes(std::string_view(full.get())), std::as_bytes(std::span(stamp)));
}

/// Makes room for the file of new settings.
Status remove_oldest(const std::string& folder) {
  constexpr std::size_t kept = 2;
  const auto names = names_in(folder, kSuffix);
  if (!names) return names.error();
  std::vector<std::pair<std::pair<std::int64_t, std::int64_t>, std::string>> files;
  for (const std::string& name : *names) {
    struct stat about = {};
    const std::string path = std::string(folder).append("/").append(name);
    const bool own = name.find_first_not_of("0123456789abcdef") == 16 && name.substr(16) == kSuffix;
    if (own && ::stat(path.c_str(), &about) == 0)
      files.push_back({{modification_time(about).tv_sec, modification_time(about).tv_nsec}, path});
  }
  std::ranges::sort(files);
  for (std::size_t i = 0; i + kept < files.size(); ++i)
    if (auto removed = remove_file(files[i].second); !removed) return removed;
  return {};
}

/// Records of equal size: the key, a checksum of key and features, and the features. Whatever a
/// power cut or another program does to a record, it is only computed again.
class RecordFile final : public FeatureCache {
 public:
  RecordFile(PlainFile file, std::size_t width) : file_(std::move(file)), width_(width) {}

  /// The file may grow by `room`, up to `bytes_max`.
  Status read_index(std::span<const std::string> paths, std::uint64_t bytes_max,
                    std::uint64_t room) {
    std::set<std::uint64_t> wanted;
    for (const std::string& path : paths)
      if (const auto key = key_of(path)) wanted.insert(keys_[path] = *key);
    const auto size = file_.size();
    if (!size) return size.error();
    bytes_max_ = std::min(bytes_max, *size + room);
    for (std::uint64_t at = 0; at + record_bytes() <= std::min(*size, bytes_max_);
         at += record_bytes()) {
      std::uint64_t key = 0;
      if (auto read = file_.read_at(at, std::as_writable_bytes(std::span(&key, 1))); !read)
        return read.error();
      if (!wanted.contains(key) || !places_.emplace(key, at).second) unwanted_.push_back(at);
    }
    std::ranges::reverse(unwanted_);
    return {};
  }

  std::vector<float> find(const std::string& path) override {
    const auto key = keys_.find(path);
    const auto place = key == keys_.end() ? places_.end() : places_.find(key->second);
    if (place == places_.end()) return {};
    Head head{};
    std::vector<float> features(width_);
    auto read = file_.read_at(place->second, std::as_writable_bytes(std::span(head)));
    if (read && *read)
      read =
          file_.read_at(place->second + sizeof head, std::as_writable_bytes(std::span(features)));
    if (read && *read && head == head_of(key->second, features)) return features;
    if (!std::exchange(damage_reported_, true))
      log_warning("{}: has damaged entries, which are computed again", file_.path());
    return {};
  }

  void put(const std::string& path, std::span<const float> features) override {
    SIGNET_CHECK(features.size() == width_, "features of the cache's width");
    const auto key = keys_.find(path);
    if (key == keys_.end() || failed_) return;
    const Status written = write(key->second, features);
    failed_ = !written;
    if (failed_)
      log_warning("cannot cache the features of more photos: {}", written.error().message);
  }

 private:
  using Head = std::array<std::uint64_t, 2>;

  std::uint64_t record_bytes() const { return sizeof(Head) + width_ * sizeof(float); }

  static Head head_of(std::uint64_t key, std::span<const float> features) {
    return {key, digest(std::as_bytes(std::span(&key, 1)), std::as_bytes(features))};
  }

  Result<std::uint64_t> free_place() {
    const auto size = file_.size();  // Other programs append as well.
    if (!size) return size.error();
    const std::uint64_t end = *size / record_bytes() * record_bytes();
    if (end + record_bytes() <= bytes_max_) return end;
    if (unwanted_.empty())
      return Error{ErrorKind::Full, file_.path() + ": has reached its limit of " +
                                        std::to_string(bytes_max_ / 1'000'000) + " MB"};
    const std::uint64_t place = unwanted_.back();
    unwanted_.pop_back();
    return place;
  }

  Status write(std::uint64_t key, std::span<const float> features) {
    const auto place = places_.contains(key) ? Result(places_[key]) : free_place();
    if (!place) return place.error();
    places_[key] = *place;
    const Head head = head_of(key, features);
    const std::array<ByteView, 2> parts{std::as_bytes(std::span(head)), std::as_bytes(features)};
    return file_.write_at(*place, parts);
  }

  PlainFile file_;
  std::size_t width_;
  std::uint64_t bytes_max_ = 0;
  std::map<std::string, std::uint64_t> keys_;
  std::map<std::uint64_t, std::uint64_t> places_;  // of the keys, in bytes
  std::vector<std::uint64_t> unwanted_;            // places of other keys, the first one last
  bool failed_ = false, damage_reported_ = false;
};

}  // namespace feature_cache_detail

Result<std::string> feature_cache_folder() {
  if (std::string state = service_state_folder(); !state.empty()) return state;
  const std::string caches = user_cache_folder();
  if (caches.empty()) return Error{ErrorKind::Missing, "neither XDG_CACHE_HOME nor HOME is set"};
  for (const std::string& folder : {caches, caches + "/signet"})
    if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST)
      return system_error(errno, folder, "cannot be created");
  return caches + "/signet";
}

Result<std::unique_ptr<FeatureCache>> open_feature_cache(const std::string& folder,
                                                         std::string_view settings,
                                                         std::size_t width,
                                                         std::span<const std::string> paths,
                                                         std::uint64_t bytes_max) {
  namespace detail = feature_cache_detail;
  const std::string path =
      folder + "/" + to_hex(digest(view_bytes(settings))) + std::string(detail::kSuffix);
  if (!exists(path))
    if (auto removed = detail::remove_oldest(folder); !removed) return removed.error();
  const auto left = space_left(folder);
  auto file = left ? PlainFile::open(path, PlainFile::kOnlyOwner) : left.error();
  if (!file) return file.error();
  auto cache = std::make_unique<detail::RecordFile>(*std::move(file), width);
  if (auto read = cache->read_index(paths, bytes_max, *left / 4); !read) return read.error();
  return std::unique_ptr<FeatureCache>(std::move(cache));
}

}  // namespace signet
