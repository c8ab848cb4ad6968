#include "coordinator/control/saved_quality.hpp"

#include "coordinator/control/envelope.hpp"

namespace signet {

namespace {

template <typename Saved, typename Visit>
void each_coverage_field(Saved& saved, Visit&& visit) {
  visit.later("last_round", saved.last.round);
  visit.later("last_boards", saved.last.boards);
  visit.later("last_classes", saved.last.classes);
  visit.later("best_round", saved.best.round);
  visit.later("best_boards", saved.best.boards);
  visit.later("best_classes", saved.best.classes);
  visit.later("last_absent", saved.last.absent);
  visit.later("best_quality", saved.best_quality);
  visit.later("complete_round", saved.complete_round);
  visit.later("last_mistakes", saved.last.mistakes);
  visit.later("best_mistakes", saved.best.mistakes);
  visit.later("last_unmeasured", saved.last.unmeasured);
  visit.later("best_unmeasured", saved.best.unmeasured);
}

}  // namespace

Bytes pack_quality(const SavedQuality& saved) {
  Json json = to_json_value(saved.quality);
  json["comparable"] = saved.comparable;
  json["error_counts"] = saved.error_counts;
  each_coverage_field(saved, FieldWriter{json});
  return to_bytes(view_bytes(print_json(json)));
}

Result<SavedQuality> unpack_quality(ByteView bytes) {
  SavedQuality saved;
  if (bytes.empty()) return saved;
  Json json = parse_json(to_text(bytes));
  // State files may have this key under its other name.
  if (json.contains("round")) json["evaluated_round"] = Json(json["round"]);
  FieldReader reader{json, ""};
  each_field(saved.quality, reader);
  reader.later("comparable", saved.comparable);
  reader.later("error_counts", saved.error_counts);
  each_coverage_field(saved, reader);
  if (reader.wrong.empty()) return saved;
  return Error{ErrorKind::Corrupt, "the saved evaluation results cannot be read"};
}

}  // namespace signet
