#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/input/bytes/byte_stream.hpp"
#include "core/input/load.hpp"
#include "core/input/stream.hpp"

namespace signet::test {

/// Files by their paths.
using Disk = std::map<std::string, Bytes>;
using TextDisk = std::map<std::string, std::string>;

inline ListFolder list_of(const Disk& disk) {
  std::map<std::string, std::set<std::string>> folders;
  for (const auto& [file, bytes] : disk)
    for (std::size_t at = 0, end = 0; at < file.size(); at = end) {
      end = std::min(file.find('/', at), file.size() - 1) + 1;
      folders[at == 0 ? "./" : file.substr(0, at)].insert(file.substr(at, end - at));
    }
  return [folders](const std::string& path) -> Result<std::vector<std::string>> {
    const auto found = folders.find(path.ends_with('/') ? path : path + "/");
    if (found == folders.end()) return Error{ErrorKind::Missing, path + ": is not a folder"};
    return std::vector<std::string>(found->second.begin(), found->second.end());
  };
}

/// Files that arrive in pieces of `piece` bytes. `pipe`: the reader has to wait for each.
inline DataFiles files_of(const Disk& disk, std::size_t piece = std::size_t{1} << 18,
                          bool pipe = false) {
  const ReadFile read = [disk](const std::string& path) -> Result<Bytes> {
    const auto file = disk.find(path);
    if (file == disk.end()) return Error{ErrorKind::Missing, path + ": does not exist"};
    return file->second;
  };
  const auto open = [=](const std::string& path) -> Result<OpenedFile> {
    auto bytes = read(path);
    if (!bytes) return bytes.error();
    return OpenedFile{
        bytes->size(),
        [all = *std::move(bytes), at = std::size_t{0}, piece]() mutable {
          const std::size_t count = std::min(piece, all.size() - at);
          return Result(to_bytes(ByteView(all).subspan(std::exchange(at, at + count), count)));
        },
        [pipe] { return pipe; }};
  };
  return {read, list_of(disk), open};
}

inline DataFiles text_files(const TextDisk& texts, std::size_t piece = std::size_t{1} << 18,
                            bool pipe = false) {
  Disk disk;
  for (const auto& [path, text] : texts) disk[path] = to_bytes(view_bytes(text));
  return files_of(disk, piece, pipe);
}

/// Loads one table for training.
inline Result<Dataset> parse_csv(DataSpec spec, ByteView bytes, const std::string& file) {
  spec.format = "csv";
  return load_dataset(spec, file, Part::Train, files_of({{file, to_bytes(bytes)}}));
}

inline Result<Bytes> gunzip(ByteView bytes, const std::string& file,
                            std::size_t expanded_max = kExpandedMax) {
  auto stream = ByteStream::open(file, files_of({{file, to_bytes(bytes)}}));
  return stream ? stream->rest(expanded_max) : stream.error();
}

/// The result of stream_samples().
struct Streamed final : SampleSink {
  std::vector<float> values;
  std::vector<std::uint64_t> lines;
  std::vector<std::string> problems;
  std::string error;

  Streamed(const DataSpec& spec, const std::string& path, const DataFiles& files) {
    const auto sources = find_unlabelled(spec, {path}, files);
    const Status read = sources ? stream_samples(spec, *sources, files, *this) : sources.error();
    if (!read) error = read.error().message;
  }
  Status add(const std::string& /*file*/, std::vector<float> features,
             std::span<const SamplePlace> places) override {
    values.insert(values.end(), features.begin(), features.end());
    for (const SamplePlace& place : places) lines.push_back(place.line);
    return {};
  }
  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    problems.push_back(problem.message);
    return {};
  }
};

/// The features of all samples in raw units.
inline std::vector<float> raw_features(const Dataset& data) {
  return std::visit([](const auto& raw) { return std::vector<float>(raw.begin(), raw.end()); },
                    *data.laid_out(0, data.size()).rows().all_values());
}

/// Missing values are equal, too.
inline bool same_values(const std::vector<float>& a, const std::vector<float>& b) {
  return std::ranges::equal(
      a, b, [](float x, float y) { return x == y || (std::isnan(x) && std::isnan(y)); });
}

}  // namespace signet::test
