#include "coordinator/round/admission/release_check.hpp"

#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

std::optional<Refuse> refusal_of_release(const Hello& hello, const std::string& name) {
  const bool is_too_old =
      hello.job_version < kJobVersionOldest || hello.protocol_max < kProtocolOldest;
  if (!is_too_old && hello.protocol_min <= kProtocol) return std::nullopt;
  const std::string software =
      hello.software.empty() ? "an unknown release" : printable(hello.software);
  return Refuse{
      RefusalReason::Protocol,
      "agent " + names_text({name}) + " runs " + software +
          (is_too_old ? std::string("; this coordinator needs ") + kReleaseOldest +
                            " or later; upgrade that agent (`signet upgrade` does from 0.14 on)"
                      : ", which is too new for this coordinator; upgrade the coordinator"),
      {}};
}

}  // namespace signet
