#include "agent/doctor/look_at_intervals.hpp"

#include <string>

#include "agent/data/data_file.hpp"
#include "agent/label/board_logs.hpp"
#include "core/base/text.hpp"
#include "core/input/reading.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/model/file/model_card.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace {

struct NoRows final : RowSink {
  Status begin(const RowLayout& /*layout*/) override { return {}; }
  Status add(InputRow& /*row*/) override { return {}; }
};

void look_at_job(const ModelCard& card, const std::string& path, const DataFiles& files,
                 Findings& findings) {
  const DataSpec spec = input_settings(card);
  const auto sources = find_log(spec, path, Part::Train, files);
  if (!sources) return;  // The check of the data reports this.
  const DataStorage storage = scratch_storage();
  Reading reading{spec, files, {.answers = false, .storage = &storage}};
  NoRows sink;
  const Status read = read_rows(reading, *sources, sink);
  const HeldShare& share = reading.found.held_share;
  if (read && reading.found.notes.remarks.empty()) return;
  Finding finding{
      "data", read && !share.is_large() ? Finding::Level::Ok : Finding::Level::Warning,
      "job " + card.job + ": " +
          (read ? "its intervals have " + counted(share.rows, "row") : read.error().message)};
  finding.details = reading.found.notes.remarks;
  findings.push_back(finding);
}

}  // namespace

void look_at_intervals(const AgentConfig& config, const std::string& state_folder,
                       Findings& findings) {
  const DataFiles files = config.own_files(plain_files());
  for (const ModelLabels& model : models_of_board(config, state_folder).in_use()) {
    const auto card = card_from_metadata(model.metadata, nullptr);  // An external model has none.
    if (!card || (card->data.table.interval_ms == 0 && !card->data.table.resamples())) continue;
    const auto own = config.job_paths.find(card->job);
    const std::string& path = own != config.job_paths.end() ? own->second : config.data_path;
    if (!path.empty()) look_at_job(*card, path, files, findings);
  }
}

}  // namespace signet
