#include "coordinator/enrolment/registrar.hpp"

#include <utility>

namespace signet {

namespace {

// Requests without a known token may be an attack, which must not fill the log or delay training.
constexpr double kRequestsPerSecond = 5, kRequestsAtOnce = 20;
// Boards with a token ask once a second, for a minute by default: that is enough for 6,000.
constexpr double kJoinsPerSecond = 100;

std::string enrolled_note(const std::string& name, const FleetToken& token) {
  std::string note = "agent " + name + " is enrolled";
  if (!token.limits || !token.is_for_many()) return note;
  return note + " with token " + std::to_string(token.number) + " (" +
         std::to_string(token.limits->used) + " of " + std::to_string(token.limits->uses) + ")";
}

}  // namespace

Registrar::Registrar(Parts parts, FleetRecord record, Instant now)
    : parts_(std::move(parts)),
      fleet_(std::move(record)),
      with_token_(kJoinsPerSecond, kJoinsPerSecond, now),
      without_token_(kRequestsPerSecond, kRequestsAtOnce, now),
      logged_refusals_(kRequestsPerSecond, kRequestsAtOnce, now) {}

Result<std::unique_ptr<Registrar>> Registrar::open(Parts parts, Instant now) {
  auto record = parts.store.load();
  if (!record) return record.error();
  return std::unique_ptr<Registrar>(new Registrar(std::move(parts), std::move(*record), now));
}

Status Registrar::change(const FleetChange& change) {
  if (auto saved = parts_.store.save(change); !saved) return saved;
  fleet_.apply(change);
  return {};
}

EnrolAnswer Registrar::decide(Instant now, const EnrolRequest& request, std::string& note) {
  auto decision = fleet_.decide(request.key, request, parts_.unix_time());
  if (decision.answer.verdict != EnrolVerdict::Enrolled) {
    if (logged_refusals_.admits(now)) note = "a board was not enrolled: " + decision.answer.text;
    return decision.answer;
  }
  if (!decision.change) return decision.answer;
  if (auto saved = change(*decision.change); !saved) {
    if (logged_refusals_.admits(now)) note = "a board was not enrolled: " + saved.error().message;
    return {kEnrolmentProtocol, EnrolVerdict::TryLater, "",
            "the coordinator could not save the enrolment; its log says why"};
  }
  unknown_.remove(request.key);
  note = enrolled_note(decision.answer.name, *fleet_.token_of(hash_secret(request.secret)));
  return decision.answer;
}

std::optional<Registrar::Reply> Registrar::answer(Instant now, ByteView request) {
  const auto read = decode_enrol_request(request);
  if (!read) return std::nullopt;
  const bool has_token = fleet_.token_of(hash_secret(read->secret)) != nullptr;
  if (!(has_token ? with_token_ : without_token_).admits(now)) return std::nullopt;
  // The key of a token must not become the key of a board, because several people may have the
  // token.
  if (!is_key(read->key) || fleet_.may_enrol(read->key)) return std::nullopt;
  Reply reply;
  reply.frame = encode(decide(now, *read, reply.note));
  return reply;
}

Result<Registrar::Made> Registrar::make_token(const std::string& name,
                                              std::vector<std::string> addresses,
                                              const std::optional<TokenLimits>& limits) {
  JoinToken token{std::move(addresses), parts_.server_key, parts_.draw_secret()};
  const auto changes =
      fleet_.make_token(hash_secret(token.secret), name, limits, parts_.unix_time());
  if (!changes) return changes.error();
  for (const FleetChange& one : *changes)
    if (auto saved = change(one); !saved) return saved.error();
  const auto& made = std::get<TokenMade>(changes->back()).token;
  return Made{made.number, to_text(token)};
}

Status Registrar::drop_token(std::uint64_t number) {
  const auto dropped = fleet_.drop_token(number);
  return dropped ? change(*dropped) : Status(dropped.error());
}

Result<std::string> Registrar::revoke(std::string_view name) {
  const auto revoked = fleet_.revoke(name);
  if (!revoked) return revoked.error();
  if (auto saved = change(*revoked); !saved) return saved.error();
  return std::get<BoardRevoked>(*revoked).key;
}

Status Registrar::rename(std::string_view from, const std::string& to) {
  const auto renamed = fleet_.rename(from, to);
  return renamed ? change(*renamed) : Status(renamed.error());
}

}  // namespace signet
