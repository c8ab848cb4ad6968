#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>

#include "core/base/bytes.hpp"

namespace signet {

/// A field of a protobuf message. The part that its wire type does not have is 0 or empty.
struct ProtoField {
  std::uint32_t tag = 0;
  std::uint64_t number = 0;
  bool has_length = false;
  std::string_view bytes = {};
  std::string_view encoded = {};  ///< the whole field
};

/// Visits the fields of a message in order. Throws protozero::exception if it is damaged.
template <typename Visit>
void for_each_field(std::string_view message, const Visit& visit) {
  using protozero::pbf_wire_type;
  protozero::pbf_reader reader(message.data(), message.size());
  for (std::size_t begin = 0; reader.next();) {
    ProtoField field{reader.tag()};
    if (reader.wire_type() == pbf_wire_type::varint) {
      field.number = reader.get_uint64();
    } else if (reader.wire_type() == pbf_wire_type::fixed32) {
      field.number = reader.get_fixed32();
    } else if (reader.wire_type() == pbf_wire_type::fixed64) {
      field.number = reader.get_fixed64();
    } else {
      const protozero::data_view view = reader.get_view();
      // With 32-bit pointers, protozero does not notice lengths of 2 GiB and more.
      if (view.size() > message.size()) throw protozero::end_of_buffer_exception();
      field.has_length = true;
      field.bytes = {view.data(), view.size()};
    }
    const std::size_t end = message.size() - reader.length();
    field.encoded = message.substr(begin, end - begin);
    begin = end;
    visit(field);
  }
}

/// An empty field if the message has none with this tag. Throws like for_each_field().
inline ProtoField last_field(std::string_view message, std::uint32_t tag) {
  ProtoField found;
  for_each_field(message, [&](const ProtoField& field) {
    if (field.tag == tag) found = field;
  });
  return found;
}

/// A copy of a message with change(bytes) in place of the bytes of each field with this tag.
template <typename Change>
std::string with_fields_changed(std::string_view message, std::uint32_t tag, const Change& change) {
  std::string copy;
  for_each_field(message, [&](const ProtoField& field) {
    if (field.tag == tag) return protozero::pbf_writer(copy).add_bytes(tag, change(field.bytes));
    copy += field.encoded;
  });
  return copy;
}

inline std::string_view text_view(ByteView bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

}  // namespace signet
