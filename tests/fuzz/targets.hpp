#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"

namespace signet::test {

/// Something that takes bytes nobody has checked. It must return, whatever they are: a crash, a
/// failed check, a leak or an endless loop is what the fuzzer looks for.
struct FuzzTarget {
  std::string_view name;
  void (*run)(ByteView input);
  std::vector<Bytes> (*seeds)();  ///< sound inputs, to begin with
  /// Longest input worth trying: a longer sequence of events, or a longer text, takes its time and
  /// comes to nothing new.
  std::size_t bytes_max = 65'536;
};

std::span<const FuzzTarget> fuzz_targets();
/// Null: there is none of that name.
const FuzzTarget* find_fuzz_target(std::string_view name);

// Each beside its seeds, in the file that is named after it.
void fuzz_frames(ByteView input);
std::vector<Bytes> frames_seeds();
void fuzz_session(ByteView input);
std::vector<Bytes> session_seeds();
bool scripted_session_ends();  ///< whether one of these seeds is a run from beginning to end
void fuzz_round(ByteView input);
std::vector<Bytes> round_seeds();
bool scripted_round_ends();  ///< the same
void fuzz_job(ByteView input);
std::vector<Bytes> job_seeds();
void fuzz_agent_config(ByteView input);
std::vector<Bytes> agent_config_seeds();
void fuzz_coordinator_config(ByteView input);
std::vector<Bytes> coordinator_config_seeds();
void fuzz_ledger(ByteView input);
std::vector<Bytes> ledger_seeds();
void fuzz_picture(ByteView input);
std::vector<Bytes> picture_seeds();
void fuzz_sound(ByteView input);
std::vector<Bytes> sound_seeds();
void fuzz_backbone(ByteView input);
std::vector<Bytes> backbone_seeds();
void fuzz_saved_data(ByteView input);
std::vector<Bytes> saved_data_seeds();
void fuzz_idx(ByteView input);
std::vector<Bytes> idx_seeds();
void fuzz_csv(ByteView input);
std::vector<Bytes> csv_seeds();
void fuzz_csv_windows(ByteView input);
std::vector<Bytes> csv_windows_seeds();
void fuzz_csv_intervals(ByteView input);
std::vector<Bytes> csv_intervals_seeds();
void fuzz_csv_files(ByteView input);
std::vector<Bytes> csv_files_seeds();
void fuzz_csv_survey(ByteView input);
std::vector<Bytes> csv_survey_seeds();
void fuzz_periods(ByteView input);
std::vector<Bytes> periods_seeds();
void fuzz_cached_rows(ByteView input);
std::vector<Bytes> cached_rows_seeds();
void fuzz_time_pattern(ByteView input);
std::vector<Bytes> time_pattern_seeds();
void fuzz_stream(ByteView input);
std::vector<Bytes> stream_seeds();
void fuzz_npy(ByteView input);
std::vector<Bytes> npy_seeds();
void fuzz_zip(ByteView input);
std::vector<Bytes> zip_seeds();
void fuzz_gunzip(ByteView input);
std::vector<Bytes> gunzip_seeds();
void fuzz_safetensors(ByteView input);
std::vector<Bytes> safetensors_seeds();
void fuzz_model_file(ByteView input);
std::vector<Bytes> model_file_seeds();
void fuzz_state_file(ByteView input);
std::vector<Bytes> state_file_seeds();
void fuzz_journal(ByteView input);
std::vector<Bytes> journal_seeds();
void fuzz_saved_memory(ByteView input);
std::vector<Bytes> saved_memory_seeds();
void fuzz_saved_marks(ByteView input);
std::vector<Bytes> saved_marks_seeds();
void fuzz_control(ByteView input);
std::vector<Bytes> control_seeds();
void fuzz_enrolment(ByteView input);
std::vector<Bytes> enrolment_seeds();
void fuzz_offers(ByteView input);
std::vector<Bytes> offers_seeds();
void fuzz_alarms(ByteView input);
std::vector<Bytes> alarms_seeds();
void fuzz_upkeep(ByteView input);
std::vector<Bytes> upkeep_seeds();
void fuzz_mqtt(ByteView input);
std::vector<Bytes> mqtt_seeds();

}  // namespace signet::test
