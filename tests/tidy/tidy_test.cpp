#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/source_folder.hpp"
#include "tests/tidy/rules.hpp"

namespace signet::tidy {

namespace {

namespace fs = std::filesystem;

bool is_left_out(const fs::path& name) {
  return name == "build" || name == ".git" || name == ".cache" || name == ".idea" ||
         name == ".vscode" || name.string().starts_with("cmake-build");
}

/// Every text file of the tree; files with a zero byte are no text.
std::vector<SourceFile> read_tree(const fs::path& root) {
  std::vector<SourceFile> tree;
  for (auto entry = fs::recursive_directory_iterator(root);
       entry != fs::recursive_directory_iterator(); ++entry) {
    // A linked work tree has a file .git.
    const bool is_build = entry->is_directory() && fs::exists(entry->path() / "CMakeCache.txt");
    if (is_build || is_left_out(entry->path().filename())) {
      if (entry->is_directory()) entry.disable_recursion_pending();
      continue;
    }
    if (!entry->is_regular_file()) continue;
    std::ifstream stream(entry->path(), std::ios::binary);
    std::string text{std::istreambuf_iterator<char>(stream), {}};
    if (text.find('\0') != std::string::npos) continue;
    tree.push_back({entry->path().lexically_relative(root).generic_string(), std::move(text)});
  }
  return tree;
}

/// The text of a page between `begin` and the next `end`.
std::string part_of_page(const char* path, const std::string& begin, const std::string& end) {
  std::ifstream stream(fs::path(test::kSourceFolder) / path);
  const std::string page{std::istreambuf_iterator<char>(stream), {}};
  const std::size_t found = page.find(begin);
  REQUIRE(found != std::string::npos);
  const std::size_t first = found + begin.size();
  return page.substr(first, page.find(end, first) - first);
}

/// The texts between `before` and the next backtick.
std::set<std::string> names_after(const std::string& before, const std::string& text) {
  std::set<std::string> names;
  for (std::size_t at = text.find(before); at != std::string::npos;
       at = text.find(before, at + 1)) {
    const std::size_t first = at + before.size();
    at = text.find('`', first);
    REQUIRE(at != std::string::npos);
    names.insert(text.substr(first, at - first));
  }
  return names;
}

}  // namespace

TEST_CASE("the tables of modules in core/README.md list those of the tree", "[tidy][docs]") {
  const auto listed = names_after("\n| `", part_of_page("core/README.md", "## Modules", "\n## "));
  std::set<std::string> missing;
  for (const SourceFile& file : read_tree(test::kSourceFolder)) {
    const std::string module = module_of(file.path), folder = fs::path(file.path).parent_path();
    if (module.empty() || module == "tests") continue;
    if (is_cpp(file.path) && !listed.contains(module)) missing.insert(module);
    // A folder inside a module is a module too if it has its own library.
    const bool nested = starts_with(folder, module) && file.path.ends_with("/CMakeLists.txt");
    if (nested && !listed.contains(folder)) missing.insert(folder);
  }
  CHECK(missing == std::set<std::string>{});
  for (const std::string& module : listed) {
    INFO(module);
    CHECK(fs::is_directory(fs::path(test::kSourceFolder) / module));
  }
}

TEST_CASE("architecture.md names the folders that may include core/platform", "[tidy][docs]") {
  CHECK(names_after("`", part_of_page("docs/architecture.md",
                                      "may include `core/platform`:", ".")) == users_of_platform());
}

TEST_CASE("architecture.md has the agent's states", "[tidy][docs]") {
  std::istringstream lines(
      part_of_page("agent/session/replica_sync.hpp", "enum class SyncState {\n", "};"));
  std::set<std::string> states;
  for (std::string line; std::getline(lines, line);)
    states.insert(line.substr(2, line.find(',') - 2));
  CHECK(states.contains("InStep"));
  CHECK(names_after("\n| `", part_of_page("docs/architecture.md", "### The agent's states",
                                          "\n## ")) == states);
}

TEST_CASE("the tree keeps the rules of the house", "[tidy][slow]") {
  const auto tree = read_tree(test::kSourceFolder);
  INFO("files read: " << tree.size());
  // A tree that was not found would keep every rule.
  REQUIRE(std::any_of(tree.begin(), tree.end(), [](const SourceFile& file) {
    return file.path == "tests/tidy/tidy_test.cpp";
  }));
  const Findings findings = check_tree(tree);
  INFO(to_text(findings));
  CHECK(findings.empty());
}

TEST_CASE("every test that is named for a guarantee of security is there", "[tidy]") {
  std::string page, tests;
  for (const SourceFile& file : read_tree(test::kSourceFolder)) {
    if (file.path == "tests/system/README.md") page = file.text;
    if (starts_with(file.path, "tests") && is_cpp(file.path)) tests += file.text;
  }
  const std::size_t table = page.find("| guarantee | tests"), end = page.find("\n\n", table);
  REQUIRE(end != std::string::npos);
  std::size_t names = 0;
  for (std::size_t quote = page.find('"', table); quote < end; quote = page.find('"', quote + 1)) {
    const std::size_t begin = quote;
    quote = page.find('"', begin + 1);
    const std::string name = page.substr(begin, quote + 1 - begin);
    INFO(name);
    CHECK(tests.find("TEST_CASE(" + name) != std::string::npos);
    ++names;
  }
  CHECK(names > 10);
}

}  // namespace signet::tidy
