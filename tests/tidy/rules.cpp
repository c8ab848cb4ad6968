#include "tests/tidy/rules.hpp"

#include <algorithm>
#include <map>
#include <regex>
#include <sstream>

namespace signet::tidy {

namespace {

/// A library's headers and where they may be included.
struct Library {
  const char* header;  // regular expression over the whole of what is included
  const char* where;   // regular expression over the path of the including file
  const char* owner;   // for the message
};

// The tests of a module may see what the module wraps.
constexpr Library kLibraries[] = {
    {R"re((.*intrin|arm_(neon|sve|acle))\.h)re", R"re((tests/)?core/kernels/.*)re", "core/kernels"},
    {R"re(zmq\w*\.(h|hpp))re", R"re((tests/)?core/platform/.*)re", "core/platform"},
    {R"re(spdlog/.*)re", R"re((tests/)?core/platform/.*)re", "core/platform"},
    {R"re((jpeglib|jerror|png|webp/\w+|libexif/[\w-]+)\.h)re", R"re((tests/)?core/pictures/.*)re",
     "core/pictures"},
    {R"re((sndfile|soxr)\.h)re", R"re((tests/)?core/sound/.*)re", "core/sound"},
    {R"re(utf8proc\.h)re", R"re(core/input/bytes/.*)re", "core/input/bytes"},
    {R"re(iconv\.h)re", R"re(core/(input/bytes/file_text|platform/process/converters)\.cpp)re",
     "core/input/bytes/file_text.cpp"},
    {R"re(sodium\.h)re", R"re((tests/)?core/(identity|platform|privacy)/.*)re",
     "core/identity, core/platform and core/privacy"},
    {R"re(systemd/.*)re", R"re((tests/)?core/platform/.*)re", "core/platform"},
    {R"re(civetweb\.h)re", R"re((tests/)?coordinator/page/.*)re", "coordinator/page"},
    {R"re(mosquitto\.h)re", R"re((tests/)?core/mqtt/.*|tests/system/broker\.hpp)re", "core/mqtt"},
    {R"re(qrencode\.h)re", R"re((tests/)?cli/.*)re", "cli"},
    {R"re(sqlite3\.h)re", R"re((tests/)?coordinator/store/.*)re", "coordinator/store"},
    {R"re(toml\+\+/.*|toml\.hpp)re", R"re((tests/)?core/config/.*)re", "core/config"},
    {R"re(CLI/.*)re",
     R"re((core/config/command_parser|(simulation/paper|tests/(sim|remarks))/main)\.cpp)re",
     "core/config/command_parser.cpp"},
    {R"re(nlohmann/json\.hpp)re", R"re(core/base/json\.hpp|tests/.*)re", "core/base/json.hpp"},
    {R"re(Eigen/.*)re", R"re((tests/)?core/(model|data|privacy)/.*)re",
     "core/model, core/data and core/privacy"},
    {R"re(protozero/.*)re", R"re((tests/)?core/(onnx|backbone)/.*)re",
     "core/onnx and core/backbone"},
    {R"re(unsupported/Eigen/.*)re", R"re(core/data/derived/spectrum\.cpp)re",
     "core/data/derived/spectrum.cpp"},
    {R"re(flatbuffers/.*|.*_generated\.h)re", R"re((tests/)?core/wire/.*)re", "core/wire"},
};

bool is_pure_module(std::string_view path) {
  for (const std::string_view module : {"agent/guest",
                                        "agent/session",
                                        "coordinator/control",
                                        "coordinator/enrolment",
                                        "coordinator/round",
                                        "coordinator/roster",
                                        "core/base",
                                        "core/identity",
                                        "core/kernels",
                                        "core/signs",
                                        "core/vote",
                                        "core/pictures",
                                        "core/data",
                                        "core/input",
                                        "core/model",
                                        "core/onnx",
                                        "core/optim",
                                        "core/wire",
                                        "core/job",
                                        "core/config",
                                        "core/predict"})
    if (starts_with(path, module)) return true;
  return false;
}

const std::regex& impure_headers() {
  static const std::regex headers(
      "thread|mutex|shared_mutex|condition_variable|future|stop_token|semaphore|latch|barrier|"
      "filesystem|fstream|ctime|csignal|signal\\.h|time\\.h|pthread\\.h|unistd\\.h|fcntl\\.h|"
      "poll\\.h|dirent\\.h|netdb\\.h|netinet/.*|arpa/.*|"
      "sys/(socket|stat|mman|un|epoll|eventfd|ioctl|file|time|wait|types|select)\\.h");
  return headers;
}

const std::regex& impure_calls() {
  static const std::regex calls(
      R"re((steady_clock|system_clock|high_resolution_clock)\s*::\s*now\b)re"
      R"re(|(^|[^\w.>])(time|clock|gettimeofday|clock_gettime|fopen|sleep|usleep)\s*\()re"
      R"re(|\brandom_device\b)re");
  return calls;
}

/// Walks adjacent string literals from `at` on and joins them.
std::string joined_literals(const std::string& text, std::size_t at) {
  std::string joined;
  for (;;) {
    at = text.find_first_not_of(" \t\r\n", at);
    if (at == std::string::npos || text[at] != '"') return joined;
    for (++at; at < text.size() && text[at] != '"'; ++at) {
      if (text[at] == '\\') ++at;
      if (at < text.size()) joined += text[at];
    }
    ++at;
  }
}

std::size_t count_words(const std::string& text) {
  std::istringstream words(text);
  std::size_t count = 0;
  for (std::string word; words >> word;) ++count;
  return count;
}

const std::regex& compiled(const char* pattern) {
  static std::map<const char*, std::regex> known;
  return known.try_emplace(pattern, pattern).first->second;
}

/// A CMake file's text without its comments.
std::string without_comments(const std::string& text) {
  return std::regex_replace(text, std::regex("#[^\n]*"), "");
}

/// Is `name` an argument in `cmake` (a whole word, or the end of a longer path)?
bool names_file(const std::string& cmake, const std::string& name) {
  const std::string_view before = " \t\r\n(\"/;", after = " \t\r\n)\";";
  for (auto at = cmake.find(name); at != std::string::npos; at = cmake.find(name, at + 1)) {
    const auto end = at + name.size();
    const bool opens = at == 0 || before.find(cmake[at - 1]) != std::string_view::npos;
    const bool closes = end == cmake.size() || after.find(cmake[end]) != std::string_view::npos;
    if (opens && closes) return true;
  }
  return false;
}

bool is_built(const std::vector<SourceFile>& tree, const std::string& path) {
  return std::any_of(tree.begin(), tree.end(), [&](const SourceFile& cmake) {
    const auto slash = cmake.path.rfind('/');
    if (slash == std::string::npos || cmake.path.substr(slash + 1) != "CMakeLists.txt")
      return false;
    const std::string folder = cmake.path.substr(0, slash);
    return starts_with(path, folder) &&
           names_file(without_comments(cmake.text), path.substr(folder.size() + 1));
  });
}

}  // namespace

Findings check_libraries(const SourceFile& file) {
  Findings findings;
  if (!is_cpp(file.path)) return findings;
  for (const auto& include : includes_of(file)) {
    for (const auto& library : kLibraries) {
      if (std::regex_match(include.target, compiled(library.header)) &&
          !std::regex_match(file.path, compiled(library.where)))
        findings.push_back(
            {file.path, include.line,
             "includes " + include.target + ", which only " + library.owner + " may see"});
    }
  }
  return findings;
}

Findings check_purity(const SourceFile& file) {
  Findings findings;
  if (!is_cpp(file.path) || !is_pure_module(file.path)) return findings;
  for (const auto& include : includes_of(file))
    if (std::regex_match(include.target, impure_headers()))
      findings.push_back({file.path, include.line,
                          "includes " + include.target +
                              "; a pure module touches no clock, thread, file or socket"});
  const std::string code = code_only(file.text);
  for (auto hit = std::sregex_iterator(code.begin(), code.end(), impure_calls());
       hit != std::sregex_iterator(); ++hit)
    findings.push_back(
        {file.path, line_at(code, static_cast<std::size_t>(hit->position() + hit->length())),
         "calls \"" + hit->str() + "\"; a pure module is told the time and given bytes"});
  return findings;
}

Findings check_time_of_day(const SourceFile& file) {
  static const std::regex call(
      R"re(system_clock\s*::\s*now\b|(^|[^\w.>])(time|gettimeofday)\s*\()re"
      R"re(|\bCLOCK_REALTIME\b)re");
  Findings findings;
  // The coordinator shows when a run was trained, and tells Home Assistant the last vote's time.
  if (!is_cpp(file.path) || file.path == "coordinator/daemon/calendar.hpp") return findings;
  if (file.path == "core/platform/wall_clock.cpp") return findings;  // for the age of rows
  for (const std::string_view folder : {"tests", "agent/doctor", "agent/board"})
    if (starts_with(file.path, folder)) return findings;
  const std::string code = code_only(file.text);
  for (auto hit = std::sregex_iterator(code.begin(), code.end(), call);
       hit != std::sregex_iterator(); ++hit)
    findings.push_back({file.path,
                        line_at(code, static_cast<std::size_t>(hit->position() + hit->length())),
                        "reads the time of day, which is wrong on boards; use steady_now()"});
  return findings;
}

Findings check_message_searches(const SourceFile& file) {
  // The names that such texts have in this tree.
  static const std::string text =
      R"re((\b(\w+_)?(message|remedy|advice|reason|problem|remark|why)(_\w*)?\b)re"
      R"re(|\bwhat\(\)|(\b(note|problem|finding|goodbye|refusal|one)\)?(\.|->)text)\b))re";
  static const std::regex search(
      text + R"re(\)?\s*(\.|->)\s*(r?find\w*|starts_with|ends_with|contains|compare)\s*\()re" +
      "|" + text + R"re(\s*[=!]=\s*"[^"]|[^"]"\s*[=!]=\s*[\w.>()-]*?)re" + text +
      R"re(|\b(strstr|regex_search|regex_match|search)\s*\(\s*[\w.>()-]*?)re" + text);
  Findings findings;
  // civetweb gives the cause of a failed start only as text, and so do the files of old releases.
  if (!is_cpp(file.path) || starts_with(file.path, "tests") ||
      file.path == "coordinator/page/page_server.cpp" ||
      file.path == "coordinator/control/released_reasons.hpp")
    return findings;
  const std::string code = code_only(file.text);
  for (auto hit = std::sregex_iterator(code.begin(), code.end(), search);
       hit != std::sregex_iterator(); ++hit) {
    const auto end = static_cast<std::size_t>(hit->position() + hit->length());
    if (file.text.compare(end, 4, R"('\n')") == 0) continue;  // splits a text into lines
    findings.push_back(
        {file.path, line_at(code, end),
         "searches a text for people; give the error a Cause, or use its other fields"});
  }
  return findings;
}

Findings check_pragma_once(const SourceFile& file) {
  if (!is_header(file.path)) return {};
  const std::string code = code_only(file.text);
  const auto first = code.find_first_not_of(" \t\r\n");
  if (first != std::string::npos && code.compare(first, 12, "#pragma once") == 0) return {};
  return {{file.path, 1, "does not open with #pragma once"}};
}

Findings check_machine_paths(const SourceFile& file) {
  // Put together here, so that this file passes its own rule.
  static const std::regex path(std::string("(^|[\\s\"'`=(:,])/(") +
                               "work|root)(/|$|[\\s\"'`),;:.])");
  Findings findings;
  for (auto hit = std::sregex_iterator(file.text.begin(), file.text.end(), path);
       hit != std::sregex_iterator(); ++hit)
    findings.push_back({file.path, line_at(file.text, static_cast<std::size_t>(hit->position(2))),
                        "names /" + hit->str(2) + ", a path of one machine"});
  return findings;
}

Findings check_test_names(const SourceFile& file) {
  static const std::regex opening(R"re(\b(TEST_CASE|TEMPLATE_TEST_CASE|SCENARIO)\s*\()re");
  Findings findings;
  if (!is_cpp(file.path) || !starts_with(file.path, "tests")) return findings;
  const std::string code = code_only(file.text);
  for (auto hit = std::sregex_iterator(code.begin(), code.end(), opening);
       hit != std::sregex_iterator(); ++hit) {
    const auto at = static_cast<std::size_t>(hit->position());
    const std::string name =
        joined_literals(file.text, at + static_cast<std::size_t>(hit->length()));
    if (count_words(name) < 3)
      findings.push_back({file.path, line_at(code, at),
                          "test \"" + name + "\": a test's name is a sentence about behaviour"});
  }
  return findings;
}

Findings check_matchers(const SourceFile& file) {
  static const std::regex matcher(
      R"re(\b(CHECK|REQUIRE)_THAT\b|\bCatch::(Matchers|Contains|Equals|\w+sWith)\b)re");
  Findings findings;
  if (!is_cpp(file.path) || !starts_with(file.path, "tests")) return findings;
  const std::string code = code_only(file.text);
  for (auto hit = std::sregex_iterator(code.begin(), code.end(), matcher);
       hit != std::sregex_iterator(); ++hit)
    findings.push_back({file.path, line_at(code, static_cast<std::size_t>(hit->position())),
                        "uses a matcher, which only one version of Catch2 may have; use CHECK"});
  return findings;
}

Findings check_tests_are_built(const std::vector<SourceFile>& tree) {
  Findings findings;
  for (const auto& file : tree)
    if (starts_with(file.path, "tests") && file.path.ends_with(".cpp") &&
        !is_built(tree, file.path))
      findings.push_back({file.path, 0, "no CMakeLists.txt names it: it is never run"});
  return findings;
}

Findings check_tree(const std::vector<SourceFile>& tree) {
  Findings findings = check_tests_are_built(tree);
  for (const Findings& more : {check_circles(tree), check_type_names(tree)})
    findings.insert(findings.end(), more.begin(), more.end());
  for (const auto& file : tree)
    for (const auto rule :
         {check_arrows, check_libraries, check_purity, check_time_of_day, check_message_searches,
          check_pragma_once, check_machine_paths, check_test_names, check_matchers}) {
      const Findings more = rule(file);
      findings.insert(findings.end(), more.begin(), more.end());
    }
  return findings;
}

}  // namespace signet::tidy
