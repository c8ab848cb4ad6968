#pragma once

#include <algorithm>
#include <tuple>
#include <type_traits>
#include <variant>

#include "core/wire/messages.hpp"

namespace signet::test {

// All fields of a message. A field that is added breaks these, so that it cannot be left out of
// what follows.
inline auto fields_of(const Hello& m) {
  const auto& [low, high, name, software, run, round, digest, ready, data, late, job_version, sizes,
               takes_models, far, job_digests, has_offers] = m;
  return std::tie(low, high, name, software, run, round, digest, ready, data, late, job_version,
                  sizes, takes_models, far, job_digests, has_offers);
}
inline auto fields_of(const Welcome& m) {
  const auto& [protocol, agent, run, job, begun, round, normalisation, name, digest, holdout, terms,
               tensors, moments, adapt, serving, job_digest, job_version] = m;
  return std::tie(protocol, agent, run, job, begun, round, normalisation, name, digest, holdout,
                  terms, tensors, moments, adapt, serving, job_digest, job_version);
}
inline auto fields_of(const Refuse& m) {
  const auto& [reason, text, round, low, high, serving, quiet_max, job_version] = m;
  return std::tie(reason, text, round, low, high, serving, quiet_max, job_version);
}
inline auto fields_of(const Vote& m) {
  const auto& [run, round, digest, local, cross, loss, samples, abstention, reason, signs, plane,
               curvature, agreement, overflows, pattern, epsilon, probed, history, hindrance] = m;
  return std::tie(run, round, digest, local, cross, loss, samples, abstention, reason, signs, plane,
                  curvature, agreement, overflows, pattern, epsilon, probed, history, hindrance);
}
inline auto fields_of(const Update& m) {
  const auto& [run, round, rate, digest, deadline, voters, signs, ties, measure, terms, merge,
               best] = m;
  return std::tie(run, round, rate, digest, deadline, voters, signs, ties, measure, terms, merge,
                  best);
}
inline auto fields_of(const Holdout& m) {
  const auto& [run, round, digest, sums, adapted] = m;
  return std::tie(run, round, digest, sums, adapted);
}
inline auto fields_of(const Tensors& m) {
  const auto& [run, round, digest, tensors] = m;
  return std::tie(run, round, digest, tensors);
}
inline auto fields_of(const CatchUpRequest& m) {
  const auto& [run, has_replica, next, digest, snapshot, chunk, end, skip, most, its_digest] = m;
  return std::tie(run, has_replica, next, digest, snapshot, chunk, end, skip, most, its_digest);
}
inline auto fields_of(const SnapshotChunk& m) {
  const auto& [run, next, digest, chunk, chunks, data, skip] = m;
  return std::tie(run, next, digest, chunk, chunks, data, skip);
}
inline auto fields_of(const FileRequest& m) {
  const auto& [digest, chunk, skip, most] = m;
  return std::tie(digest, chunk, skip, most);
}
inline auto fields_of(const FileChunk& m) {
  const auto& [digest, chunk, chunks, data, skip, rest] = m;
  return std::tie(digest, chunk, chunks, data, skip, rest);
}
inline auto fields_of(const Heartbeat& m) {
  const auto& [run, round, activity, vote_received, heat, load, quiet, is_empty] = m;
  return std::tie(run, round, activity, vote_received, heat, load, quiet, is_empty);
}
inline auto fields_of(const Goodbye& m) {
  const auto& [run, reason, text, round, digest, sent, received, best, hindrance] = m;
  return std::tie(run, reason, text, round, digest, sent, received, best, hindrance);
}

inline bool same_field(ByteView a, ByteView b) {
  return std::ranges::equal(a, b);
}
template <typename T>
bool same_field(const T& a, const T& b) {
  return a == b;
}

/// Whether every field of both says the same; views by the bytes that they show.
inline bool same_message(const Message& a, const Message& b) {
  return std::visit(
      [](const auto& x, const auto& y) {
        if constexpr (!std::is_same_v<decltype(x), decltype(y)>) {
          return false;
        } else {
          const auto left = fields_of(x), right = fields_of(y);
          return std::apply(
              [&right](const auto&... fields) {
                return std::apply(
                    [&](const auto&... others) { return (same_field(fields, others) && ...); },
                    right);
              },
              left);
        }
      },
      a, b);
}

}  // namespace signet::test
