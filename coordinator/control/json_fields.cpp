#include "coordinator/control/json_fields.hpp"

#include <algorithm>

#include "core/predict/evaluation/verdict.hpp"

namespace signet {

Json to_json_value(const std::vector<ClassAnswer>& classes) {
  Json list = Json::array();
  for (const ClassAnswer& one : classes)
    each_class_field(one, FieldWriter{list.emplace_back(Json::object())});
  return list;
}

Json to_json_value(const std::vector<RareClass>& classes) {
  Json list = Json::array();
  for (const RareClass& one : classes)
    each_rare_class_field(one, FieldWriter{list.emplace_back(Json::object())});
  return list;
}

Json to_json_value(const std::vector<ColumnDifference>& differences) {
  Json list = Json::array();
  for (const ColumnDifference& one : differences)
    each_difference_field(one, FieldWriter{list.emplace_back(Json::object())});
  return list;
}

Json to_json_value(const std::vector<BoardResult>& boards) {
  Json list = Json::array();
  for (const BoardResult& one : boards)
    each_board_result_field(one, FieldWriter{list.emplace_back(Json::object())});
  return list;
}

Json to_json_value(const std::vector<JobHealth>& jobs) {
  Json list = Json::array();
  for (const JobHealth& one : jobs)
    each_health_field(one, FieldWriter{list.emplace_back(Json::object())});
  return list;
}

bool from_json_value(const Json& json, JobHealth& value) {
  FieldReader reader{json, ""};
  each_health_field(value, reader);
  return reader.wrong.empty();
}

Json to_json_value(const std::vector<JobProblem>& problems) {
  Json list = Json::array();
  for (JobProblem one : problems) {
    one.boards.resize(std::min(one.boards.size(), kAwaitedNamesMax));
    each_problem_field(one, FieldWriter{list.emplace_back(Json::object())});
  }
  return list;
}

bool from_json_value(const Json& json, JobProblem& value) {
  FieldReader reader{json, ""};
  each_problem_field(value, reader);
  return reader.wrong.empty();
}

Json to_json_value(const std::vector<ClassRecall>& classes) {
  Json list = Json::array();
  for (const ClassRecall& one : classes)
    each_recall_field(one, FieldWriter{list.emplace_back(Json::object())});
  return list;
}

bool from_json_value(const Json& json, ClassRecall& value) {
  FieldReader reader{json, ""};
  each_recall_field(value, reader);
  return reader.wrong.empty();
}

Json to_json_value(const Quality& quality) {
  Json object = Json::object();
  each_quality_field(quality, FieldWriter{object});
  object["verdict"] = to_string(verdict_of(quality));
  return object;
}

// Values other than objects have no fields, so that the first one is missing.

bool from_json_value(const Json& json, ClassAnswer& value) {
  FieldReader reader{json, ""};
  each_class_field(value, reader);
  return reader.wrong.empty();
}

bool from_json_value(const Json& json, RareClass& value) {
  FieldReader reader{json, ""};
  each_rare_class_field(value, reader);
  return reader.wrong.empty();
}

bool from_json_value(const Json& json, ColumnDifference& value) {
  FieldReader reader{json, ""};
  each_difference_field(value, reader);
  return reader.wrong.empty();
}

bool from_json_value(const Json& json, BoardResult& value) {
  FieldReader reader{json, ""};
  each_board_result_field(value, reader);
  return reader.wrong.empty();
}

bool from_json_value(const Json& json, Quality& value) {
  FieldReader reader{json, ""};
  each_quality_field(value, reader);
  return reader.wrong.empty();
}

Json to_json_value(const std::vector<ClassMistakes>& classes) {
  Json list = Json::array();
  for (const ClassMistakes& one : classes)
    list.push_back({{"samples", one.samples}, {"wrong", one.wrong}});
  return list;
}

bool from_json_value(const Json& json, ClassMistakes& value) {
  FieldReader reader{json, ""};
  reader("samples", value.samples);
  reader("wrong", value.wrong);
  return reader.wrong.empty();
}

Json to_json_value(const std::optional<AlarmReport>& report) {
  if (!report) return nullptr;
  return {{"left_out_percent", report->left_out_percent},
          {"unanswered_in_1000", to_json_value(report->unanswered_in_1000)}};
}

bool from_json_value(const Json& json, AlarmReport& value) {
  FieldReader reader{json, ""};
  reader("left_out_percent", value.left_out_percent);
  reader.later("unanswered_in_1000", value.unanswered_in_1000);
  return reader.wrong.empty();
}

Json to_json_value(const std::optional<ModelAlarms>& alarms) {
  if (!alarms) return nullptr;
  Json classes = Json::array();
  for (const AlarmCount& one : alarms->classes)
    each_alarm_count_field(one, FieldWriter{classes.emplace_back(Json::object())});
  return {{"left_out_percent", to_json_value(alarms->left_out_percent)},
          {"classes", std::move(classes)},
          {"unanswered_in_1000", to_json_value(alarms->unanswered_in_1000)}};
}

bool from_json_value(const Json& json, ModelAlarms& value) {
  FieldReader reader{json, ""};
  reader("left_out_percent", value.left_out_percent);
  reader("classes", value.classes);
  reader.later("unanswered_in_1000", value.unanswered_in_1000);
  return reader.wrong.empty();
}

bool from_json_value(const Json& json, AlarmCount& value) {
  FieldReader reader{json, ""};
  each_alarm_count_field(value, reader);
  return reader.wrong.empty();
}

}  // namespace signet
