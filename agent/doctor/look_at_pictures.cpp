#include "agent/doctor/judgements.hpp"
#include "core/input/formats/picture_folder.hpp"

namespace signet {

std::optional<Finding> look_at_pictures(const std::string& path, const DataFiles& files) {
  const auto survey = survey_pictures(path, files);
  if (!survey) return std::nullopt;
  const std::size_t broken = survey->problems.size();
  Finding finding{"data", Finding::Level::Ok,
                  survey->path + ": " + std::to_string(survey->pictures) + " pictures in " +
                      std::to_string(survey->classes.size()) +
                      (survey->classes.size() == 1 ? " folder" : " folders")};
  finding.details = survey->classes;
  if (broken == 0) return finding;
  finding.text += ", of which " + std::to_string(survey->tried) + " were tried and " +
                  std::to_string(broken) + " cannot be read";
  finding.advice = "copy these pictures again, save them as JPEG or PNG, or remove them";
  finding.level = broken == survey->tried ? Finding::Level::Problem : Finding::Level::Warning;
  finding.code = ExitCode::Data;
  constexpr std::size_t shown_max = 5;
  for (std::size_t i = 0; i < broken && i < shown_max; ++i)
    finding.details.push_back(survey->problems[i]);
  return finding;
}

}  // namespace signet
