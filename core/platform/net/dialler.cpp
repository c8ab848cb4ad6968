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
/// A far board does not pause before this time. Each pause then lasts half of the absence.
constexpr Duration kEagerFor = std::chrono::seconds(20);
constexpr Duration kAllRoutesEvery = std::chrono::hours(1);
/// An attempt that has not failed after this time was given up silently by its socket.
constexpr Duration kAttemptMax = std::chrono::seconds(30);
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

bool Dialler::is_far() const {
  if (current_ && !current_->peer.empty()) return !is_neighbour(current_->peer, networks_);
  const bool only_names = std::ranges::all_of(
      lines_, [](const Line& line) { return is_host_name(line.route.to.host); });
  return !lines_.empty() && std::ranges::none_of(lines_, [&](const Line& line) {
    const std::string& host = line.route.to.host;
    return only_names ? host.ends_with(".local") || host == "localhost"
                      : is_neighbour(host, networks_);
  });
}

// --- events ---------------------------------------------------------------------------------

void Dialler::connected(const Route& route, const std::string& peer) {
  for (Line& line : lines_) {
    line.is_wanted = line.route == route;
    line.is_rejected = false;
    if (!line.is_wanted) close(line);
  }
  const bool is_same = current_ && current_->route == route;
  is_heard_ = is_heard_ && is_same && (peer.empty() || peer == current_->peer);
  if (!is_same || !peer.empty()) current_ = {route, peer};
  is_connected_ = true;
  pauses_ = false;
  others_at_ = kNever;
  step_at_ = Instant::min();
}

void Dialler::heard() {
  if (!current_ || std::exchange(is_heard_, true)) return;
  prefer(current_->route, true);
  if (!current_->peer.empty()) last_ = current_;
}

void Dialler::lost(Instant now) {
  if (!std::exchange(is_connected_, false)) return;
  begin_absence(now);
  give_head_start(now);
}

void Dialler::failed(Instant now, const Route& route, Failure failure) {
  Line* line = find(route);
  if (line == nullptr || is_connected_) return;
  if (failure == Failure::UnknownName) line->not_before = now + dialler_detail::kRetryUnknownName;
  if (failure == Failure::Rejected) line->is_rejected = true;
  if (!pauses_ && failure != Failure::UnknownName) return;
  line->is_wanted = !pauses_;
  close(*line);
  step_at_ = Instant::min();
}

void Dialler::restart(Instant now) {
  if (pauses_) return;
  // The address accepted a connection, but sent no messages.
  if (is_connected_ && !is_heard_ && current_) prefer(current_->route, false);
  if (std::exchange(is_connected_, false)) begin_absence(now);
  begin_attempts(now);
}

void Dialler::retry(Instant now) {
  using namespace dialler_detail;
  if (is_connected_ || pauses_) return;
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
  Instant next = std::min(step_at_, pauses_ ? pause_ends_ : others_at_);
  for (const Line& line : lines_)
    if (line.is_wanted && !line.opened) next = std::min(next, line.not_before);
  return next;
}

std::vector<Dialler::Order> Dialler::step(Instant now, OwnNetworks networks) {
  const bool has_moved = std::ranges::any_of(
      networks, [this](const OwnNetwork& one) { return std::ranges::count(networks_, one) == 0; });
  networks_ = std::move(networks);
  if (!is_connected_) look_at_pause(now, has_moved);
  if (now >= others_at_) want_all();
  for (Line& line : lines_) {
    if (!line.is_wanted || line.opened || now < line.not_before) continue;
    line.opened = now;
    orders_.push_back({line.route, true});
  }
  step_at_ = is_connected_ ? kNever : now + dialler_detail::kLookAtNetworks;
  return std::exchange(orders_, {});
}

void Dialler::look_at_pause(Instant now, bool has_moved) {
  using namespace dialler_detail;
  const bool pauses = now - away_since_ >= kEagerFor && is_far();
  const bool paused = std::exchange(pauses_, pauses);
  // The coordinator becomes a neighbour if the network comes up late.
  if (paused && !pauses) begin_attempts(now);
  if (!pauses) return;
  if (!paused) {
    others_at_ = kNever;
    pause_ends_ = now + kEagerFor / 2;
    for (Line& line : lines_) line.is_wanted = false;
  }
  // Routes and name servers may come later than the address, so the pauses are short again.
  if (has_moved) {
    away_since_ = now - kEagerFor;
    pause_ends_ = all_routes_at_ = now;
  }
  if (now >= pause_ends_) end_pause(now);
}

void Dialler::end_pause(Instant now) {
  using namespace dialler_detail;
  pause_ends_ = now + std::min((now - away_since_) / 2, kFarPauseMax);
  for (Line& line : lines_) {
    if (line.opened && (line.is_rejected || now - *line.opened >= kAttemptMax)) close(line);
    line.is_wanted = is_last(line) || is_neighbour(line.route.to.host, networks_);
  }
  if (now < all_routes_at_ && last_ && find(last_->route) != nullptr) return;
  all_routes_at_ = now + kAllRoutesEvery;
  want_all();
}

// --- helpers --------------------------------------------------------------------------------

void Dialler::begin_absence(Instant now) {
  away_since_ = now;
  all_routes_at_ = now + dialler_detail::kAllRoutesEvery;
  pauses_ = false;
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

void Dialler::want_all() {
  others_at_ = kNever;
  const auto is_in_use = [](const Line& line) { return line.is_wanted || line.opened; };
  auto in_use = static_cast<std::size_t>(std::ranges::count_if(lines_, is_in_use));
  for (Line& line : lines_)
    if (is_in_use(line) || in_use++ < kAtOnce) line.is_wanted = true;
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
