#include "core/backbone/external_weights.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/backbone/onnx_file.hpp"
#include "core/backbone/protobuf.hpp"
#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/data/settings/media_words.hpp"

namespace signet {
namespace {

/// Copies the messages that lead to tensors, field by field.
class WeightsMerger {
 public:
  WeightsMerger(const ReadFile& read, std::size_t size) : read_(read), size_(size) {}

  Result<Bytes> merge(std::string_view model) {
    constexpr std::uint32_t graph_tag = 7, initializer_tag = 5;
    const std::string merged = with_fields_changed(model, graph_tag, [&](std::string_view graph) {
      return with_fields_changed(graph, initializer_tag,
                                 [&](std::string_view one) { return tensor(one); });
    });
    if (error_) return *error_;
    return to_bytes(view_bytes(merged));
  }

 private:
  using Entries = std::map<std::string_view, std::string_view>;

  std::string tensor(std::string_view message) {
    constexpr std::uint32_t raw_tag = 9, entry_tag = 13, location_tag = 14;
    std::string copy;
    Entries entries;
    for_each_field(message, [&](const ProtoField& field) {
      if (field.tag != entry_tag && field.tag != location_tag) copy += field.encoded;
      if (field.tag != entry_tag) return;
      std::string_view key, value;
      for_each_field(field.bytes,
                     [&](const ProtoField& part) { (part.tag == 1 ? key : value) = part.bytes; });
      if (key == "location" || key == "offset" || key == "length") entries[key] = value;
    });
    if (entries.empty() || error_) return copy;
    if (const auto values = values_of(entries)) {
      protozero::pbf_writer(copy).add_bytes(raw_tag, to_text(*values));
    } else {
      error_ = values.error();
    }
    return copy;
  }

  static std::uint64_t number_of(std::string_view text, std::uint64_t otherwise) {
    return text.empty() ? otherwise : from_text<std::uint64_t>(text).value_or(UINT64_MAX);
  }

  Result<ByteView> values_of(Entries& entries) {
    const std::string name(entries["location"]);
    const std::string weights = "keeps its weights in " + quoted_text(name);
    if (name.empty() ||
        std::ranges::any_of(name, [](unsigned char c) { return c == '/' || c < ' '; }))
      return Error{
          ErrorKind::Malformed,
          weights +
              ", which is not in the same folder; export the network with external_data=False"};
    auto file = files_.find(name);
    if (file == files_.end()) {
      auto bytes = read_(name);
      if (!bytes) return with_prefix(weights + ": ", bytes.error());
      file = files_.emplace(name, *std::move(bytes)).first;
    }
    const ByteView all = file->second;
    const std::uint64_t offset = number_of(entries["offset"], 0);
    const std::uint64_t length = number_of(entries["length"], all.size() - offset);
    if (offset > all.size() || length > all.size() - offset)
      return Error{
          ErrorKind::Malformed,
          weights + ", but that file is too short; copy the ONNX file and its weights file again"};
    if ((size_ += length) > kBackboneBytesMax) return onnx_file::too_large("128 MiB");
    return all.subspan(static_cast<std::size_t>(offset), static_cast<std::size_t>(length));
  }

  const ReadFile& read_;
  std::uint64_t size_;
  std::map<std::string, Bytes> files_;
  std::optional<Error> error_;
};

}  // namespace

Result<Bytes> with_external_weights(Bytes file, const ReadFile& read_beside) {
  const auto model = onnx_file::parse(file);
  if (!model) return model.error();
  if (std::ranges::none_of(model->tensors,
                           [](const auto& each) { return each.second.is_external; }))
    return file;
  try {
    return WeightsMerger(read_beside, file.size()).merge(text_view(file));
  } catch (const protozero::exception&) {
    return onnx_file::damaged();
  }
}

}  // namespace signet
