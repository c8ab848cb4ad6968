#include "core/job/external_model.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/error.hpp"
#include "core/config/checks.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/model/file/external_file.hpp"
#include "core/model/shape.hpp"
#include "core/model/spec.hpp"

namespace signet {
namespace external_model_detail {

config::Table::iterator find_key(config::Table& table, std::string_view key) {
  return std::ranges::find(table, key, &config::Entry::key);
}

config::Table* table_of(config::Table& document, std::string_view key) {
  const auto found = find_key(document, key);
  return found == document.end() ? nullptr : std::get_if<config::Table>(&found->value.data);
}

/// Moves the entry with this key to the other table, if it exists.
void move_key(std::string_view key, config::Table& from, config::Table& to) {
  const auto found = find_key(from, key);
  if (found == from.end()) return;
  to.push_back(std::move(*found));
  from.erase(found);
}

void add_unless_given(config::Table& table, std::string_view key, config::Value value) {
  if (find_key(table, key) != table.end()) return;
  const std::size_t line = value.line;
  table.push_back({std::string(key), line, std::move(value)});
}

config::IntegerRange parameters_range() {
  return {1, kElementsMax, "parameters"};
}

Result<std::int64_t> parameters_in(const std::string& path, const ReadFile& read_file) {
  const auto file = read_file(path);
  if (!file) return file.error();
  const auto count = count_external_parameters(*file);
  if (!count) return with_prefix(path + ": ", count.error());
  if (*count > 0 && *count <= kElementsMax) return static_cast<std::int64_t>(*count);
  return Error{ErrorKind::Mismatch,
               path + ": has " + std::to_string(*count) +
                   " parameters; allowed: " + config::allowed_text(parameters_range())};
}

/// Checks model.parameters under that name, or adds it. `line` is that of model.type.
Status complete_parameters(config::Table& model, std::size_t line, const std::string& file,
                           const ReadFile& read_file) {
  config::Problems problems(file);
  const auto given = find_key(model, "parameters"), start = find_key(model, "start");
  const auto* name = start == model.end() ? nullptr : std::get_if<std::string>(&start->value.data);
  if (given != model.end()) {
    config::read_integer(given->value, parameters_range(),
                         {problems, "model.parameters", given->line});
  } else if (name == nullptr || name->empty() || !read_file) {
    problems.add(line, "model.parameters",
                 "is missing; set model.start to a file from signet.save() in signet.py, which "
                 "also gives this number");
  } else if (const auto count = parameters_in(
                 name->starts_with('/') ? *name : folder_part(file) + *name, read_file)) {
    add_unless_given(model, "parameters", {*count, line});
  } else {
    problems.add(start->line, "model.start", count.error().message);
  }
  if (problems.none()) return {};
  return problems.to_error();
}

}  // namespace external_model_detail

Status expand_external_model(config::Table& document, const std::string& file,
                             const ReadFile& read_file) {
  using namespace external_model_detail;
  config::Table* model = table_of(document, "model");
  if (model == nullptr) return {};
  const auto type = find_key(*model, "type");
  if (type == model->end()) return {};
  const auto* word = std::get_if<std::string>(&type->value.data);
  if (word == nullptr || lower_case(*word) != layer_kind_name(LayerKind::External)) return {};
  const std::size_t line = type->line;
  if (auto known = complete_parameters(*model, line, file, read_file); !known) return known;
  config::Table layer;
  move_key("type", *model, layer);
  move_key("parameters", *model, layer);
  add_unless_given(*model, "layers", {config::List{{std::move(layer), line}}, line});
  add_unless_given(*model, "input", {config::List{{std::int64_t{1}, line}}, line});
  add_unless_given(*model, "loss", {std::string(loss_kind_name(LossKind::Reconstruction)), line});
  return {};
}

void add_external_keys(config::KeyTable<Job>& keys) {
  static const std::vector words{std::string(layer_kind_name(LayerKind::External))};
  const auto never_written = [](const Job& /*job*/) { return std::string(); };
  keys.custom(
      {{.path = "model.type",
        .description =
            "\"external\": your own program trains the model (docs/trainer.md). The job then needs "
            "model.start instead of model.layers, model.input and model.loss.",
        .example = "\"external\"",
        .type = "word",
        .allowed = config::join(words)},
       [](Job& /*job*/, const config::Value& value, const config::Place& place) {
         config::read_word(value, words, place);
       },
       never_written});
  keys.custom(
      {{.path = "model.parameters",
        .description = "Number of trained parameters of an external model. Without this key, "
                       "Signet counts those in model.start.",
        .example = "101770",
        .type = "integer",
        .allowed = config::allowed_text(external_model_detail::parameters_range())},
       [](Job& /*job*/, const config::Value& /*value*/, const config::Place& place) {
         place.refuse(
             "is given, but model.type is not \"external\": set model.type = \"external\", or "
             "remove model.parameters");
       },
       never_written});
}

}  // namespace signet
