// A plugin for qemu-user 7.2 that counts the instructions of a program with one thread, for
// instructions.py. At each sched_yield() of the program, it writes the counts since the previous
// one to stderr, as lines "COUNT FUNCTION", and then an empty line. Its argument is "mark=NUMBER",
// the number of that system call.
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <string>
#include <utility>

// Debian does not ship qemu-plugin.h. These declarations are those of its interface 1.
extern "C" {
using PluginId = std::uint64_t;
struct Block;
struct Instruction;
using OnCall = void (*)(PluginId, unsigned, std::int64_t, std::uint64_t, std::uint64_t,
                        std::uint64_t, std::uint64_t, std::uint64_t, std::uint64_t, std::uint64_t,
                        std::uint64_t);
void qemu_plugin_register_vcpu_syscall_cb(PluginId id, OnCall on_call);
void qemu_plugin_register_vcpu_tb_trans_cb(PluginId id, void (*on_block)(PluginId, Block*));
void qemu_plugin_register_vcpu_tb_exec_inline(Block* block, int operation, void* counter,
                                              std::uint64_t addend);
std::size_t qemu_plugin_tb_n_insns(const Block* block);
Instruction* qemu_plugin_tb_get_insn(const Block* block, std::size_t index);
const char* qemu_plugin_insn_symbol(const Instruction* instruction);

int qemu_plugin_version = 1;
}

namespace {

std::map<std::string, std::uint64_t> counts;
std::int64_t mark = -1;

void on_block(PluginId /*id*/, Block* block) {
  constexpr int kAdd = 0;
  const char* name = qemu_plugin_insn_symbol(qemu_plugin_tb_get_insn(block, 0));
  qemu_plugin_register_vcpu_tb_exec_inline(
      block, kAdd, &counts[name != nullptr ? name : "libraries"], qemu_plugin_tb_n_insns(block));
}

template <typename... Arguments>
void on_call(PluginId /*id*/, unsigned /*processor*/, std::int64_t number, Arguments... /*all*/) {
  if (number != mark) return;
  for (auto& [name, count] : counts)
    if (count > 0)
      std::fprintf(stderr, "%s %s\n", std::to_string(std::exchange(count, 0)).c_str(),
                   name.c_str());
  std::fputs("\n", stderr);
}

}  // namespace

extern "C" int qemu_plugin_install(PluginId id, const void* /*info*/, int count, char** arguments) {
  if (count != 1 || std::strncmp(arguments[0], "mark=", 5) != 0) return 1;
  mark = std::strtol(arguments[0] + 5, nullptr, 10);
  qemu_plugin_register_vcpu_tb_trans_cb(id, on_block);
  qemu_plugin_register_vcpu_syscall_cb(id, on_call);
  return 0;
}
