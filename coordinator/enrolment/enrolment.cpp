#include "coordinator/enrolment/enrolment.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "coordinator/roster/roster.hpp"
#include "core/base/check.hpp"
#include "core/base/name.hpp"
#include "core/identity/join_key.hpp"

namespace signet {

namespace {

Enrolment::Decision refusal(EnrolVerdict verdict, std::string text) {
  EnrolAnswer answer;
  answer.verdict = verdict;
  answer.text = std::move(text);
  return {std::move(answer), std::nullopt};
}

Enrolment::Decision acceptance(const std::string& name, std::optional<FleetChange> change) {
  EnrolAnswer answer;
  answer.verdict = EnrolVerdict::Enrolled;
  answer.name = name;
  return {std::move(answer), std::move(change)};
}

Error nobody_called(std::string_view name) {
  return {ErrorKind::Missing,
          "no agent named '" + std::string(name) + "' is enrolled; `signet agents` lists them"};
}

Error no_name(const std::string& name) {
  return {ErrorKind::Malformed,
          "'" + name + "' is not a valid name; use 1 to 64 characters of A-Z a-z 0-9 . _ -"};
}

std::string taken(const std::string& name) {
  return "an agent named '" + name + "' is enrolled already";
}

/// The reason why `token` admits no further board; "" if it does.
std::string why_closed(const FleetToken& token, std::int64_t unix_time) {
  const std::string which = "token " + std::to_string(token.number);
  if (token.is_used_up() && token.limits && token.is_for_many())
    return which + " is used up: " + std::to_string(token.limits->used) +
           " boards have joined with it";
  if (token.is_used_up()) return "the token has been used, and works only once";
  return token.has_expired(unix_time) ? which + " has expired by the coordinator's clock" : "";
}

Status check_limits(const TokenLimits& limits, const std::string& name) {
  if (limits.uses < 1 || limits.uses > kFleetKeysMax)
    return Error{ErrorKind::Malformed,
                 "a token must be for 1 to " + std::to_string(kFleetKeysMax) + " boards"};
  if (limits.uses > 1 && !name.empty())
    return Error{ErrorKind::Malformed,
                 "a token for several boards cannot have a name; name each board with "
                 "`signet-agent join --name`"};
  return {};
}

}  // namespace

Enrolment::Enrolment(FleetRecord record) {
  for (FleetKey& key : record.keys) {
    if (key.revoked) {
      names_of_revoked_.insert(key.name);
    } else {
      key_by_name_[key.name] = key.key;
    }
    const std::string text = key.key;
    keys_[text] = std::move(key);
  }
  for (FleetToken& token : record.tokens) add(std::move(token));
  // Only for recent tokens, because each key needs a multiplication on the curve.
  std::size_t used = 0;
  for (const auto& token : tokens_ | std::views::reverse | std::views::values)
    if (!token.is_used_up() || used++ < kRecentTokensMax)
      join_keys_.insert(join_key_of(token.hash).public_key);
}

void Enrolment::add(FleetToken token) {
  const std::uint64_t number = token.number;
  next_number_ = std::max(next_number_, number + 1);
  number_by_hash_[token.hash] = number;
  if (!token.is_used_up()) open_numbers_.insert(number);
  tokens_[number] = std::move(token);
}

const std::string* Enrolment::name_of(const std::string& key) const {
  const auto found = keys_.find(key);
  return found == keys_.end() || found->second.revoked ? nullptr : &found->second.name;
}

bool Enrolment::was_revoked(std::string_view name) const {
  return names_of_revoked_.contains(name) && !key_by_name_.contains(name);
}

std::vector<std::string> Enrolment::revoked_names() const {
  std::vector<std::string> names;
  std::ranges::copy_if(names_of_revoked_, std::back_inserter(names),
                       [this](const std::string& name) { return was_revoked(name); });
  return names;
}

std::vector<FleetToken> Enrolment::open_tokens() const {
  std::vector<FleetToken> open;
  open.reserve(open_numbers_.size());
  for (const std::uint64_t number : open_numbers_) open.push_back(tokens_.at(number));
  return open;
}

const FleetToken* Enrolment::token_of(const SecretHash& hash) const {
  const auto found = number_by_hash_.find(hash);
  return found == number_by_hash_.end() ? nullptr : &tokens_.at(found->second);
}

Enrolment::Decision Enrolment::decide(const std::string& key, const EnrolRequest& request,
                                      std::int64_t unix_time) const {
  if (request.version != kEnrolmentProtocol)
    return refusal(EnrolVerdict::Version,
                   "this coordinator uses enrolment protocol " +
                       std::to_string(kEnrolmentProtocol) + ", but the board uses " +
                       std::to_string(request.version) + "; use the same release on both");
  const FleetToken* token = token_of(hash_secret(request.secret));
  if (token == nullptr)
    return refusal(EnrolVerdict::BadToken,
                   "the token is not known to this coordinator: it was withdrawn, or made by "
                   "another coordinator; make a new one with `signet token`");
  const auto known = keys_.find(key);
  // The board may have lost the answer, and asks again. That counts as no use of the token.
  const bool repeated = known != keys_.end() && (token->limits || token->used_by == key);
  if (const std::string why = why_closed(*token, unix_time); !why.empty() && !repeated)
    return refusal(EnrolVerdict::BadToken, why + "; make a new one with `signet token`");
  if (known == keys_.end()) return decide_name(key, request, *token);
  if (known->second.revoked)
    return refusal(EnrolVerdict::Revoked,
                   "this board's key was revoked; delete its key file and join with a new token");
  const std::string& name = known->second.name;
  // The board may have a copy of another one's key. It then asks again with a new key.
  if (!token->name.empty() && token->name != name && why_closed(*token, unix_time).empty())
    return refusal(EnrolVerdict::BadName, "the token is for '" + token->name +
                                              "', but this board has the key of '" + name +
                                              "'; delete its key file, and join again");
  if (repeated) return acceptance(name, std::nullopt);
  // A second token for the same board counts as used.
  return acceptance(name, BoardEnrolled{key, name, token->hash});
}

Enrolment::Decision Enrolment::decide_name(const std::string& key, const EnrolRequest& request,
                                           const FleetToken& token) const {
  const std::string& wanted = request.name.empty() ? request.host : request.name;
  std::string name = token.name.empty() ? wanted : token.name;
  if (!request.name.empty() && request.name != name)
    return refusal(EnrolVerdict::BadName, "the token is for '" + name + "'; leave out --name");
  if (!is_name(name)) return refusal(EnrolVerdict::BadName, no_name(name).message);
  // A name that somebody chose is never changed: if it is taken, the board may be enrolled already.
  if (token.is_for_many() && request.name.empty() && key_by_name_.contains(name))
    name = numbered_name(name);
  if (key_by_name_.contains(name))
    return refusal(EnrolVerdict::BadName,
                   taken(name) +
                       (token.name.empty() ? "; give this board another name with --name"
                                           : "; make a token for another name") +
                       ", or revoke the old agent first (`signet revoke`)");
  if (keys_.size() >= kFleetKeysMax)
    return refusal(EnrolVerdict::Full, "this fleet has reached the limit of " +
                                           std::to_string(kFleetKeysMax) +
                                           " keys, including revoked ones");
  return acceptance(name, BoardEnrolled{key, name, token.hash});
}

/// The number is the board's place in the order of enrolment, so that the first one tried is free
/// unless somebody chose that name.
std::string Enrolment::numbered_name(const std::string& host) const {
  constexpr std::size_t kNameMax = 64;
  for (std::size_t number = keys_.size() + 1;; ++number) {
    const std::string suffix = "-" + std::to_string(number);
    std::string name = host.substr(0, kNameMax - suffix.size()) + suffix;
    if (!key_by_name_.contains(name)) return name;
  }
}

Result<std::vector<FleetChange>> Enrolment::make_token(const SecretHash& hash,
                                                       const std::string& name,
                                                       const std::optional<TokenLimits>& limits,
                                                       std::int64_t unix_time) const {
  if (!name.empty() && !is_name(name)) return no_name(name);
  if (auto valid = check_limits(limits.value_or(TokenLimits{}), name); !valid) return valid.error();
  if (key_by_name_.contains(name))
    return Error{ErrorKind::Denied,
                 taken(name) + "; run `signet revoke " + name + "` first, or choose another name"};
  const FleetToken token{hash, next_number_, name, "", limits};
  auto alike = open_tokens();
  std::erase_if(alike,
                [&](const FleetToken& one) { return one.is_for_many() != token.is_for_many(); });
  if (alike.size() < kOpenTokensMax) return std::vector<FleetChange>{TokenMade{token}};
  const auto expired = std::ranges::find_if(
      alike, [&](const FleetToken& one) { return one.has_expired(unix_time); });
  if (expired == alike.end() && token.is_for_many())
    return Error{ErrorKind::Denied,
                 std::to_string(kOpenTokensMax) +
                     " tokens for several boards are still valid, and no more are allowed; "
                     "withdraw one with `signet token --revoke NUMBER`"};
  const FleetToken& ended = expired == alike.end() ? alike.front() : *expired;
  return std::vector<FleetChange>{TokenDropped{ended.hash}, TokenMade{token}};
}

Result<FleetChange> Enrolment::drop_token(std::uint64_t number) const {
  if (!open_numbers_.contains(number))
    return Error{ErrorKind::Missing, "there is no open token " + std::to_string(number) +
                                         "; `signet token --list` lists the open tokens"};
  return FleetChange{TokenDropped{tokens_.at(number).hash}};
}

Result<FleetChange> Enrolment::revoke(std::string_view name) const {
  const auto found = key_by_name_.find(name);
  if (found == key_by_name_.end()) return nobody_called(name);
  return FleetChange{BoardRevoked{found->second}};
}

Result<FleetChange> Enrolment::rename(std::string_view from, const std::string& to) const {
  const auto found = key_by_name_.find(from);
  if (found == key_by_name_.end()) return nobody_called(from);
  if (!is_name(to)) return no_name(to);
  if (key_by_name_.find(to) != key_by_name_.end())
    return Error{ErrorKind::Denied, taken(to) + "; choose another name"};
  return FleetChange{BoardRenamed{found->second, to}};
}

void Enrolment::apply(const FleetChange& change) {
  std::visit([this](const auto& one) { on(one); }, change);
}

void Enrolment::on(const TokenMade& made) {
  add(made.token);
  join_keys_.insert(join_key_of(made.token.hash).public_key);
}

void Enrolment::on(const TokenDropped& dropped) {
  const FleetToken* token = token_of(dropped.hash);
  SIGNET_CHECK(token != nullptr, "only tokens that are there are dropped");
  join_keys_.erase(join_key_of(token->hash).public_key);
  const std::uint64_t number = token->number;
  number_by_hash_.erase(dropped.hash);
  open_numbers_.erase(number);
  tokens_.erase(number);
}

void Enrolment::on(const BoardEnrolled& enrolled) {
  SIGNET_CHECK(number_by_hash_.contains(enrolled.hash), "a board is enrolled by a token");
  FleetToken& token = tokens_.at(number_by_hash_.at(enrolled.hash));
  if (token.limits) {
    ++token.limits->used;
  } else {
    token.used_by = enrolled.key;
  }
  if (token.is_used_up()) open_numbers_.erase(token.number);
  keys_[enrolled.key] = {enrolled.key, enrolled.name, false};
  key_by_name_[enrolled.name] = enrolled.key;
}

void Enrolment::on(const BoardRevoked& revoked) {
  FleetKey& key = keys_.at(revoked.key);
  key.revoked = true;
  names_of_revoked_.insert(key.name);
  key_by_name_.erase(key.name);
}

void Enrolment::on(const BoardRenamed& renamed) {
  FleetKey& key = keys_.at(renamed.key);
  key_by_name_.erase(key.name);
  key.name = renamed.name;
  key_by_name_[key.name] = key.key;
}

}  // namespace signet
