#include "core/platform/net/dialler.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/far_timers.hpp"
#include "core/platform/net/reach.hpp"

namespace signet {
namespace dialler_detail {

/// Time for the first route before the others are tried as well. A far coordinator closes the
/// connection before each run, which should not cause lookups of its names.
constexpr Duration kHeadStart = std::chrono::milliseconds(250),
                   kFarHeadStart = std::chrono::seconds(5);
constexpr Duration kRetryRejected = std::chrono::seconds(1);
constexpr Duration kRetryUnknownName = std::chrono::seconds(10);
/// Interval of the routes beyond Dialler::kAtOnce.
constexpr Duration kNextOnes = std::chrono::seconds(10);
constexpr Duration kPauseFirst = std::chrono::seconds(1);
/// Routes and name servers may come later than a new address of the board. Its pauses therefore
/// begin again, as if the coordinator had been away for this time.
constexpr Duration kAwayAfterMove = std::chrono::seconds(20);
/// Often enough to find a laptop that is on for two hours a day.
constexpr Duration kAllRoutesEvery = std::chrono::minutes(90);
/// A far board's name server seldom knows the names that a token holds for the laptop's network.
constexpr Duration kRetryUnknownNameMax = std::chrono::days(1);
/// Costly attempts become rare after this time. Until then they may be at a tunnel whose
/// coordinator sleeps, which looks like another program on the port.
constexpr Duration kCostlyFor = std::chrono::days(7);
constexpr Duration kLookAtNetworks = std::chrono::seconds(1);

}  // namespace dialler_detail

Dialler::Dialler(const std::vector<Endpoint>& addresses, std::optional<LastRoute> last,
                 OwnNetworks networks, Instant now)
    : last_(std::move(last)), networks_(std::move(networks)) {
  use_addresses(now, addresses);
}

void Dialler::use_addresses(Instant now, const std::vector<Endpoint>& addresses) {
  close_all();
  std::vector<Line> lines;
  for (const Endpoint& address : addresses)
    for (const bool v6 : {false, true}) {
      const Route route{address, v6};
      if ((v6 && !is_host_name(address.host)) || std::ranges::count(lines, route, &Line::route) > 0)
        continue;
      const Line* known = find(route);
      lines.push_back(known != nullptr ? *known : Line{route});
    }
  lines_ = std::move(lines);
  current_ = last_ && find(last_->route) != nullptr ? last_ : std::nullopt;
  if (current_) prefer(current_->route, true);
  begin_absence(now);
  begin_attempts(now);
}

/// Names count only if there is no numeric address.
template <typename ByNumber, typename ByName>
bool Dialler::has_line(ByNumber by_number, ByName by_name) const {
  const auto is_name = [](const Line& line) { return is_host_name(line.route.to.host); };
  return lines_.empty() || (std::ranges::all_of(lines_, is_name)
                                ? std::ranges::any_of(lines_, by_name, &Line::route)
                                : std::ranges::any_of(lines_, by_number, &Line::route));
}

Distance Dialler::distance() const {
  const bool has_peer = current_ && !current_->peer.empty();
  const bool is_in_own_network =
      has_peer ? is_neighbour(current_->peer, networks_)
               : has_line([this](const Route& one) { return is_neighbour(one.to.host, networks_); },
                          [](const Route& one) {
                            return one.to.host.ends_with(".local") || one.to.host == "localhost";
                          });
  if (!is_in_own_network) return Distance::Routed;
  if (!has_peer || !current_->round_trip) return Distance::Unmeasured;
  return current_->round_trip->time <= kNearRoundTripMax ? Distance::Near : Distance::Slow;
}

bool Dialler::is_far() const {
  if (const Distance found = distance(); found != Distance::Unmeasured)
    return found != Distance::Near;
  if (is_connected_) return false;  // The first answer is about to decide.
  // No byte leaves a machine that refuses the attempts itself. What accepts them may be a tunnel.
  return std::ranges::any_of(lines_, [](const Line& line) { return line.failed_handshakes > 0; }) ||
         !has_line([this](const Route& one) { return is_own_address(one.to.host, networks_); },
                   [](const Route& one) { return one.to.host == "localhost"; });
}

unsigned Dialler::failed_handshakes(const Route& route) const {
  const auto found = std::ranges::find(lines_, route, &Line::route);
  return found == lines_.end() ? 0 : found->failed_handshakes;
}

bool Dialler::has_tried_all() const {
  return std::ranges::all_of(lines_, &Line::has_failed);
}

// --- events ---------------------------------------------------------------------------------

void Dialler::connected(const Route& route, const std::string& peer) {
  for (Line& line : lines_) {
    line.is_wanted = line.route == route;
    line.is_rejected = false;
    line.failed_handshakes = 0;
    if (!line.is_wanted) close(line);
  }
  if (!current_ || current_->route != route || (!peer.empty() && peer != current_->peer))
    current_ = {route, peer};
  is_connected_ = true;
  is_heard_ = is_measured_ = is_denied_ = false;
  others_at_ = kNever;
  step_at_ = Instant::min();
}

void Dialler::measured(RoundTrip trip) {
  if (!current_) return;
  // In whole milliseconds, the saved route seldom changes.
  trip.time = std::chrono::ceil<std::chrono::milliseconds>(std::max(trip.time, Duration(1)));
  const std::optional<RoundTrip> known = current_->round_trip;
  if (std::exchange(is_measured_, true) && known) {
    trip.time = std::min(trip.time, known->time);
  } else if (known && !known->is_exact && !trip.is_exact) {
    // One slow answer may be that of a busy machine, so it takes several connections to be sure.
    trip.time = std::min(trip.time, 2 * known->time);
  }
  current_->round_trip = trip;
  if (is_heard_ && !current_->peer.empty()) last_ = current_;
}

void Dialler::heard() {
  if (!current_ || std::exchange(is_heard_, true)) return;
  unheard_ = 0;
  prefer(current_->route, true);
  if (!current_->peer.empty()) last_ = current_;
}

void Dialler::lost(Instant now) {
  if (!std::exchange(is_connected_, false)) return;
  // The coordinator closes all connections before a run, but not again and again.
  if (!is_heard_ && ++unheard_ > 2 && pauses() && current_)
    return failed(now, current_->route, Failure::NoHandshake);
  for (Line& line : lines_)
    if (line.opened) line.opened = now;  // Its socket begins a new attempt.
  begin_absence(now);
  give_head_start(now);
}

void Dialler::failed(Instant now, const Route& route, Failure failure) {
  using namespace dialler_detail;
  Line* line = find(route);
  if (line == nullptr || is_connected_) return;
  const bool was_accepted = failure != Failure::UnknownName && failure != Failure::NoAnswer;
  line->has_failed = true;
  line->failed_handshakes = was_accepted ? line->failed_handshakes + 1 : 0;
  line->is_rejected = failure == Failure::Rejected || failure == Failure::Denied;
  if (failure == Failure::UnknownName) {
    const bool is_spare = pauses() && has_last() && !is_last(*line);
    line->unknown_wait = std::clamp(is_spare ? 4 * line->unknown_wait : Duration(),
                                    kRetryUnknownName, kRetryUnknownNameMax);
    line->not_before = now + line->unknown_wait;
  }
  if (!pauses() && failure != Failure::UnknownName) return;
  if (failure == Failure::Denied && !std::exchange(is_denied_, true)) {
    close_all();
    others_at_ = kNever;
    pause_ends_ = now + pause(now);
  }
  line->is_wanted = !pauses();
  close(*line);
  step_at_ = Instant::min();
}

void Dialler::restart(Instant now) {
  if (pauses()) return;
  // The address accepted a connection, but sent no messages.
  if (is_connected_ && !is_heard_ && current_) prefer(current_->route, false);
  if (std::exchange(is_connected_, false)) begin_absence(now);
  begin_attempts(now);
}

void Dialler::retry(Instant now) {
  using namespace dialler_detail;
  if (is_connected_ || pauses()) return;
  const Duration since = now - trying_since_;
  if (lines_.size() > kAtOnce && since >= kNextOnes) {
    std::rotate(lines_.begin(), lines_.begin() + kAtOnce, lines_.end());
  } else if (since < kRetryRejected || std::ranges::none_of(lines_, &Line::is_rejected)) {
    return;
  }
  begin_attempts(now);
}

// --- time -----------------------------------------------------------------------------------

Instant Dialler::due() const {
  Instant next = std::min({step_at_, others_at_, is_connected_ ? kNever : pause_ends_});
  for (const Line& line : lines_)
    if (line.is_wanted && !line.opened) next = std::min(next, line.not_before);
  return next;
}

std::vector<Dialler::Order> Dialler::step(Instant now, OwnNetworks networks) {
  const bool has_moved = std::ranges::any_of(
      networks, [this](const OwnNetwork& one) { return std::ranges::count(networks_, one) == 0; });
  networks_ = std::move(networks);
  if (has_moved)
    for (Line& line : lines_) line.not_before -= std::exchange(line.unknown_wait, {});
  if (!is_connected_) look_at_pause(now, has_moved);
  if (now >= others_at_) want_others(true);
  for (Line& line : lines_) {
    if (!line.is_wanted || line.opened || now < line.not_before) continue;
    line.opened = now;
    orders_.push_back({line.route, true});
  }
  step_at_ = is_connected_ ? kNever : now + dialler_detail::kLookAtNetworks;
  return std::exchange(orders_, {});
}

void Dialler::look_at_pause(Instant now, bool has_moved) {
  if (!pauses()) {
    // The coordinator becomes a neighbour if the network comes up late.
    if (std::exchange(pause_ends_, kNever) != kNever) begin_attempts(now);
    return;
  }
  if (pause_ends_ == kNever) pause_ends_ = now + pause(now);
  if (has_moved && !is_denied_) {
    away_since_ = std::max(away_since_, now - dialler_detail::kAwayAfterMove);
    pause_ends_ = all_routes_at_ = now;
  }
  if (now >= pause_ends_) end_pause(now);
}

/// From the start of one attempt to that of the next: half of the absence, within limits.
Duration Dialler::pause(Instant now) const {
  using namespace dialler_detail;
  const Duration away = now - away_since_;
  // Without a last route, each attempt is one at all routes.
  const bool is_costly = std::ranges::none_of(
      lines_, [this](const Line& line) { return is_last(line) && line.failed_handshakes == 0; });
  const bool is_hopeless = is_denied_ || (is_costly && away >= kCostlyFor);
  // A revoked board stays quiet even if it restarts often, unless it may be near after all.
  const bool begins_long = is_denied_ && distance() != Distance::Unmeasured;
  const Duration usual =
      current_ && current_->round_trip ? far_pause_max(current_->round_trip->time) : kFarPauseMax;
  return std::clamp(away / 2, begins_long ? usual : kPauseFirst,
                    is_hopeless ? kFarRetryMax : usual);
}

void Dialler::end_pause(Instant now) {
  pause_ends_ = now + pause(now);
  for (Line& line : lines_) {
    // A socket may give up without a word.
    if (line.opened && (line.is_rejected || now - *line.opened >= kAttemptMax)) close(line);
    line.is_wanted = is_last(line);
  }
  const bool wants_all = now >= all_routes_at_ || !has_last();
  if (wants_all) all_routes_at_ = now + dialler_detail::kAllRoutesEvery;
  want_others(wants_all);
  if (wants_all && lines_.size() > kAtOnce)
    std::rotate(lines_.begin(), lines_.begin() + kAtOnce, lines_.end());
}

// --- helpers --------------------------------------------------------------------------------

bool Dialler::has_last() const {
  return std::ranges::any_of(lines_, [this](const Line& line) { return is_last(line); });
}

void Dialler::begin_absence(Instant now) {
  away_since_ = now;
  all_routes_at_ = now + dialler_detail::kAllRoutesEvery;
  pause_ends_ = kNever;
}

void Dialler::begin_attempts(Instant now) {
  close_all();
  is_heard_ = false;
  if (!lines_.empty()) lines_.front().is_wanted = true;
  give_head_start(now);
}

void Dialler::give_head_start(Instant now) {
  using namespace dialler_detail;
  const bool has_worked = !lines_.empty() && is_last(lines_.front());
  trying_since_ = now;
  others_at_ = now + (has_worked && is_far() ? kFarHeadStart : kHeadStart);
  step_at_ = Instant::min();
}

/// Wants all routes, or only those to neighbours.
void Dialler::want_others(bool all) {
  if (all) others_at_ = kNever;
  const auto is_in_use = [](const Line& line) { return line.is_wanted || line.opened; };
  auto in_use = static_cast<std::size_t>(std::ranges::count_if(lines_, is_in_use));
  for (Line& line : lines_)
    if ((all || is_neighbour(line.route.to.host, networks_)) &&
        (is_in_use(line) || in_use++ < kAtOnce))
      line.is_wanted = true;
}

Dialler::Line* Dialler::find(const Route& route) {
  const auto found = std::ranges::find(lines_, route, &Line::route);
  return found == lines_.end() ? nullptr : &*found;
}

/// Moves `route` to the front or the end of the order.
void Dialler::prefer(const Route& route, bool first) {
  const auto at = std::ranges::find(lines_, route, &Line::route);
  if (at == lines_.end()) return;
  if (first) {
    std::rotate(lines_.begin(), at, at + 1);
  } else {
    std::rotate(at, at + 1, lines_.end());
  }
}

void Dialler::close(Line& line) {
  line.is_rejected = false;
  if (std::exchange(line.opened, std::nullopt)) orders_.push_back({line.route, false});
}

void Dialler::close_all() {
  for (Line& line : lines_) {
    line.is_wanted = false;
    close(line);
  }
}

}  // namespace signet
