#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// A file in a ZIP archive. `packed` is a view of the archive.
struct ZipEntry {
  std::string name;
  ByteView packed;
  std::uint64_t size = 0;  ///< expanded size
  bool deflated = false;   ///< compressed; otherwise stored
  std::uint32_t checksum = 0;
};

/// Lists the files of a ZIP archive such as NumPy's .npz (PKWARE's APPNOTE, with ZIP64, without
/// encryption and split archives). `file` is only used in errors. Fails with Malformed.
Result<std::vector<ZipEntry>> read_zip(ByteView bytes, const std::string& file);

/// Expands a file. Fails with Malformed (damaged, or a wrong checksum) or Mismatch (larger than
/// kExpandedMax of gunzip.hpp).
Result<Bytes> unzip(const ZipEntry& entry, const std::string& file);

}  // namespace signet
