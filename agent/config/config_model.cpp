#include "agent/config/config_keys.hpp"

namespace signet {

namespace agent_model_keys {

config::TextRule file_rule() {
  return {"\"\" or a path of at most 4000 bytes that ends in .safetensors",
          [](std::string_view text) {
            return text.empty() || (text.size() <= 4000 && text.ends_with(".safetensors"));
          }};
}

}  // namespace agent_model_keys

void add_model_keys(config::KeyTable<AgentConfig>& keys) {
  keys.text(
      {"model.file",
       "File (NAME.safetensors) in which to save the latest model for `signet-agent predict`. Each "
       "job's model is also saved in the same folder as NAME.JOB.safetensors. If empty, the "
       "service uses model.safetensors in its state folder, and an agent started by hand uses "
       "AGENT.JOB.safetensors in the current folder.",
       "\"/var/lib/signet-agent/model.safetensors\""},
      agent_model_keys::file_rule(), [](auto& c) -> auto& { return c.model.file; });
  keys.number(
      {"model.every_s",
       "Minimum time between writes of the model file, to protect SD cards; it is also written "
       "when the run ends. 0 disables the file."},
      {0, 1e9, "s"}, [](auto& c) -> auto& { return c.model.every; });
  keys.word<bool>(
      {"model.onnx", "Also write the model as .onnx, for other programs."},
      {{"no", false}, {"yes", true}}, [](auto& c) -> auto& { return c.model.onnx; });
}

}  // namespace signet
