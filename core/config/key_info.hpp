#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/config/document.hpp"
#include "core/config/problems.hpp"

namespace signet::config {

/// When agents receive a key of a job. An older agent refuses a job with a key that it does not
/// know.
enum class ToAgents {
  Never,       ///< only the coordinator needs it
  WithModels,  ///< with an offered model; a run tells them in other fields of its messages
  Always,
};

/// Documentation of a key. All members except `path` and `description` have defaults.
struct KeyInfo {
  std::string path;          ///< such as "training.batch"; the part before the dot is the [table]
  std::string description;   ///< one sentence
  std::string example = {};  ///< TOML; required if there is no default
  std::string type = {};     ///< "integer", "number", "text", "word", "list of texts", ...
  std::string allowed = {};  ///< limits with their unit, the valid words, or the rule for a text
  std::string unit = {};     ///< such as "samples" or "s"; "" without a unit
  std::string default_text = {};  ///< TOML; "" if there is none
  bool required = false;          ///< a file must contain this key
  bool may_change =
      false;  ///< may change when a saved run restarts; a service applies it on SIGHUP
  /// The canonical text omits the default, so that earlier versions can read it.
  bool omit_default = false;
  bool unset_in_sample = false;  ///< the sample has only the example, as a comment
  bool research = false;  ///< for studies of the algorithm: documented apart from the other keys
  ToAgents to_agents = ToAgents::Always;
};

/// A [table] of the file; "" is for the keys before the first header.
struct Section {
  std::string name;
  std::string description;  ///< printed above the header; "" for none
};

/// A key that was found in a file.
struct Leaf {
  std::string path;
  std::size_t line = 0;
  const Value* value = nullptr;
};

/// The lines of the keys that a file contains.
class Given {
 public:
  void note(const std::string& path, std::size_t line) { lines_[path] = line; }
  bool has(const std::string& path) const { return lines_.contains(path); }
  /// 0 if the file does not contain the key.
  std::size_t line(const std::string& path) const {
    const auto found = lines_.find(path);
    return found == lines_.end() ? 0 : found->second;
  }

 private:
  std::map<std::string, std::size_t> lines_;
};

/// Finds the known keys of a document. Reports each unknown key and suggests the most similar known
/// one. `help` says where all keys are documented, for keys without a similar one.
std::vector<Leaf> find_leaves(const Table& document, std::span<const std::string> known,
                              std::string_view help, Problems& problems);

/// A key with a value, for a commented configuration file.
struct Shown {
  const KeyInfo* info = nullptr;
  std::string value;  ///< TOML; "" if it is not set: the example is shown as a comment
};

/// Text of a commented configuration file. Research keys come last. TOML cannot return to a table,
/// so only the last section with other keys may have both kinds.
std::string sample_text(std::string_view title, std::span<const Section> sections,
                        std::span<const Shown> keys);

/// Markdown table with a row for each key: path, type and limits, default, description.
std::string markdown_table(std::span<const KeyInfo* const> keys);

}  // namespace signet::config
