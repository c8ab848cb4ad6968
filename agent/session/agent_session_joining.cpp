// Joining a run: hello, job and data, welcome, refusals.
#include <algorithm>
#include <bit>
#include <utility>

#include "agent/session/agent_session.hpp"
#include "core/base/cause.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/base/far_timers.hpp"
#include "core/data/names.hpp"
#include "core/data/places.hpp"
#include "core/job/open_sizes.hpp"
#include "core/model/network.hpp"
#include "core/wire/codec.hpp"

namespace signet {

void AgentSession::send_hello(Instant now) {
  Hello hello;
  if (replica()) {
    hello.run = run();
    hello.next_round = replica()->next_round();
    hello.digest = replica()->digest();
  }
  // Not before a welcome, because only that shows that the data were loaded for the current job.
  if (joining_.joined() && loading_ == Loading::Done && loaded_for_ == offered_) {
    if (sizes_) {
      joining_.announce(*sizes_, hello);
    } else if (auto filled = joining_.announce(*job_, summary_, hello); !filled) {
      return give_up(now, Ending::BadData, filled.error());
    }
  }
  // The coordinator would close the connection, and go on waiting for this board.
  if (const std::size_t bytes = encode(hello).front().size(); bytes + kTextMax > kHeaderMax)
    return give_up(
        now, Ending::BadData,
        make_error(ErrorKind::Mismatch,
                   "the names, words and statistics of the data's columns take " +
                       std::to_string(bytes) + " bytes, which is more than a message holds",
                   "list fewer columns in data.features", Cause::TooManyColumns));
  joining_.send_hello(now, std::move(hello));
}

// If sending a vote takes longer than the silence limit, both sides lose the connection, and the
// vote has to be sent again.
void AgentSession::rejoin_after_silence(Instant now) {
  if (unconfirmed_.bytes > 0 && ++unconfirmed_.silences >= 2) {
    out_.note(NoteLevel::Warning,
              "sending a vote of " + std::to_string(unconfirmed_.bytes) +
                  " bytes to the coordinator timed out " + std::to_string(unconfirmed_.silences) +
                  " times in a row; if the link is slow, raise round.silence_s in the job");
  }
  if (sync_.is_fetching() || download_.active()) ++slow_silences_;
  rejoin(now, "the coordinator is silent");
}

/// An answer that is on its way holds up the heartbeats. Each silence during a download therefore
/// doubles the limit.
Instant AgentSession::silent_at() const {
  constexpr unsigned kDoublingsMax = 4;
  const bool fetches = sync_.is_fetching() || download_.active();
  return last_heard_ + with_wake_up(quiet_) +
         job_->round.silence * (1U << (fetches ? std::min(slow_silences_, kDoublingsMax) : 0));
}

/// Returns to the state before the welcome. Data, replica and downloads are kept.
void AgentSession::leave_phase() {
  joining_.leave();
  begun_ = may_be_quiet_ = false;
  quiet_ = {};
  sync_.interrupt();
  // The next welcome says whether the run still has these constants.
  if (job_ && external_parameters(job_->model) > 0) download_.suspend();
  exchange_.cancel();
}

void AgentSession::hello_again(Instant now) {
  leave_phase();
  send_hello(now);
}

// A new connection: sends a hello immediately instead of waiting for the next interval.
void AgentSession::on(Instant now, const Connected& event) {
  joining_.connect(now, event.is_far);
  pace_.set_far(event.is_far);
  declined_.expire();  // the coordinator closes all connections before each run
  hello_again(now);
}

void AgentSession::on(Instant now, const Disconnected& /*event*/) {
  joining_.lose_connection(now);
  if (joining_.is_idle()) hello_again(now);
}

void AgentSession::rejoin(Instant now, const std::string& why) {
  joining_.reconnect(why);
  hello_again(now);
}

void AgentSession::on_message(Instant now, const Welcome& welcome) {
  if (welcome.protocol < kProtocolOldest || welcome.protocol > kProtocol)
    return end_.exit(Ending::Refused, "the coordinator speaks protocol " +
                                          std::to_string(welcome.protocol) + ", this agent " +
                                          std::to_string(kProtocolOldest) + " to " +
                                          std::to_string(kProtocol) + "; update the older one");
  const std::string* text = joining_.job_of(welcome);
  if (text == nullptr) return hello_again(now);
  serving_ = welcome.serving;
  offered_ = welcome.run;
  offered_digest_ = welcome.digest;
  if (serving_ && declined_.holds(now, welcome.run)) return stay_out(now);
  const bool renamed = !welcome.name.empty() && welcome.name != joining_.name();
  const std::optional<double> holdout =
      welcome.holdout > 0 ? std::optional(welcome.holdout) : std::nullopt;
  const bool anew = renamed || !job_ || *text != job_text_ || job_->evaluate.holdout != holdout ||
                    job_->training.adapt != welcome.adapt;
  if (download_.active() && anew) {
    download_.suspend();
    loading_ = Loading::Nothing;
  }
  if (loading_ == Loading::UnderWay && anew) return;  // repeated after loading
  if (anew) {
    auto job = parse_job(*text, "job");
    if (!job) {
      const std::string why = "the coordinator's job cannot be read: " + job.error().message;
      if (!serving_) return end_.exit(Ending::BadJob, why);
      return decline(now, {Ending::BadJob, why},
                     {Hindrance::Other, "cannot read the job: " + job.error().message});
    }
    if (joining_.needs_privacy() && !job->privacy.enabled())
      return refuse_job(now,
                        "this board refuses jobs without privacy, because privacy.epsilon_max "
                        "is set on the board; set privacy.epsilon in the job");
    if (job->privacy.enabled() && (holdout || has_open_sizes(*job)))
      return refuse_job(now, holdout ? "the job is private, but asks for exact results on held-out "
                                       "samples; remove evaluate.holdout from the job"
                                     : "a private job cannot take its input size, classes or "
                                       "category words from the boards' data; set them in the job");
    if (training_) return;  // the learner still has the old job; another welcome follows
    job->evaluate.holdout = holdout;
    job->training.adapt = welcome.adapt;
    // If only stop conditions or times have changed, data, replica and momentum are kept.
    const bool same_work =
        !renamed && loading_ == Loading::Done && changed_keys(*job_, *job).empty();
    if (renamed) joining_.rename(welcome.name);
    job_text_ = *text;
    job_ = std::move(*job);
    end_.hide_data_errors(job_->privacy.enabled());
    if (!same_work) {
      forget_replica();
      load_data();
    }
    const std::string purpose = has_open_sizes(*job_)
                                    ? "measuring the data for"
                                    : "welcome to run " + to_hex(welcome.run.value) + ",";
    out_.note(NoteLevel::Info, purpose + " job '" + job_->name + "'" +
                                   (renamed ? ", as '" + joining_.name() + "'" : ""));
  }
  // Each run gets the present sizes, classes and statistics of the data, and a new learner. A
  // request for sizes has no number, so each one counts as new.
  if (loading_ == Loading::UnderWay) loaded_for_ = welcome.run;
  if (!training_ && (loaded_for_ != welcome.run || (sizes_ && !joining_.joined()))) {
    forget_replica();
    load_data();
  }
  if (joining_.accept(welcome)) {
    next_heartbeat_ = now + out_.jittered(job_->round.heartbeat);
    download_.ask_again(now);
  }
  // During a gradient of the last run, the data are loaded at a later welcome.
  if (loading_ != Loading::Done || loaded_for_ != welcome.run) return;
  if (!joining_.announced()) return send_hello(now);
  if (welcome.begun && !sizes_) begin(now, welcome);
}

void AgentSession::give_up(Instant now, Ending ending, const Error& error) {
  if (!serving_) return end_.fail(run(), ending, error);
  decline(now, {ending, error.message}, end_.public_reason(error));
}

void AgentSession::refuse_job(Instant now, const std::string& why) {
  if (!serving_) return end_.refuse_job(offered_, why);
  decline(now, {Ending::BadJob, why}, {Hindrance::Other, why});
}

/// Keeps the replica, which a gradient may still be using.
void AgentSession::decline(Instant now, Exit why, Reason public_reason) {
  if (declined_.add(now, offered_, std::move(why), std::move(public_reason)))
    out_.note(NoteLevel::Warning, "this board declines the job: " + declined()->text);
  loaded_for_.reset();
  stay_out(now);
}

void AgentSession::stay_out(Instant now) {
  end_.leave_job(offered_, declined_.public_reason());
  leave_phase();
  joining_.stay_out(now, declined_);
}

void AgentSession::wait_for_run(Instant now, Duration silence_allowed) {
  if (joining_.joined()) return;
  const bool stayed_out = declined() && !joining_.waits_for_run();
  declined_.expire();
  joining_.wait_for_run(now, silence_allowed);
  // The next run waits for this board only if the coordinator has heard of it.
  if (stayed_out) send_hello(now);
}

void AgentSession::forget_replica() {
  trained_until_.reset();
  if (const auto [last, tensors] = model(); last != nullptr)
    last_model_ = {std::make_shared<const Replica>(*last), tensors};
  sync_.forget();
  begun_ = false;
  vote_ = {};
  counted_.reset();
  holdout_.cancel();
  exchange_ = {};
}

void AgentSession::load_data() {
  loading_ = Loading::UnderWay;
  loaded_for_ = offered_;
  sizes_.reset();
  epsilon_.reset();
  private_problem_.clear();
  normalised_ = false;  // for the new learner
  out_.add(LoadData{*job_, joining_.name(), std::exchange(last_model_, {}), offered_digest_});
}

/// Samples of classes that the run does not know are left out. Fails if these are all samples.
Status AgentSession::check_classes(const std::vector<std::string>& of_run) {
  const std::vector<std::uint32_t>& counts = summary_.class_samples;
  std::vector<std::string> unknown;
  bool trains = false;
  const auto places = places_in(of_run, summary_.classes);
  for (std::size_t c = 0; c < places.size(); ++c) {
    if (places[c] < 0)
      unknown.push_back(summary_.classes[c]);
    else if (counts.empty() || (c < counts.size() && counts[c] > 0))
      trains = true;
  }
  if (unknown.empty()) return {};
  const std::string why = "the run's classes (" + names_text(of_run) + ") do not include " +
                          names_text(unknown) + "; correct the labels, or begin a new run";
  if (!trains)
    return Error{ErrorKind::Mismatch, "no sample has a class of the run: " + why,
                 Cause::NoClassOfRun};
  if (!begun_) out_.note(NoteLevel::Warning, "some samples are left out: " + why);
  return {};
}

void AgentSession::begin(Instant now, const Welcome& welcome) {
  const auto fits = check_normalisation(summary_, welcome.normalisation, columns_count(*job_),
                                        summary_.target_mean.size());
  if (!fits) return give_up(now, Ending::BadData, fits.error());
  if (auto known = check_classes(welcome.normalisation.classes); !known)
    return give_up(now, Ending::Refused, known.error());
  sync_.use_run(welcome.run);
  declined_.forget();
  if (auto joined = exchange_.join(welcome, *job_, out_.actions()); !joined)
    return end_.exit(Ending::BadJob, joined.error().message);
  exchange_.fetch_constants(now, download_);
  if (!begun_) {  // a restarted coordinator may continue the run, and will report its end again
    end_.forget_announcement();
  }
  sync_.on_welcome(welcome, begun_);
  if (!begun_ || welcome.round >= sync_.open_round()) terms_ = welcome.terms;
  agent_ = welcome.agent;
  given_start_ = welcome.digest != 0;
  begun_ = true;
  Normalisation normalisation = own_figures_
                                    ? own_normalisation(*own_figures_, welcome.normalisation)
                                    : welcome.normalisation;
  if (normalisation_ != normalisation) {
    normalisation_ = std::move(normalisation);
    normalised_ = false;
  }
  if (!replica()) sync_.start(std::exchange(initial_, {}), frozen_part(job_->model), welcome);
  if (joining_.take_echo()) return;
  vote_.sent = Instant{};  // the coordinator may have lost the vote: send it again
  advance(now);
}

void AgentSession::on_message(Instant now, const Refuse& refuse) {
  const std::string said = std::string(to_string(refuse.reason)) + ": " + refuse.text;
  switch (refuse.reason) {
    case RefusalReason::Protocol:
    case RefusalReason::DataMismatch:
      if (refuse.serving) return decline(now, {Ending::Refused, said}, {});
      return end_.exit(Ending::Refused, said);
    case RefusalReason::NameMismatch: return end_.exit(Ending::Refused, refuse.text);
    case RefusalReason::NameTaken:
      if (joining_.name_taken(now, said)) end_.exit(Ending::Refused, said);
      return;
    case RefusalReason::UnknownPeer:
    case RefusalReason::WrongRun:
      if (joining_.joined() || joining_.is_idle()) {
        // The coordinator came back and does not know this agent; the connection itself is good.
        hello_again(now);
      }
      return;
    case RefusalReason::EarlyVote: return rejoin(now, said);
    case RefusalReason::LateVote: sync_.on_open_round(refuse.round); return advance(now);
    case RefusalReason::WrongDigest: sync_.mark_wrong(said); return advance(now);
    case RefusalReason::Malformed:
      if (!joining_.joined()) return end_.exit(Ending::Refused, said);
      out_.note(NoteLevel::Warning, said);
      return;
    case RefusalReason::RepeatedVote: return pace_.was_hasty();
    case RefusalReason::NotBegun:
      return wait_for_run(now, std::chrono::seconds(refuse.quiet_max_s));
  }
}

void AgentSession::on(Instant now, const DataLoaded& event) {
  loading_ = Loading::Done;
  summary_ = event.summary;
  own_figures_.reset();
  if (job_ && normalises_on_boards(*job_)) own_figures_ = summary_;
  initial_ = event.initial_parameters;
  if (event.constants) exchange_.hold_constants(*event.constants);
  // Only a trainer that is not there yet has no samples.
  const std::string loaded = summary_.samples > 0
                                 ? "data loaded: " + std::to_string(summary_.samples) + " samples, "
                                 : "ready for a trainer: ";
  out_.note(NoteLevel::Info,
            loaded + "model of " + std::to_string(initial_.size()) + " parameters");
  if (joining_.joined()) send_hello(now);
}

void AgentSession::on(Instant now, const SizesMeasured& event) {
  loading_ = Loading::Done;
  sizes_ = event.sizes;
  if (joining_.joined()) send_hello(now);
}

void AgentSession::on(Instant now, const BackboneMissing& /*event*/) {
  out_.note(NoteLevel::Info, "fetching the job's backbone from the coordinator");
  download_.begin(now, job_->data.media.backbone_digest);
}

void AgentSession::on_message(Instant now, const FileChunk& chunk) {
  auto file = download_.add(now, chunk);
  if (!file) return end_.exit(Ending::BadJob, file.error().message);
  if (*file == nullptr) return;
  if (external_parameters(job_->model) > 0) {
    if (auto added = exchange_.add_constants(**file, out_.actions()); !added)
      return end_.exit(Ending::BadJob, added.error().message);
    out_.add(KeepStart{.constants = *std::move(file)});
    return go_on_with_tensors(now);
  }
  job_->data.media.backbone_file = *std::move(file);
  load_data();
  job_->data.media.backbone_file.reset();  // the board has stored it
}

void AgentSession::on(Instant now, const DataChanged& event) {
  summary_ = event.summary;
  if (!joining_.joined() || loading_ != Loading::Done || job_->privacy.enabled()) return;
  send_hello(now);
  if (begun_) joining_.expect_echo();
}

void AgentSession::on(Instant now, const DataFailed& event) {
  loading_ = Loading::Nothing;
  loaded_for_.reset();
  // The coordinator may have another job by now.
  if (serving_ && !joining_.joined()) return hello_again(now);
  give_up(now, Ending::BadData, event.error);
}

void AgentSession::on(Instant /*now*/, const TrainerFailed& event) {
  end_.fail(run(), event.problem);
}

std::optional<Exit> AgentSession::denial() const {
  if (!joining_.is_denied()) return std::nullopt;
  return Exit{Ending::Refused,
              "the coordinator rejects this board's key: it was revoked, or belongs to another "
              "fleet; join with a new token"};
}

void AgentSession::on(Instant now, const KeyDenied& /*event*/) {
  if (joining_.joined()) {
    leave_phase();
    joining_.postpone_hello(now);
  }
  const bool gives_up = joining_.key_denied(now);
  const Exit why = denial().value_or(Exit());
  // The agent may stay for months, so only powers of two are logged.
  if (std::has_single_bit(joining_.denials())) out_.note(NoteLevel::Warning, why.text);
  if (gives_up) end_.exit(why.ending, why.text);
}

void AgentSession::on(Instant /*now*/, const StrangerListens& /*event*/) {
  end_.exit(
      Ending::Refused,
      "without keys, the agent trains only for a coordinator of its own user, but this one is "
      "another user's, or the system does not tell whose it is; set encryption = \"on\" in the "
      "coordinator's configuration, and let the agent join with a token from `signet token`");
}

}  // namespace signet
