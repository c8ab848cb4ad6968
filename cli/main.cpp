#include "cli/commands/options.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/converters.hpp"
#include "core/platform/process/out_of_memory.hpp"
#include "core/platform/process/process.hpp"

int main(int argc, char** argv) {
  signet::exit_when_out_of_memory(static_cast<int>(signet::ExitCode::Data));
  signet::use_converters_of_archive();
  signet::keep_freed_memory();
  const auto parsed = signet::parse_signet_options({argv + 1, argv + argc});
  if (const auto* now = std::get_if<signet::ExitNow>(&parsed))
    return signet::print_and_end(now->text, static_cast<int>(now->code));
  return static_cast<int>(std::get<signet::Action>(parsed)());
}
