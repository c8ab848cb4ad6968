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
       "File for the newest model, for `signet-agent predict`; that of each job is beside it, as "
       "NAME.JOB.safetensors. \"\" is model.safetensors in the service's state folder, or "
       "AGENT.JOB.safetensors in the working folder without a service.",
       "\"/var/lib/signet-agent/model.safetensors\""},
      agent_model_keys::file_rule(), [](auto& c) -> auto& { return c.model.file; });
  keys.number(
      {"model.every_s",
       "Shortest time between two versions of the file, to protect memory cards; it is also "
       "written when the run ends. 0 is never."},
      {0, 1e9, "s"}, [](auto& c) -> auto& { return c.model.every; });
  keys.word<bool>(
      {"model.onnx", "Also write the model as .onnx, for other programs."},
      {{"no", false}, {"yes", true}}, [](auto& c) -> auto& { return c.model.onnx; });
}

}  // namespace signet
