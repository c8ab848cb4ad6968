#include <cctype>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/source_folder.hpp"

namespace signet::schema_fields_test {

using Fields = std::set<std::string>;

/// The words of a schema without its comments. Each punctuation mark is a word.
std::stringstream words_of(std::istream& schema) {
  std::stringstream words;
  for (std::string line; std::getline(schema, line); words << ' ')
    for (const char c : line.substr(0, line.find("//"))) {
      const char* gap = c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0 ? "" : " ";
      words << gap << c << gap;
    }
  return words;
}

/// "Table.field" for each field, except for the body of a root table and deprecated fields.
Fields fields_of_schema(std::istream& schema) {
  Fields fields;
  std::stringstream words = words_of(schema);
  std::string table, field, before;
  for (std::string word; words >> word; before = word) {
    if (table.empty() && (before == "table" || before == "struct")) table = word + ".";
    if (before == "root_type") fields.erase(word + ".body");
    if (word == "deprecated") fields.erase(field);
    if (word == "}")
      table.clear();
    else if (!table.empty() && (before == "{" || before == ";"))
      fields.insert(field = table + word);
  }
  return fields;
}

/// The same for the page's list, whose rows have the form "| `Table` | `field`, `field` | ...".
Fields fields_of_page(std::istream& page) {
  Fields fields;
  bool is_in_list = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("## ")) is_in_list = line == "## What a board sends";
    if (!is_in_list || !line.starts_with("| `")) continue;
    std::istringstream cells(line.substr(0, line.find('|', line.find('|', 1) + 1)));
    std::string table;
    for (std::string gap, name; std::getline(cells, gap, '`') && std::getline(cells, name, '`');)
      if (table.empty())
        table = name + ".";
      else
        fields.insert(table + name);
  }
  return fields;
}

/// Any other field needs a row on the page, so that a new one cannot leave a board unnoticed.
bool is_only_sent_to_boards(const std::string& field) {
  const Fields tables{"EnrolAnswer",   "Welcome",       "Refuse",      "Update",
                      "SnapshotChunk", "FileChunk",     "ModelOffers", "ModelOffer",
                      "ModelChunk",    "SavedAlarms",   "UpgradeFile", "UpgradeOffer",
                      "UpgradePiece",  "SettingChanges"};
  const Fields fields{"Goodbye.best", "Heartbeat.vote_received", "Tensors.buffers_round",
                      "Tensors.matching", "UntrainedState.constants_digest"};
  return fields.contains(field) || tables.contains(field.substr(0, field.find('.')));
}

TEST_CASE("the fields of a schema are found in any layout", "[tidy]") {
  std::istringstream schema(
      "table A { one: int; // no: field;\n two : [float] (id: 1); old: int (deprecated); body:int; "
      "}\n"
      "struct B\n{x_1:int;} union U { A } table R { body: U; more: bool; } root_type R;");
  CHECK(fields_of_schema(schema) == Fields{"A.one", "A.two", "A.body", "B.x_1", "R.more"});
}

TEST_CASE("schemas/README.md lists exactly the fields that boards send", "[tidy]") {
  const std::filesystem::path root(test::kSourceFolder);
  std::ifstream page(root / "schemas/README.md");
  Fields listed = fields_of_page(page), unlisted;
  REQUIRE(listed.contains("Hello.mean"));
  for (const auto& entry : std::filesystem::recursive_directory_iterator(root / "schemas")) {
    if (entry.path().extension() != ".fbs") continue;
    std::ifstream schema(entry.path());
    for (const std::string& field : fields_of_schema(schema))
      if (!is_only_sent_to_boards(field) && listed.erase(field) == 0) unlisted.insert(field);
  }
  CHECK(unlisted == Fields{});
  CHECK(listed == Fields{});
}

}  // namespace signet::schema_fields_test
