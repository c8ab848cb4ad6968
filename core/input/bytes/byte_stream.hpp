#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/data_files.hpp"
#include "core/input/bytes/gunzip.hpp"

namespace signet {

Error missing_file(const std::string& path);

/// The bytes of a file or pipe, in pieces. gzip is recognised by its first bytes, and expanded.
class ByteStream {
 public:
  /// Opens `path`, or `path`.gz if that is missing, and reads the first piece. "-" is the standard
  /// input. Fails with Missing, naming both, or like next().
  static Result<ByteStream> open(const std::string& path, const DataFiles& files);

  /// The name for messages.
  const std::string& name() const { return name_; }
  /// The first bytes, until next() is called.
  std::string_view start() const {
    return {reinterpret_cast<const char*>(first_.data()), first_.size()};
  }
  /// The next piece; empty at the end. Fails like the file and Gunzipper.
  Result<Bytes> next();
  /// All remaining bytes. Fails with Mismatch if they expand to more than `expanded_max`.
  Result<Bytes> rest(std::size_t expanded_max = kExpandedMax);
  /// True if next() would have to wait for a pipe.
  bool idle() const { return first_.empty() && waits(); }
  bool is_compressed() const { return gunzipper_ != nullptr; }
  /// Estimated length of all pieces in bytes; 0 if unknown.
  std::uint64_t expected() const;

 private:
  ByteStream(std::string name, OpenedFile file) : name_(std::move(name)), file_(std::move(file)) {}
  bool waits() const { return !ended_ && used_ == packed_.size() && file_.idle && file_.idle(); }
  Status read_start();
  Result<Bytes> read();
  Result<Bytes> expand();

  std::string name_;
  OpenedFile file_;
  std::unique_ptr<Gunzipper> gunzipper_;
  Bytes first_, packed_;
  std::size_t used_ = 0;  // bytes of packed_
  bool ended_ = false;
  std::uint64_t read_ = 0, expanded_ = 0;
};

/// All bytes of a file, expanded. Fails like ByteStream.
Result<Bytes> read_expanded(const std::string& path, const DataFiles& files);

}  // namespace signet
