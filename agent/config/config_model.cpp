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
       "File in which to save the latest model for `signet-agent predict`. A copy is kept for each "
       "job, with the job's name added (such as model.digits.safetensors). If empty, the service "
       "saves model.safetensors in its state folder; an agent started by hand saves "
       "AGENT_NAME.JOB_NAME.safetensors in the current folder.",
       "\"/var/lib/signet-agent/model.safetensors\""},
      agent_model_keys::file_rule(), [](auto& c) -> auto& { return c.model.file; });
  keys.number(
      {"model.every_s",
       "Minimum time between saves of the model, to reduce SD card wear. The model is also saved "
       "when the run ends. If this is 0, the model is never saved."},
      {0, 1e9, "s"}, [](auto& c) -> auto& { return c.model.every; });
  keys.word<bool>({"model.onnx", "Also write the model as .onnx, for other programs."},
                  {{"no", false}, {"yes", true}}, [](auto& c) -> auto& { return c.model.onnx; });
}

}  // namespace signet
