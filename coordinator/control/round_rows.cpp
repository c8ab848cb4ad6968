#include "coordinator/control/round_rows.hpp"

#include <cmath>
#include <type_traits>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/json_fields.hpp"
#include "coordinator/control/protocol.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace {

template <typename Row, typename Visit>
void each_round_field(Row& r, Visit&& visit) {
  visit("round", r.round);
  visit("rate", r.rate);
  visit("train_loss", r.train_loss);
  visit("test_accuracy", r.test.accuracy);
  visit("test_loss", r.test.loss);
  visit("voters", r.voters);
  visit("abstained", r.abstained);
  visit("refused", r.refused);
  visit("training_s", r.training_s);
}

Json row_json(const RoundRow& row) {
  Json json = Json::object();
  each_round_field(row, FieldWriter{json});
  return json;
}

std::string csv_cell(std::uint64_t number) {
  return std::to_string(number);
}
std::string csv_cell(double number) {
  return std::isfinite(number) ? config::toml_number(number) : std::string();
}
std::string csv_cell(const std::optional<double>& number) {
  return number ? csv_cell(*number) : "";
}

/// The question if it is of type `what`.
std::optional<Json> asked(std::string_view question, std::string_view what) {
  auto opened = open_question(question);
  if (!opened || opened->first != what) return std::nullopt;
  return std::move(opened->second);
}

}  // namespace

std::string rounds_question(std::uint64_t from) {
  return print_json(Json{{"version", kControlProtocol}, {"ask", "rounds"}, {"from", from}});
}

std::string page_question() {
  return print_json(Json{{"version", kControlProtocol}, {"ask", "page"}});
}

std::optional<std::uint64_t> rounds_question(std::string_view question) {
  const auto json = asked(question, "rounds");
  if (!json) return std::nullopt;
  std::uint64_t from = 0;
  const auto given = json->find("from");
  if (given != json->end()) from_json_value(*given, from);
  return from;
}

bool is_page_question(std::string_view question) {
  return asked(question, "page").has_value();
}

std::string rounds_answer(const RoundRows& rows) {
  Json list = Json::array();
  for (const RoundRow& row : rows.rounds) list.push_back(row_json(row));
  return enveloped("answer", Json{{"rounds", std::move(list)}, {"more", rows.more}});
}

std::string page_answer(const std::vector<std::string>& links) {
  return enveloped("answer", Json{{"links", links}});
}

std::string rounds_failed(const Error& error) {
  return error_answer(error.message);
}

Result<RoundRows> read_rounds(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  RoundRows rows;
  FieldReader reader{*json, ""};
  reader("more", rows.more);
  const auto list = json->find("rounds");
  if (!reader.wrong.empty() || list == json->end() || !list->is_array())
    return no_answer("\"rounds\" or \"more\" is missing or wrong");
  for (const Json& one : *list) {
    if (!one.is_object()) return no_answer("a round is not a JSON object");
    FieldReader fields{one, ""};
    each_round_field(rows.rounds.emplace_back(), fields);
    if (!fields.wrong.empty()) return no_answer("\"" + fields.wrong + "\" is missing or wrong");
  }
  if (rows.more && rows.rounds.empty())
    return no_answer("\"more\" is true, but there are no rounds");
  return rows;
}

Result<std::vector<std::string>> read_page(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  std::vector<std::string> links;
  FieldReader reader{*json, ""};
  reader("links", links);
  if (!reader.wrong.empty()) return no_answer("\"links\" is missing or wrong");
  return links;
}

std::string rounds_json(const std::vector<RoundRow>& rows, bool first) {
  std::string text;
  for (const RoundRow& row : rows) {
    text += (first ? "[\n" : ",\n") + print_json(row_json(row));
    first = false;
  }
  return text;
}

std::string rounds_json_end() {
  return "\n]\n";
}

std::string rounds_csv_header() {
  std::string line;
  const RoundRow none;
  each_round_field(none, [&line](const char* key, const auto& /*value*/) {
    line += (line.empty() ? "" : ",") + std::string(key);
  });
  return line + "\n";
}

std::string rounds_csv(const std::vector<RoundRow>& rows) {
  std::string text;
  for (const RoundRow& row : rows) {
    bool first = true;
    each_round_field(row, [&](const char* /*key*/, const auto& value) {
      text += (first ? "" : ",") + csv_cell(value);
      first = false;
    });
    text += "\n";
  }
  return text;
}

}  // namespace signet
