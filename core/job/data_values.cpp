// The values of data keys in TOML: how each type is read, written and documented.
#include "core/job/data_values.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "core/base/text.hpp"
#include "core/data/settings/steps.hpp"

namespace signet {
namespace data_values_detail {

using config::Place;
using config::Value;

config::TextRule rule_of(const key_type::TextLimit& limit) {
  return {limit.allowed, limit.accepts};
}
config::IntegerRange range_of(const key_type::Integer& type) {
  return {type.low, type.high, type.unit};
}
config::NumberRange range_of(const key_type::Number& type) {
  return {type.low, type.high, type.unit, type.above_low};
}

std::string allowed_text(const key_type::TimeSpan& type) {
  const config::IntegerRange rows{1, key_type::TimeSpan::kRowsMax, "rows"};
  return R"(a time such as "90s", "15min", "24h" or "7d")" +
         (type.rows ? ", or " + config::allowed_text(rows) + ", or up to " +
                          std::to_string(kCurveStepsMax) + R"( steps such as "1h..24h" or "1h,6h")"
                    : "");
}

Place place_of(const config::Entry& entry, const Place& table) {
  return {table.problems, table.path + "." + printable(entry.key), entry.line};
}

void numbers_to_texts(config::List& list) {
  for (Value& item : list) {
    if (const auto* whole = std::get_if<std::int64_t>(&item.data)) {
      item.data = std::to_string(*whole);
    } else if (const auto* number = std::get_if<double>(&item.data);
               number != nullptr && std::isfinite(*number)) {
      item.data = config::toml_number(*number);
    }
  }
}

/// Replaces each { log = "a" } by "a", and returns these names.
std::vector<std::string> unwrap_logarithms(config::List& list) {
  std::vector<std::string> names;
  for (Value& item : list) {
    const auto* table = std::get_if<config::Table>(&item.data);
    if (table == nullptr || table->size() != 1 || table->front().key != "log") continue;
    const auto* name = std::get_if<std::string>(&table->front().value.data);
    if (name == nullptr) continue;
    names.push_back(*name);
    item.data = names.back();
  }
  return names;
}

void read_category(const config::Entry& entry, const Place& place, std::vector<Category>& all) {
  const config::TextRule word_rule{
      "a word of 1 to " + std::to_string(kCategoryWordBytesMax) + " bytes",
      [](std::string_view text) { return !text.empty() && text.size() <= kCategoryWordBytesMax; }};
  if (!config::read_text(Value{entry.key, entry.line}, rule_of({}), place)) return;
  auto words = config::read_texts(entry.value, word_rule, place);
  if (!words) return;
  if (words->size() > kCategoryWordsMax)
    return place.refuse("has " + std::to_string(words->size()) + " words; allowed: at most " +
                        std::to_string(kCategoryWordsMax) + ", so list those that matter");
  all.push_back({entry.key, *std::move(words)});
}

/// Checks a value and stores it in `data`, or reports an error at `place`.
struct Reader {
  const DataKey& key;
  const Value& value;
  const Place& place;
  DataSpec& data;

  void operator()(const key_type::Word& type) const {
    const auto choose = [&](const Value& one) {
      if (const auto word = config::read_word(one, type.words, place)) type.choose(data, *word);
    };
    if (!type.is_list) return choose(value);
    if (const auto texts = config::read_texts(value, {}, place))
      for (const std::string& text : *texts) choose({text, value.line});
  }
  void operator()(const key_type::Text& type) const {
    if (auto text = config::read_text(value, rule_of(type.limit), place))
      type.field.in(data) = *std::move(text);
  }
  void operator()(const key_type::Texts& type) const {
    const bool single = type.single != key_type::Texts::Single::Refused &&
                        std::holds_alternative<std::string>(value.data);
    Value list = single ? Value{config::List{value}, value.line} : value;
    auto* items = std::get_if<config::List>(&list.data);
    if (items != nullptr && type.accepts_numbers) numbers_to_texts(*items);
    if (items != nullptr && type.logarithms) type.logarithms->in(data) = unwrap_logarithms(*items);
    auto texts = config::read_texts(list, rule_of(type.limit), place);
    if (!texts) return;
    if (texts->size() > type.count_max)
      return place.refuse("has " + std::to_string(texts->size()) +
                          " texts; allowed: " + type.limit.allowed);
    type.field.in(data) = *std::move(texts);
  }
  void operator()(const key_type::Integer& type) const {
    if (const auto integer = config::read_integer(value, range_of(type), place))
      type.field.in(data) = static_cast<std::size_t>(*integer);
  }
  void operator()(const key_type::Integers& type) const {
    const auto integers = config::read_integers(value, {type.low, type.high, ""}, place);
    if (!integers) return;
    std::vector<std::size_t> sizes(integers->begin(), integers->end());
    if (!type.accepts(sizes)) return place.refuse(std::string("must be ") + type.form);
    type.field.in(data) = std::move(sizes);
  }
  void operator()(const key_type::Number& type) const {
    if (const auto number = config::read_number(value, range_of(type), place))
      type.field.in(data) = *number;
  }
  void operator()(const key_type::TimeSpan& type) const {
    if (type.rows && !std::holds_alternative<std::string>(value.data))
      return (*this)(key_type::Integer{*type.rows, 1, key_type::TimeSpan::kRowsMax, "rows"});
    if (type.rows && names_several_steps(std::get<std::string>(value.data))) {
      if (const Status read = read_steps(std::get<std::string>(value.data), data.series); !read)
        place.refuse(read.error().message);
      return;
    }
    const auto is_span = [](std::string_view text) { return parse_time_span(text).has_value(); };
    if (const auto text = config::read_text(value, {allowed_text(type), is_span}, place))
      type.ms.in(data) = *parse_time_span(*text);
  }
  void operator()(const key_type::Categories& type) const {
    std::vector<Category>& all = type.field.in(data);
    if (const auto* table = std::get_if<config::Table>(&value.data)) {
      for (const config::Entry& entry : *table) read_category(entry, place_of(entry, place), all);
    } else if (const auto columns = config::read_texts(value, rule_of({}), place)) {
      for (const std::string& column : *columns) all.push_back({column});
    }
    std::ranges::sort(all, {}, &Category::column);
  }
  void operator()(const key_type::Table& /*type*/) const {
    const std::string example = "such as " + std::string(key.example);
    const auto* table = std::get_if<config::Table>(&value.data);
    if (table == nullptr)
      return place.refuse("is " + std::string(config::kind_name(value)) + "; expected a table " +
                          example);
    for (const config::Entry& entry : *table) read_member(entry);
    for (const DataKey* member : key.members())
      if (member->required &&
          std::ranges::count(*table, member->member_name(), &config::Entry::key) == 0)
        place.refuse("lacks " + member->member_name() + ", " + example);
  }

  void read_member(const config::Entry& entry) const {
    const Place inside = place_of(entry, place);
    std::vector<std::string> names;
    for (const DataKey* member : key.members()) {
      names.push_back(member->member_name());
      if (names.back() == entry.key)
        return std::visit(Reader{*member, entry.value, inside, data}, member->type);
    }
    inside.refuse("unknown key of " + std::string(key.path) + "; it has " +
                  config::join(std::span(names).first(names.size() - 1)) + " and " + names.back());
  }
};

struct Writer {
  const DataKey& key;
  const DataSpec& data;

  std::string operator()(const key_type::Word& type) const {
    const std::vector<std::string> words = type.chosen(data);
    if (type.is_list) return config::toml_texts(words);
    return words.empty() ? "" : config::toml_text(words.front());
  }
  std::string operator()(const key_type::Text& type) const {
    return config::toml_text(type.field.in(data));
  }
  std::string operator()(const key_type::Texts& type) const {
    const std::vector<std::string>& texts = type.field.in(data);
    const bool single = type.single == key_type::Texts::Single::Written && texts.size() == 1;
    if (single) return config::toml_text(texts.front());
    if (!type.logarithms) return config::toml_texts(texts);
    return "[" + config::join(toml_features(texts, type.logarithms->in(data))) + "]";
  }
  std::string operator()(const key_type::Integer& type) const {
    return std::to_string(type.field.in(data));
  }
  std::string operator()(const key_type::Integers& type) const {
    return config::toml_sizes(type.field.in(data));
  }
  std::string operator()(const key_type::Number& type) const {
    return config::toml_number(type.field.in(data));
  }
  std::string operator()(const key_type::TimeSpan& type) const {
    if (type.rows && data.series.is_curve()) return config::toml_text(steps_text(data.series));
    if (type.ms.in(data) > 0) return config::toml_text(time_span_text(type.ms.in(data)));
    return type.rows && type.rows->in(data) > 0 ? std::to_string(type.rows->in(data)) : "";
  }
  std::string operator()(const key_type::Categories& type) const {
    std::vector<std::string> columns, entries;
    bool has_words = false;
    for (const auto& [column, words] : type.field.in(data)) {
      columns.push_back(column);
      entries.push_back(config::toml_text(column) + " = " + config::toml_texts(words));
      has_words = has_words || !words.empty();
    }
    return has_words ? "{ " + config::join(entries) + " }" : config::toml_texts(columns);
  }
  std::string operator()(const key_type::Table& /*type*/) const {
    std::vector<std::string> entries;
    for (const DataKey* member : key.members())
      if (member->is_written(data))
        entries.push_back(member->member_name() + " = " + toml_value(*member, data));
    return "{ " + config::join(entries) + " }";
  }
};

/// "" if a key that is left out has no value.
std::string default_text(const DataKey& key) {
  if (!key.default_text.empty()) return std::string(key.default_text);
  if (std::ranges::any_of(key.members(), &DataKey::required)) return "";
  const std::string text = toml_value(key, {});
  const bool is_empty = text == "\"\"" || text == "[]";
  return is_empty && key.written != DataKey::Written::Always ? "" : text;
}

struct Form {
  std::string type, allowed;
};

/// Gives KeyInfo::type and KeyInfo::allowed.
struct Describer {
  const DataKey& key;

  Form operator()(const key_type::Word& type) const {
    if (type.is_list) return {"list of words", "each one of " + config::join(type.words)};
    return {"word", config::join(type.words)};
  }
  Form operator()(const key_type::Text& type) const { return {"text", type.limit.allowed}; }
  Form operator()(const key_type::Texts& type) const {
    const std::string single = type.single == key_type::Texts::Single::Refused ? "" : "text or ";
    return {single + "list of texts" + (type.accepts_numbers ? " or numbers" : ""),
            type.limit.allowed};
  }
  Form operator()(const key_type::Integer& type) const {
    return {"integer", config::allowed_text(range_of(type))};
  }
  Form operator()(const key_type::Integers& type) const {
    const config::IntegerRange range{type.low, type.high, ""};
    return {"list of integers", "each " + config::allowed_text(range) + ": " + type.form};
  }
  Form operator()(const key_type::Number& type) const {
    return {"number", config::allowed_text(range_of(type))};
  }
  Form operator()(const key_type::TimeSpan& type) const {
    return {type.rows ? "text or integer" : "text", allowed_text(type)};
  }
  Form operator()(const key_type::Categories& /*type*/) const {
    return {"table or list of texts",
            "at most " + std::to_string(kCategoryWordsMax) + " words a column"};
  }
  Form operator()(const key_type::Table& /*type*/) const {
    std::string allowed;
    for (const DataKey* member : key.members()) {
      const std::string value = member->required ? "" : default_text(*member);
      allowed += (allowed.empty() ? "" : "; ") + member->member_name() + ": " +
                 std::visit(Describer{*member}, member->type).allowed +
                 (value.empty() ? "" : " (default " + value + ")");
    }
    return {"table", allowed};
  }
};

config::KeyInfo info_of(const DataKey& key) {
  const Form form = std::visit(Describer{key}, key.type);
  const std::vector<std::string> formats(key.formats.begin(), key.formats.end());
  return {.path = std::string(key.path),
          .description = std::string(key.help) +
                         (formats.empty() ? "" : " Only for " + config::join(formats) + "."),
          .example = std::string(key.example),
          .type = form.type,
          .allowed = form.allowed,
          .default_text = default_text(key),
          .may_change = key.may_change};
}

}  // namespace data_values_detail

config::Key<Job> job_key(const DataKey& key) {
  return {
      data_values_detail::info_of(key),
      [&key](Job& job, const config::Value& value, const config::Place& place) {
        std::visit(data_values_detail::Reader{key, value, place, job.data}, key.type);
      },
      [&key](const Job& job) { return key.is_written(job.data) ? toml_value(key, job.data) : ""; }};
}

std::vector<std::string> toml_features(const std::vector<std::string>& columns,
                                       const std::vector<std::string>& logarithms) {
  std::vector<std::string> items;
  for (const std::string& column : columns) {
    const std::string text = config::toml_text(column);
    items.push_back(std::ranges::count(logarithms, column) > 0 ? "{ log = " + text + " }" : text);
  }
  return items;
}

std::string toml_value(const DataKey& key, const DataSpec& data) {
  return std::visit(data_values_detail::Writer{key, data}, key.type);
}

}  // namespace signet
