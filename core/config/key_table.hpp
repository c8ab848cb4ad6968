#pragma once

#include <algorithm>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/config/checks.hpp"
#include "core/config/document.hpp"
#include "core/config/fields.hpp"
#include "core/config/key_info.hpp"
#include "core/config/problems.hpp"
#include "core/config/text.hpp"

namespace signet::config {

/// A key of a file that is read into a struct S.
template <typename S>
struct Key {
  KeyInfo info;
  /// Checks a value and stores it in the struct, or reports an error at the given place.
  std::function<void(S&, const Value&, const Place&)> read;
  /// The field's value as TOML on one line; "" if it is not set.
  std::function<std::string(const S&)> write;
  /// Like write(), on several lines, for the commented sample. Without it, write() is used.
  std::function<std::string(const S&)> write_long = {};
};

/// The keys of one kind of file, each declared once. Parsing, the commented sample, the canonical
/// text, comparison and documentation are derived from this table. S{} has the defaults.
///
/// A generic accessor binds a key to its field, for reading and writing:
///     keys.integer({"training.batch", "Samples of one vote."}, {1, 65536, "samples"},
///                  [](auto& job) -> auto& { return job.training.batch; });
///
/// The returned KeyInfo can be modified, for example to set `required`.
template <typename S>
class KeyTable {
 public:
  /// `title` is the first line of the sample. `help` says where all keys are documented.
  KeyTable(std::string title, std::string help, std::vector<Section> sections)
      : title_(std::move(title)), help_(std::move(help)), sections_(std::move(sections)) {}

  /// Field: an integer type or std::optional of one. `range` must fit the type.
  template <typename Field>
  KeyInfo& integer(KeyInfo info, const IntegerRange& range, Field field) {
    describe(info, "integer", allowed_text(range), range.unit);
    return add({std::move(info),
                [range, field](S& into, const Value& value, const Place& place) {
                  if (const auto checked = read_integer(value, range, place))
                    assign_field(field(into), *checked);
                },
                [field](const S& from) { return field_text(field(from)); }});
  }

  /// Field: double, Duration (in seconds in the file), or std::optional of one.
  template <typename Field>
  KeyInfo& number(KeyInfo info, const NumberRange& range, Field field) {
    describe(info, "number", allowed_text(range), range.unit);
    return add({std::move(info),
                [range, field](S& into, const Value& value, const Place& place) {
                  if (const auto checked = read_number(value, range, place))
                    assign_field(field(into), *checked);
                },
                [field](const S& from) { return field_text(field(from)); }});
  }

  /// Field: std::string.
  template <typename Field>
  KeyInfo& text(KeyInfo info, const TextRule& rule, Field field) {
    describe(info, "text", rule.allowed, "");
    return add({std::move(info),
                [rule, field](S& into, const Value& value, const Place& place) {
                  if (auto checked = read_text(value, rule, place))
                    field(into) = std::move(*checked);
                },
                [field](const S& from) { return toml_text(field(from)); }});
  }

  /// Field: a type with ==. `words` maps each word to its value.
  template <typename T, typename Field>
  KeyInfo& word(KeyInfo info, std::vector<std::pair<std::string, T>> words, Field field) {
    std::vector<std::string> names;
    names.reserve(words.size());
    for (const auto& [name, value] : words) names.push_back(name);
    describe(info, "word", join(names), "");
    return add({std::move(info),
                [names, words, field](S& into, const Value& value, const Place& place) {
                  if (const auto checked = read_word(value, names, place))
                    field(into) = words[*checked].second;
                },
                [words, field](const S& from) {
                  for (const auto& [name, value] : words)
                    if (value == field(from)) return toml_text(name);
                  SIGNET_CHECK(false, "every value of a word key has its word");
                  return std::string();
                }});
  }

  /// Field: std::vector<std::string> without duplicates.
  template <typename Field>
  KeyInfo& texts(KeyInfo info, const TextRule& rule, Field field) {
    describe(info, "list of texts", rule.allowed, "");
    return add({std::move(info),
                [rule, field](S& into, const Value& value, const Place& place) {
                  if (auto checked = read_texts(value, rule, place))
                    field(into) = std::move(*checked);
                },
                [field](const S& from) { return toml_texts(field(from)); }});
  }

  /// A key with its own format; `info` must contain the type and limits.
  KeyInfo& custom(Key<S> key) { return add(std::move(key)); }

  /// Stores the values of a document in `into`, and reports errors to `problems`.
  Given read(const Table& document, S& into, Problems& problems) const {
    Given given;
    for (const auto& leaf : find_leaves(document, paths(), help_, problems)) {
      given.note(leaf.path, leaf.line);
      find(leaf.path).read(into, *leaf.value, {problems, leaf.path, leaf.value->line});
    }
    for (const auto& each : keys_)
      if (each.info.required && !given.has(each.info.path) && !problems.about(each.info.path))
        problems.add(0, each.info.path, "is missing; example: " + each.info.example);
    return given;
  }

  /// Parses a whole file into S{}. Fails with Malformed and a list of all errors.
  Result<S> parse(std::string_view text, const std::string& file) const {
    const auto document = parse_document(text, file);
    if (!document) return document.error();
    S into{};
    Problems problems(file);
    read(*document, into, problems);
    if (!problems.none()) return problems.to_error();
    return into;
  }

  /// Sets a key from another source than a file, with the same checks. Errors begin with `source`,
  /// such as "--agents".
  Status set(S& into, const std::string& path, const Value& value,
             const std::string& source) const {
    Problems problems(source);
    find(path).read(into, value, {problems, "", 0});
    if (!problems.none()) return problems.to_error();
    return {};
  }

  /// Lines "path = value" in the order of declaration. Parsing them gives an equal struct.
  /// Keys that agents receive in fewer cases than `least` are left out.
  std::string canonical(const S& from, ToAgents least = ToAgents::Never) const {
    std::string out;
    for (const auto& each : keys_) {
      const auto value = each.write(from);
      if (!value.empty() && each.info.to_agents >= least)
        out += each.info.path + " = " + value + "\n";
    }
    return out;
  }

  /// Paths of the keys whose values differ, without those that may change.
  std::vector<std::string> changed(const S& before, const S& after) const {
    std::vector<std::string> out;
    for (const auto& each : keys_)
      if (!each.info.may_change && each.write(before) != each.write(after))
        out.push_back(each.info.path);
    return out;
  }

  /// The commented configuration file with the values of `from`.
  std::string sample(const S& from) const {
    std::vector<Shown> shown;
    for (const auto& each : keys_)
      shown.push_back({&each.info, each.write_long ? each.write_long(from) : each.write(from)});
    return sample_text(title_, sections_, shown);
  }

  /// The research keys, or all others, as a Markdown table for docs/configuration.md.
  std::string markdown(bool research = false) const {
    std::vector<const KeyInfo*> infos;
    for (const auto& each : keys_)
      if (each.info.research == research) infos.push_back(&each.info);
    return markdown_table(infos);
  }

  const std::vector<Key<S>>& keys() const { return keys_; }

 private:
  static void describe(KeyInfo& info, std::string type, std::string allowed, std::string unit) {
    info.type = std::move(type);
    info.allowed = std::move(allowed);
    info.unit = std::move(unit);
  }

  KeyInfo& add(Key<S> key) {
    if (key.info.omit_default)
      key.write = [write = key.write, omitted = key.write(S{})](const S& from) {
        const std::string text = write(from);
        return text == omitted ? std::string() : text;
      };
    if (key.info.default_text.empty()) key.info.default_text = key.write(S{});
    keys_.push_back(std::move(key));
    return keys_.back().info;
  }

  const Key<S>& find(const std::string& path) const {
    const auto found = std::find_if(keys_.begin(), keys_.end(),
                                    [&](const Key<S>& each) { return each.info.path == path; });
    SIGNET_CHECK(found != keys_.end(), path);
    return *found;
  }

  std::vector<std::string> paths() const {
    std::vector<std::string> out;
    for (const auto& each : keys_) out.push_back(each.info.path);
    return out;
  }

  std::string title_, help_;
  std::vector<Section> sections_;
  std::vector<Key<S>> keys_;
};

}  // namespace signet::config
