#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tests/tidy/source_file.hpp"

namespace signet::tidy {

/// The rules of docs/architecture.md that a program can check. Each function checks one file and
/// returns its violations; there are none if the rule does not apply to the file.

/// Includes point along the arrows between modules only, and are written from the repository root.
Findings check_arrows(const SourceFile& file);

/// No module includes itself through other modules. `tree` is all files.
Findings check_circles(const std::vector<SourceFile>& tree);

/// No two files define a type of the same name in the same namespace. `tree` is all files.
Findings check_type_names(const std::vector<SourceFile>& tree);

/// The module of a file: two levels of folders in core, agent and coordinator, one elsewhere. ""
/// for files outside the modules.
std::string module_of(std::string_view path);

/// The folders outside core/ that may access the machine through core/platform.
const std::set<std::string>& users_of_platform();

/// A library is seen by the one module that wraps it; intrinsics by core/kernels alone.
Findings check_libraries(const SourceFile& file);

/// The pure modules read no clock and touch no socket, file or thread.
Findings check_purity(const SourceFile& file);

/// The time of day is read where a person asks for it, and nowhere else: boards have wrong clocks.
Findings check_time_of_day(const SourceFile& file);

/// No code searches or compares the text of an error, or a reason, remedy or note.
Findings check_message_searches(const SourceFile& file);

/// A header opens with #pragma once.
Findings check_pragma_once(const SourceFile& file);

/// No path of one developer's machine.
Findings check_machine_paths(const SourceFile& file);

/// A test's name is a sentence: three words at least.
Findings check_test_names(const SourceFile& file);

/// Tests use no matchers, whose names differ between the versions 2 and 3 of Catch2.
Findings check_matchers(const SourceFile& file);

/// Every .cpp under tests/ is named in a CMakeLists.txt of its folder or of one above it; in a
/// comment does not count. `tree` is all files.
Findings check_tests_are_built(const std::vector<SourceFile>& tree);

/// Every rule over every file.
Findings check_tree(const std::vector<SourceFile>& tree);

}  // namespace signet::tidy
