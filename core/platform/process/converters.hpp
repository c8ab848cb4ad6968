#pragma once

#include <string>

namespace signet {

/// The variable in which the launcher of the archive names the folder with iconv's modules.
inline constexpr const char* kConvertersVariable = "SIGNET_CONVERTERS";

/// Makes iconv use the modules of the archive, if its launcher has started this program. The
/// programs that this one starts keep those of the system. Call it before threads start.
void use_converters_of_archive();

/// The launcher of this program in the archive; "" if it was started directly. Call it before
/// use_converters_of_archive().
std::string launcher_in_archive(const std::string& program);

}  // namespace signet
