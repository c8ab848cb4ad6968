#include "tests/fuzz/targets.hpp"

namespace signet::test {

std::span<const FuzzTarget> fuzz_targets() {
  static constexpr FuzzTarget kAll[] = {
      {"frames", fuzz_frames, frames_seeds},
      {"session", fuzz_session, session_seeds, 1024},
      {"round", fuzz_round, round_seeds, 1024},
      {"job", fuzz_job, job_seeds, 32'768},
      {"agent-config", fuzz_agent_config, agent_config_seeds, 8192},
      {"coordinator-config", fuzz_coordinator_config, coordinator_config_seeds, 8192},
      {"ledger", fuzz_ledger, ledger_seeds, 2048},
      {"picture", fuzz_picture, picture_seeds},
      {"sound", fuzz_sound, sound_seeds, 8192},
      {"backbone", fuzz_backbone, backbone_seeds, 16'384},
      {"saved-data", fuzz_saved_data, saved_data_seeds},
      {"idx", fuzz_idx, idx_seeds},
      {"csv", fuzz_csv, csv_seeds, 4096},
      {"csv-windows", fuzz_csv_windows, csv_windows_seeds, 1024},
      {"csv-intervals", fuzz_csv_intervals, csv_intervals_seeds, 1024},
      {"csv-files", fuzz_csv_files, csv_files_seeds, 1024},
      {"csv-survey", fuzz_csv_survey, csv_survey_seeds, 1024},
      {"periods", fuzz_periods, periods_seeds, 1024},
      {"cached-rows", fuzz_cached_rows, cached_rows_seeds, 4096},
      {"time-pattern", fuzz_time_pattern, time_pattern_seeds, 512},
      {"stream", fuzz_stream, stream_seeds, 2048},
      {"npy", fuzz_npy, npy_seeds},
      {"zip", fuzz_zip, zip_seeds},
      {"gunzip", fuzz_gunzip, gunzip_seeds},
      {"safetensors", fuzz_safetensors, safetensors_seeds},
      {"model-file", fuzz_model_file, model_file_seeds},
      {"state-file", fuzz_state_file, state_file_seeds},
      {"journal", fuzz_journal, journal_seeds},
      {"saved-memory", fuzz_saved_memory, saved_memory_seeds},
      {"saved-marks", fuzz_saved_marks, saved_marks_seeds, 1024},
      {"control", fuzz_control, control_seeds},
      {"enrolment", fuzz_enrolment, enrolment_seeds},
      {"offers", fuzz_offers, offers_seeds},
      {"alarms", fuzz_alarms, alarms_seeds, 4096},
      {"upkeep", fuzz_upkeep, upkeep_seeds, 4096},
      {"mqtt", fuzz_mqtt, mqtt_seeds, 4096},
  };
  return kAll;
}

const FuzzTarget* find_fuzz_target(std::string_view name) {
  for (const FuzzTarget& target : fuzz_targets())
    if (target.name == name) return &target;
  return nullptr;
}

}  // namespace signet::test
