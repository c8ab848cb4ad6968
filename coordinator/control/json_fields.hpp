#pragma once

// Conversion between the fields of answers and JSON.

#include <concepts>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/control/fields.hpp"
#include "core/base/json.hpp"

namespace signet {

struct FieldWriter;
struct FieldReader;

/// A struct whose fields each_field() lists.
template <typename T>
concept HasFields = requires(T& value, FieldReader& visit) { each_field(value, visit); };

/// Adds the fields of `value` to an object.
template <HasFields T>
Json object_of(const T& value, Json object = Json::object());
/// Returns the first key that is missing or has another type; "" if there is none.
template <HasFields T>
std::string read_object(const Json& object, T& value);

// Values that are unknown become null.

Json to_json_value(const JobProblem& problem);
Json to_json_value(const Quality& quality);
template <typename T>
Json to_json_value(const std::optional<T>& value);
template <typename T>
Json to_json_value(const std::vector<T>& values);
template <typename T>
Json to_json_value(const std::map<std::string, T>& by_name);

template <typename T>
Json to_json_value(const T& value) {
  if constexpr (WordedState<T>) {
    return to_string(value);
  } else if constexpr (HasFields<T>) {
    return object_of(value);
  } else {
    return value;
  }
}
template <typename T>
Json to_json_value(const std::optional<T>& value) {
  return value ? to_json_value(*value) : Json(nullptr);
}
template <typename T>
Json to_json_value(const std::vector<T>& values) {
  Json list = Json::array();
  for (const T& one : values) list.push_back(to_json_value(one));
  return list;
}
template <typename T>
Json to_json_value(const std::map<std::string, T>& by_name) {
  Json object = Json::object();
  // Unlike an assignment, this does not search all earlier names.
  auto& entries = object.get_ref<Json::object_t&>();
  entries.reserve(by_name.size());
  for (const auto& [name, one] : by_name) entries.emplace_back(name, to_json_value(one));
  return object;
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
template <HasFields T>
bool from_json_value(const Json& json, T& value) {
  return json.is_object() && read_object(json, value).empty();
}
template <typename T>
bool from_json_value(const Json& json, std::vector<T>& values);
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
  /// Leaves out a field that is empty, false or 0.
  template <typename T>
  void if_any(const char* key, const T& value) {
    if constexpr (requires { value.empty(); }) {
      if (!value.empty()) (*this)(key, value);
    } else {
      if (value) (*this)(key, value);
    }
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
  template <typename T>
  void if_any(const char* key, T& value) {
    later(key, value);
  }
};

template <HasFields T>
Json object_of(const T& value, Json object) {
  each_field(value, FieldWriter{object});
  return object;
}

template <HasFields T>
std::string read_object(const Json& object, T& value) {
  FieldReader reader{object, ""};
  each_field(value, reader);
  return reader.wrong;
}

}  // namespace signet
