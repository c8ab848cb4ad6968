#include "cli/fleet_commands.hpp"
#include "cli/init/init.hpp"
#include "cli/model_commands.hpp"
#include "cli/options.hpp"
#include "cli/run_commands.hpp"
#include "cli/serve_commands.hpp"
#include "cli/simulate.hpp"
#include "cli/watch.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/out_of_memory.hpp"

int main(int argc, char** argv) {
  signet::exit_when_out_of_memory(static_cast<int>(signet::ExitCode::Data));
  const auto parsed = signet::parse_signet_options({argv + 1, argv + argc});
  if (const auto* now = std::get_if<signet::ExitNow>(&parsed))
    return signet::print_and_end(now->text, static_cast<int>(now->code));
  if (const auto* init = std::get_if<signet::InitCommand>(&parsed))
    return static_cast<int>(signet::run_init(*init));
  if (const auto* watch = std::get_if<signet::WatchCommand>(&parsed))
    return static_cast<int>(signet::run_watch(*watch));
  if (const auto* fleet = std::get_if<signet::FleetCommand>(&parsed))
    return static_cast<int>(signet::run_fleet_command(*fleet));
  if (const auto* model = std::get_if<signet::ModelCommand>(&parsed))
    return static_cast<int>(signet::run_model_command(*model));
  if (const auto* page = std::get_if<signet::PageCommand>(&parsed))
    return static_cast<int>(signet::run_page(*page));
  if (const auto* rounds = std::get_if<signet::RoundsCommand>(&parsed))
    return static_cast<int>(signet::run_rounds(*rounds));
  if (const auto* serve = std::get_if<signet::ServeCommand>(&parsed))
    return static_cast<int>(signet::run_serve_command(*serve));
  return static_cast<int>(signet::run_simulate(std::get<signet::SimulateCommand>(parsed)));
}
