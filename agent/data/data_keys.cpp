#include "agent/data/data_keys.hpp"

#include <algorithm>
#include <bit>

#include "core/base/random.hpp"
#include "core/base/version.hpp"
#include "core/job/job.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

// A job's text has the settings that only matter for training, and a model file the derived ones.
std::uint64_t settings_key(const DataSpec& spec, const std::string& shard,
                           const DataFiles& machine) {
  std::uint64_t key =
      mix(std::bit_cast<std::uint64_t>(spec.unreadable_max), spec.gathers_classes ? 1 : 0);
  const auto add = [&](std::string_view text) { key = mix(key, hash_text(text)); };
  Job job;
  ModelCard card;
  job.data = card.data = spec;
  card.model.input = spec.input;
  card.model.outputs = spec.classes;
  card.feature_names = spec.feature_columns;
  card.class_names = spec.class_names;
  add(kVersion), add(shard), add(canonical_text(job));
  for (const auto& [name, value] : to_metadata(card)) add(name), add(value);
  for (const auto& [own, other] : machine.renamed) add(own), add(other);
  if (!machine.encoding.empty()) add(machine.encoding);
  return key;
}

std::uint64_t file_key(const FileStamp& stamp) {
  const auto changed = static_cast<std::uint64_t>(stamp.changed.time_since_epoch().count());
  return mix(hash_text(stamp.path), mix(stamp.size, changed));
}

}  // namespace signet
