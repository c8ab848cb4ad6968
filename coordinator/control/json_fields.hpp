#pragma once

// Conversion between the fields of answers and JSON.

#include <concepts>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/control/answers.hpp"
#include "coordinator/control/fields.hpp"
#include "coordinator/control/model_alarms.hpp"
#include "coordinator/round/evaluation/class_recall.hpp"
#include "core/base/json.hpp"
#include "core/base/mistakes.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

// These are objects in the answer's own; their fields are written and read below.
Json to_json_value(const std::vector<ClassAnswer>& classes);
bool from_json_value(const Json& json, ClassAnswer& value);
Json to_json_value(const std::vector<RareClass>& classes);
bool from_json_value(const Json& json, RareClass& value);
Json to_json_value(const std::vector<ColumnDifference>& differences);
bool from_json_value(const Json& json, ColumnDifference& value);
Json to_json_value(const std::vector<BoardResult>& boards);
bool from_json_value(const Json& json, BoardResult& value);
Json to_json_value(const std::vector<JobHealth>& jobs);
bool from_json_value(const Json& json, JobHealth& value);
Json to_json_value(const std::vector<JobProblem>& problems);
bool from_json_value(const Json& json, JobProblem& value);
Json to_json_value(const std::vector<ClassRecall>& classes);
bool from_json_value(const Json& json, ClassRecall& value);
Json to_json_value(const std::vector<ClassMistakes>& classes);
bool from_json_value(const Json& json, ClassMistakes& value);
Json to_json_value(const Quality& quality);
bool from_json_value(const Json& json, Quality& value);
Json to_json_value(const std::optional<AlarmReport>& report);
bool from_json_value(const Json& json, AlarmReport& value);
Json to_json_value(const std::optional<ModelAlarms>& alarms);
bool from_json_value(const Json& json, ModelAlarms& value);
bool from_json_value(const Json& json, AlarmCount& value);

/// null if unknown.
template <typename T>
Json to_json_value(const T& value) {
  return value;
}
template <WordedState T>
Json to_json_value(const T& state) {
  return to_string(state);
}
template <typename T>
Json to_json_value(const std::optional<T>& value) {
  return value ? Json(*value) : Json(nullptr);
}

// Each overload stores `json` in `value`, or returns false if it has another type.

inline bool from_json_value(const Json& json, std::string& value) {
  const auto* text = json.get_ptr<const std::string*>();
  if (text != nullptr) value = *text;
  return text != nullptr;
}
template <WordedState T>
bool from_json_value(const Json& json, T& state) {
  const auto* word = json.get_ptr<const std::string*>();
  if (word != nullptr) state = state_named<T>(*word);
  return word != nullptr;
}
template <std::integral T>
bool from_json_value(const Json& json, T& value) {
  if (!json.is_number_integer() || (std::unsigned_integral<T> && !json.is_number_unsigned()))
    return false;
  value = json.get<T>();
  return true;
}
inline bool from_json_value(const Json& json, bool& value) {
  if (json.is_boolean()) value = json.get<bool>();
  return json.is_boolean();
}
inline bool from_json_value(const Json& json, double& value) {
  if (json.is_number()) value = json.get<double>();
  return json.is_number();
}
template <typename T>
bool from_json_value(const Json& json, std::optional<T>& value) {
  value.reset();
  return json.is_null() || from_json_value(json, value.emplace());
}
template <typename T>
bool from_json_value(const Json& json, std::vector<T>& values) {
  if (!json.is_array()) return false;
  for (const Json& one : json)
    if (!from_json_value(one, values.emplace_back())) return false;
  return true;
}
inline bool from_json_value(const Json& json, std::set<std::string>& names) {
  std::vector<std::string> list;
  const bool is_list = from_json_value(json, list);
  names = {list.begin(), list.end()};
  return is_list;
}
template <typename T>
bool from_json_value(const Json& json, std::map<std::string, T>& values) {
  if (!json.is_object()) return false;
  for (const auto& [key, one] : json.items())
    if (!from_json_value(one, values[key])) return false;
  return true;
}

/// Writes fields to a JSON object.
struct FieldWriter {
  Json& object;

  template <typename T>
  void operator()(const char* key, const T& value) {
    object[key] = to_json_value(value);
  }
  template <typename T>
  void later(const char* key, const T& value) {
    (*this)(key, value);
  }
};

/// Reads fields of a JSON object. `wrong` is the first one that is missing or has another type.
struct FieldReader {
  const Json& object;
  std::string wrong;

  template <typename T>
  void operator()(const char* key, T& value) {
    if (!wrong.empty()) return;
    const auto field = object.find(key);
    if (field == object.end() || !from_json_value(*field, value)) wrong = key;
  }
  /// Reads a field that may be missing.
  template <typename T>
  void later(const char* key, T& value) {
    if (object.contains(key)) (*this)(key, value);
  }
};

}  // namespace signet
