#pragma once

#include "cli/init/command.hpp"
#include "cli/init/job_draft.hpp"
#include "core/base/data_files.hpp"
#include "core/input/sources.hpp"

// Files in folders of classes give a classifier, others a model of anomalies.

namespace signet {

/// The number of `others` that are not named after one of `sounds` in their folder, as a
/// recording's spectrogram or its table of results is.
std::size_t count_unrelated(const Sources& others, const Sources& sounds);

/// True, with new labels, for --label-from file and for the files of Edge Impulse: they have no
/// folders of classes, and names such as LABEL.ID.jpg.
bool take_labels_from_names(const InitCommand& command, Sources& sources);

/// Fails like survey_sounds().
Result<JobDraft> draft_sound_job(const InitCommand& command, const Sources& sources,
                                 const DataFiles& files, Findings& findings);

/// Fails like attach_backbone(), and with Mismatch for anomalies without a backbone.
Result<JobDraft> draft_photo_job(const InitCommand& command, const Sources& sources,
                                 const DataFiles& files, Findings& findings);

}  // namespace signet
