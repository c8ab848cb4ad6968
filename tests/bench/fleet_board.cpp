#include "tests/bench/fleet_board.hpp"

#include <cstdio>
#include <utility>

#include <sys/epoll.h>

#include "core/base/random.hpp"
#include "core/model/network.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/signs/carry.hpp"
#include "core/wire/codec.hpp"

namespace signet::bench {
namespace {

constexpr std::size_t kFrameLimit = std::size_t{64} << 20, kVotes = 31;
constexpr std::uint64_t kSamples = 1000;

/// A vote with a carry is also valid for the plain majority.
Contribution random_vote(std::size_t dimension, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<float> gradient(dimension);
  constexpr std::uint8_t kUnitOfOne = 160;
  for (float& value : gradient) value = rng.uniform() - 0.5F;
  Contribution vote;
  vote.pattern =
      Carry().vote(gradient, 1, std::vector<std::uint8_t>(sign_words(dimension), kUnitOfOne), seed,
                   vote.signs, vote.overflows);
  vote.local = vote.cross = vote.loss = 1;
  return vote;
}

}  // namespace

FleetBoard::FleetBoard(BoardSite& site, std::uint32_t number, const std::string& name, KeyPair keys)
    : site_(site),
      number_(number),
      keys_(std::move(keys)),
      session_({name, "bench_fleet", hash_text(name)}, steady_now()) {
  site_.deadlines.push_back(session_.deadline());
  site_.unconnected.push_back(number_);
}

FleetBoard::~FleetBoard() {
  monitor_.close_at_once();
}

void FleetBoard::disconnect() {
  if (!std::exchange(connected_, false)) return;
  monitor_.close_at_once();
  dealer_.close_at_once();
  site_.unconnected.push_back(number_);
}

// With the options of AgentTransport, which cannot be used because each one has its own threads.
void FleetBoard::connect() {
  ++site_.connecting;
  zmq::socket_t socket(site_.context, zmq::socket_type::dealer);
  zeromq::set_common_options(socket, kFrameLimit, 64, zeromq::kCurveBytes);
  socket.set(zmq::sockopt::reconnect_ivl_max, 2000);
  socket.set(zmq::sockopt::connect_timeout, 3000);
  socket.set(zmq::sockopt::immediate, true);
  zeromq::connect_encrypted(socket, keys_, site_.server_key);
  monitor_.open(site_.context, socket,
                std::to_string(number_) + "-" + std::to_string(++connections_));
  socket.connect(site_.coordinator);
  dealer_.open(std::move(socket), zeromq::kCurveBytes);
  for (const int descriptor : {dealer_.descriptor(), monitor_.socket().descriptor()}) {
    epoll_event event{EPOLLIN | EPOLLET, {.u32 = number_}};
    SIGNET_CHECK(::epoll_ctl(site_.poller, EPOLL_CTL_ADD, descriptor, &event) == 0, "epoll_ctl");
  }
  serve();
}

void FleetBoard::send(const std::vector<Bytes>& frames) {
  if (connected_ && zeromq::send_message(dealer_.use(), nullptr, frames)) ++site_.sent;
}

void FleetBoard::send_heartbeats(int count) {
  const auto frames = encode(Heartbeat{session_.run(), {}, Activity::Training});
  for (int i = 0; i < count; ++i) send(frames);
  serve();
}

void FleetBoard::serve() {
  dealer_.changed();
  monitor_.socket().changed();
  while (take_event()) continue;
}

bool FleetBoard::take_event() {
  using News = zeromq::ConnectionMonitor::News;
  Received received;
  Traffic traffic;
  if (const News news = monitor_.next(); news != News::Nothing) {
    if (news == News::Lost) disconnect();
    if (news == News::Connected && !std::exchange(connected_, true)) {
      --site_.connecting;
      step(Connected{});
    }
  } else if (dealer_.take(false, received, traffic)) {
    ++site_.received;
    std::vector<ByteView> frames;
    for (const auto& frame : received.frames) frames.push_back(frame->bytes());
    auto message = decode(frames);
    SIGNET_CHECK(message, "the coordinator sends valid messages");
    step(Arrived{std::move(*message)});
  } else if (const auto job = std::exchange(to_load_, std::nullopt)) {
    load(*job);
  } else if (to_train_ && !site_.holding) {
    const Train train = *to_train_;
    to_train_.reset();
    vote(train);
  } else if (steady_now() >= session_.deadline()) {
    step(TimePassed{});
  } else {
    return false;
  }
  return true;
}

void FleetBoard::step(const AgentEvent& event) {
  AgentActions actions;
  session_.step(steady_now(), event, actions);
  site_.deadlines[number_] = session_.deadline();
  for (AgentAction& action : actions) {
    if (const auto* message = std::get_if<Send>(&action)) send(*message->frames);
    if (std::holds_alternative<Reconnect>(action)) disconnect();
    if (auto* data = std::get_if<LoadData>(&action)) to_load_ = std::move(data->job);
    if (auto* train = std::get_if<Train>(&action)) to_train_ = std::move(*train);
    if (std::holds_alternative<Exit>(action)) ++site_.ended;
    if (const auto* exit = std::get_if<Exit>(&action); exit && exit->ending != Ending::Finished) {
      std::fprintf(stderr, "a board has ended: %s\n", exit->text.c_str());
      failed_ = true;
    }
  }
}

void FleetBoard::load(const Job& job) {
  if (site_.initial.empty()) {
    const auto network = Network::create(job.model);
    SIGNET_CHECK(network, "the coordinator has checked the job");
    site_.initial = network->initial_parameters(job.seed);
    for (std::size_t i = 0; i < kVotes; ++i)
      site_.votes.push_back(random_vote(network->dimension(), i + 1));
  }
  step(DataLoaded{{kSamples, {}, {}}, site_.initial});
}

void FleetBoard::vote(const Train& train) {
  Contribution vote = site_.votes[(number_ + train.round.value) % site_.votes.size()];
  vote.round = train.round;
  vote.samples = 64;
  if (train.terms.compare) vote.agreement = 0.0F;
  if (!train.terms.carry) vote.pattern = 0;
  if (train.terms.units.empty()) vote.overflows.clear();
  step(Trained{&vote});
}

}  // namespace signet::bench
