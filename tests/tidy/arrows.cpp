#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tests/tidy/rules.hpp"

namespace signet::tidy {

namespace {

/// A module of core/ and those it may include besides itself. The one place that says so.
struct Module {
  std::string_view name;
  std::vector<std::string_view> sees;
};

const std::vector<Module>& modules_of_core() {
  static const std::vector<Module> modules{
      {"core/base", {}},
      {"core/identity", {"core/base"}},
      {"core/privacy", {"core/base"}},
      {"core/kernels", {"core/base"}},
      {"core/signs", {"core/base", "core/kernels"}},
      {"core/vote", {"core/base", "core/kernels", "core/signs"}},
      {"core/pictures", {"core/base"}},
      {"core/data", {"core/base"}},
      {"core/sound", {"core/base", "core/data"}},
      {"core/backbone", {"core/base", "core/data", "core/model"}},
      {"core/input", {"core/base", "core/data", "core/pictures", "core/sound", "core/backbone"}},
      {"core/model", {"core/base", "core/data"}},
      {"core/onnx",
       {"core/base", "core/input", "core/data", "core/model", "core/sound", "core/backbone",
        "core/predict"}},
      {"core/optim", {"core/base", "core/kernels", "core/signs", "core/data", "core/model"}},
      {"core/config", {"core/base", "core/input", "core/data", "core/model"}},
      {"core/job",
       {"core/base", "core/input", "core/signs", "core/vote", "core/data", "core/model",
        "core/optim", "core/config", "core/privacy"}},
      {"core/predict",
       {"core/base", "core/input", "core/pictures", "core/data", "core/model", "core/config",
        "core/job"}},
      {"core/wire", {"core/base", "core/data", "core/kernels", "core/model", "core/signs"}},
      {"core/rules",
       {"core/base", "core/kernels", "core/signs", "core/vote", "core/model", "core/optim",
        "core/job", "core/wire"}},
      {"core/platform", {"core/base"}},
      {"core/mqtt", {"core/base", "core/platform"}},
      {"core/export", {"core/base", "core/model", "core/onnx", "core/config", "core/platform"}},
  };
  return modules;
}

/// The row of the table of dependencies for `path`: two levels of folders in core, one elsewhere.
std::string row_of(std::string_view path) {
  const auto first = path.find('/');
  if (first == std::string_view::npos) return "";
  const auto top = path.substr(0, first);
  if (top != "core") return std::string(top);
  return std::string(path.substr(0, path.find('/', first + 1)));
}

bool may_see_platform(std::string_view path) {
  return std::ranges::any_of(users_of_platform(),
                             [&](const std::string& folder) { return starts_with(path, folder); });
}

/// The state machines and the trainer are told what the configuration says; they do not read it.
bool may_see_config(std::string_view path) {
  for (const std::string_view folder :
       {"agent/guest", "agent/session", "agent/trainer", "coordinator/round"})
    if (starts_with(path, folder)) return false;
  return true;
}

/// Empty when `path`, which lies in `from`, may include `target`; else why not.
std::string objection(std::string_view path, const std::string& from, const std::string& target) {
  const std::string to = row_of(target);
  if (from == "tests" || from == to) return "";
  if (to == "tests") return "only tests see tests";
  if (to == "cli" || to == "library") return "nobody sees " + to + "/";
  if (from.starts_with("core/")) {
    const auto& modules = modules_of_core();
    const auto module = std::find_if(modules.begin(), modules.end(),
                                     [&](const Module& r) { return r.name == from; });
    if (module == modules.end()) return from + " is not a module that tests/tidy/arrows.cpp knows";
    const bool seen = std::find(module->sees.begin(), module->sees.end(), to) != module->sees.end();
    return seen ? "" : "no arrow leads from " + to + " to " + from;
  }
  if (to == "core/platform" && !may_see_platform(path))
    return "only the folders that docs/architecture.md names may include core/platform";
  if (to == "core/config" && !may_see_config(path))
    return "session/, guest/, trainer/ and round/ are given values, they see no core/config";
  if (from == "agent" && to == "coordinator") return "the agent never sees the coordinator";
  if (from == "coordinator" && to == "agent") return "the coordinator never sees the agent";
  if (from == "library" && !to.starts_with("core/") && !target.starts_with("agent/external/"))
    return "library/ sees core/ and agent/external/ only";
  if (to == "simulation" && from != "cli") return "only cli/ and tests see simulation/";
  return "";
}

bool is_module(const std::string& module) {
  static const std::vector<std::string_view> others{"agent", "coordinator", "simulation",
                                                    "cli",   "library",     "tests"};
  return module.starts_with("core/") ||
         std::find(others.begin(), others.end(), module) != others.end();
}

/// For each module, the modules that it includes, each with one place of such an include.
using IncludeGraph = std::map<std::string, std::map<std::string, Finding>>;

/// The modules on a way from `from` to `to`, as "a -> b -> c"; "" if there is none.
std::string way_between(const IncludeGraph& graph, const std::string& from, const std::string& to,
                        std::set<std::string>& visited) {
  if (from == to) return to;
  const auto included = graph.find(from);
  if (!visited.insert(from).second || included == graph.end()) return "";
  for (const auto& [next, place] : included->second)
    if (const std::string rest = way_between(graph, next, to, visited); !rest.empty())
      return from + " -> " + rest;
  return "";
}

}  // namespace

const std::set<std::string>& users_of_platform() {
  static const std::set<std::string> folders{"agent/app",
                                             "agent/bench",
                                             "agent/board",
                                             "agent/daemon",
                                             "agent/data",
                                             "agent/doctor",
                                             "agent/external",
                                             "agent/finder",
                                             "agent/follow",
                                             "agent/join",
                                             "agent/label",
                                             "agent/model",
                                             "agent/offers",
                                             "agent/privacy",
                                             "agent/record",
                                             "agent/upkeep",
                                             "cli",
                                             "coordinator/app",
                                             "coordinator/console",
                                             "coordinator/daemon",
                                             "coordinator/mqtt",
                                             "coordinator/page",
                                             "coordinator/results",
                                             "coordinator/runs",
                                             "coordinator/store",
                                             "library",
                                             "tests"};
  return folders;
}

std::string module_of(std::string_view path) {
  const std::string row = row_of(path);
  if (!is_module(row)) return "";
  if (row != "agent" && row != "coordinator") return row;
  return std::string(path.substr(0, path.find('/', row.size() + 1)));
}

Findings check_circles(const std::vector<SourceFile>& tree) {
  IncludeGraph graph;
  for (const SourceFile& file : tree) {
    const std::string from = module_of(file.path);
    if (!is_cpp(file.path) || from.empty() || from == "tests") continue;
    for (const Include& include : includes_of(file))
      if (const std::string to = module_of(include.target); include.quoted && to != from)
        graph[from].try_emplace(to, Finding{file.path, include.line, include.target});
  }
  Findings findings;
  for (const auto& [from, included] : graph) {
    for (const auto& [to, place] : included) {
      std::set<std::string> visited;
      if (const std::string back = way_between(graph, to, from, visited); !back.empty())
        findings.push_back({place.path, place.line,
                            "includes \"" + place.message +
                                "\": the modules form a circle: " + from + " -> " + back});
    }
  }
  return findings;
}

Findings check_arrows(const SourceFile& file) {
  Findings findings;
  const std::string from = row_of(file.path);
  if (!is_cpp(file.path) || !is_module(from)) return findings;
  for (const auto& include : includes_of(file)) {
    if (!include.quoted || include.target.ends_with("_generated.h")) continue;
    const std::string why = is_module(row_of(include.target))
                                ? objection(file.path, from, include.target)
                                : "write the path from the repository root";
    if (!why.empty())
      findings.push_back({file.path, include.line, "includes \"" + include.target + "\": " + why});
  }
  return findings;
}

}  // namespace signet::tidy
