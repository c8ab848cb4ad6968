#pragma once

// Internal to core/wire: conversion between untrusted bytes and the headers of all message
// families.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include <flatbuffers/flatbuffers.h>

#include "core/base/bytes.hpp"

namespace signet {

inline Bytes finish_frame(flatbuffers::FlatBufferBuilder& builder) {
  return to_bytes(std::as_bytes(std::span(builder.GetBufferPointer(), builder.GetSize())));
}

/// A header in aligned memory. A received frame may have any address, and reading a FlatBuffer
/// there would be a bus error on 32-bit ARM.
class AlignedHeader {
 public:
  explicit AlignedHeader(ByteView frame) : size_(frame.size()), words_(frame.size() / 8 + 1) {
    std::ranges::copy(frame, std::as_writable_bytes(std::span(words_)).begin());
  }
  flatbuffers::Verifier verifier(flatbuffers::uoffset_t tables_max = kNoLimit) const {
    return {reinterpret_cast<const std::uint8_t*>(words_.data()), size_, /*max_depth=*/8,
            tables_max};
  }
  /// Not verified.
  const flatbuffers::Table* root() const {
    return flatbuffers::GetRoot<flatbuffers::Table>(words_.data());
  }
  /// The root table, or null if verification fails.
  template <typename Root>
  const Root* open(const char* identifier, flatbuffers::uoffset_t tables_max = kNoLimit) const {
    return verifier(tables_max).VerifyBuffer<Root>(identifier)
               ? flatbuffers::GetRoot<Root>(words_.data())
               : nullptr;
  }
  bool is(const char* identifier) const {
    return size_ >= 8 && flatbuffers::BufferHasIdentifier(words_.data(), identifier);
  }

 private:
  static constexpr flatbuffers::uoffset_t kNoLimit = ~flatbuffers::uoffset_t{0};

  std::size_t size_;
  std::vector<std::uint64_t> words_;
};

}  // namespace signet
