#include "coordinator/control/saved_quality.hpp"

#include "coordinator/control/envelope.hpp"

namespace signet {

Bytes pack_quality(const SavedQuality& saved) {
  Json json = to_json_value(saved.quality);
  json["comparable"] = saved.comparable;
  json["error_counts"] = saved.error_counts;
  return to_bytes(view_bytes(print_json(json)));
}

Result<SavedQuality> unpack_quality(ByteView bytes) {
  SavedQuality saved;
  if (bytes.empty()) return saved;
  Json json = parse_json(to_text(bytes));
  // State files may have this key under its other name.
  if (json.contains("round")) json["evaluated_round"] = Json(json["round"]);
  FieldReader reader{json, ""};
  each_quality_field(saved.quality, reader);
  reader.later("comparable", saved.comparable);
  reader.later("error_counts", saved.error_counts);
  if (reader.wrong.empty()) return saved;
  return Error{ErrorKind::Corrupt, "the saved evaluation results cannot be read"};
}

}  // namespace signet
