# Deliberate errors, each a change of one source. ./dev sim --mutants builds the simulation or some tests with each of
# them, and fails unless these find every one. Nothing of them is in the programs.

# signet_mutant(NAME "what it breaks" SOURCE OLD NEW [TAG]): OLD stands once in SOURCE. With a TAG, the tests of
# tests/core/rules, tests/agent/session or weeks_test.cpp with this tag must find it, not the simulation of one run.
# With the TAG "beside", it breaks no invariant, and the comparison with the sound build must find it.
function(signet_mutant name what source old new)
  set(tag "${ARGN}")
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/mutants/${name})
  file(GENERATE OUTPUT ${folder}/old CONTENT "${old}")
  file(GENERATE OUTPUT ${folder}/new CONTENT "${new}")
  file(APPEND ${CMAKE_CURRENT_BINARY_DIR}/mutants.list "${name}\t${what}\t${tag}\n")
  file(APPEND ${CMAKE_CURRENT_BINARY_DIR}/mutate_all.cmake "set(NAME ${name})
set(SOURCE [[${PROJECT_SOURCE_DIR}/${source}]])
set(FOLDER [[${folder}]])
include([[${CMAKE_CURRENT_SOURCE_DIR}/mutate.cmake]])
")
  add_custom_command(OUTPUT ${folder}/mutant.cpp
    COMMAND ${CMAKE_COMMAND} -DNAME=${name} -DSOURCE=${PROJECT_SOURCE_DIR}/${source} -DFOLDER=${folder}
            -P ${CMAKE_CURRENT_SOURCE_DIR}/mutate.cmake
    DEPENDS ${PROJECT_SOURCE_DIR}/${source} ${folder}/old ${folder}/new ${CMAKE_CURRENT_SOURCE_DIR}/mutate.cmake)
  # Its object stands before the library that has the sound one.
  add_executable(sim_mutant_${name} EXCLUDE_FROM_ALL ${folder}/mutant.cpp)
  if(tag AND NOT tag STREQUAL "beside")
    set(tests test_rules)
    if(tag STREQUAL "weeks")
      set(tests test_weeks)
    elseif(tag STREQUAL "session")
      set(tests test_agent_session)
    endif()
    target_link_libraries(sim_mutant_${name} PRIVATE
      $<TARGET_OBJECTS:${tests}> $<TARGET_PROPERTY:${tests},LINK_LIBRARIES>)
    add_dependencies(sim_mutant_${name} ${tests})
  else()
    target_link_libraries(sim_mutant_${name} PRIVATE
      signet_sim_main signet_faulty_fleet signet_crash_disk signet::simulation)
  endif()
  # An error often leaves a name unused.
  target_compile_options(sim_mutant_${name} PRIVATE -w)
  target_link_options(sim_mutant_${name} PRIVATE -s LINKER:--allow-multiple-definition)
endfunction()

file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/mutants.list "")
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/mutate_all.cmake "")
# The mutants are seldom built, so the quick suite notices when a change of the code outdates one.
add_test(NAME "sim: each deliberate error still fits its source" COMMAND ${CMAKE_COMMAND} -P mutate_all.cmake)
set_tests_properties("sim: each deliberate error still fits its source" PROPERTIES LABELS "tests/sim;quick")

# --- invariant 1: saved before told, and never missing ---------------------------------------

signet_mutant(publish-before-save "an update is told before it is saved"
  coordinator/round/round_machine_rounds.cpp
[[
  out_.add(std::move(save));
  adapt_deadline_length();
  publish(message_of(*update, run_, deadline_ms()));
]]
[[
  adapt_deadline_length();
  publish(message_of(*update, run_, deadline_ms()));
  out_.add(std::move(save));
]])
signet_mutant(no-replay "a restart begins at the snapshot and forgets the rounds after it"
  coordinator/store/persistence.cpp
[[if (auto replayed = replay(store, plan.job, state); !replayed) return replayed.error();]]
[[if (state.next_round == RoundId{0})
    if (auto replayed = replay(store, plan.job, state); !replayed) return replayed.error();]])
signet_mutant(round-not-synchronised "durability 'round' does not synchronise the round"
  coordinator/store/sqlite_store.cpp
[[return each_round_ ? journal_.synchronise_newest() : Status();]] [[return {};]])
signet_mutant(snapshot-not-synchronised "a snapshot is not on the disk when its rounds are written over"
  coordinator/store/sqlite_store.cpp
[[
  if (auto done = synchronise(); !done) return done;
  journal_.turn(*oldest);
]]
[[
  journal_.turn(*oldest);
]])
signet_mutant(journal-not-cut "what is torn at the end of the journal is kept"
  coordinator/store/round_journal.cpp
[[head.body_checksum != round_checksum(round, names)]] [[head.body_checksum == 0]])
signet_mutant(journal-gap "the journal's rounds need not follow each other"
  coordinator/store/round_journal.cpp
[[if (!*next || (!segment.empty() && round.round != segment.next)) break;]] [[if (!*next) break;]])
signet_mutant(journal-comes-back "a journal that was closed and is back after a power cut is gone on with"
  coordinator/store/sqlite_store.cpp
[[  if (journal_.last() && *last && *journal_.last() <= **last) return drop_journal();
]] "")
signet_mutant(written-over-is-corrupt "what a power cut leaves of a journal that was written over ends the run"
  coordinator/store/round_journal.cpp
[[  if (in_file && current.first <= in_file->next()) return empty_out(earlier);
]] "")
signet_mutant(rate-forgotten "a restart forgets what the rate depends on"
  coordinator/store/persistence.cpp
[[state.controller = stored.controller.joined();]] [[state.controller.clear();]])

signet_mutant(reliabilities-forgotten "a restart forgets what voters have shown to be worth"
  core/rules/learned_weights.cpp
[[trust_.restore(parts->second)]] [[Status()]])

# --- invariant 2: equal replicas -------------------------------------------------------------

signet_mutant(ties-forgotten-on-replay "a restart replays rounds without their ties"
  coordinator/store/persistence.cpp
[[if (!stored.ties.empty()) {]] [[if (stored.ties.size() > 1000000) {]])
signet_mutant(ties-not-told "an update leaves its ties out"
  coordinator/round/catch_up_server.cpp
[[update.ties.empty() ? ByteView{} : update.ties.bytes()]] [[ByteView{}]])
signet_mutant(applied-twice "an agent takes a step twice"
  agent/session/replica_sync.cpp
[[replica_->apply(update->rate, update->signs, update->ties);]]
[[replica_->apply(update->rate, update->signs, update->ties);
  if (update->rate > 0) replica_->apply(update->rate, update->signs, update->ties);]])
signet_mutant(update-unchecked "an agent applies an update to other parameters than it was made at"
  agent/session/replica_sync.cpp
[[if (update->digest != replica_->digest()) {]]
[[if (update->digest != replica_->digest() && update->rate <= 0) {]])

# --- invariant 3: one vote per agent and round, at x_k -----------------------------------------

signet_mutant(late-vote "a vote for the round before counts"
  coordinator/round/round_machine_votes.cpp
[[if (vote.round < open || phase_]] [[if (vote.round.next() < open || phase_]])
signet_mutant(early-vote "a vote for the next round counts"
  coordinator/round/round_machine_votes.cpp
[[if (vote.round > open)]] [[if (vote.round > open.next())]])
signet_mutant(second-vote "a second vote of one agent counts"
  coordinator/round/round_machine_votes.cpp
[[if (member.answered_finally())]] [[if (member.answered_finally() && !member.voted())]])
signet_mutant(vote-unchecked "a vote at other parameters counts"
  coordinator/round/round_machine_votes.cpp
[[if (vote.digest != replica_.digest())]] [[if (vote.digest != replica_.digest() && vote.digest == 0)]])
signet_mutant(vote-of-another-run "a vote of another run counts"
  coordinator/round/round_machine_votes.cpp
[[if (vote.run != run_)]] [[if (vote.run != run_ && vote.digest != replica_.digest())]])
signet_mutant(round-not-opened "who voted in the last round may not vote in this one"
  coordinator/round/round_machine_rounds.cpp
[[  roster_.open_round();
]] [[  if (replica_.next_round().value < 3) roster_.open_round();
]])
signet_mutant(left-voter-forgotten "who votes and leaves has no part in the rate of its round"
  coordinator/roster/roster.cpp
[[member.live_ = member.ready_ = member.awaited_ = false; });]]
[[member.live_ = member.ready_ = member.awaited_ = false; });
  participants_.erase(&member);]])

signet_mutant(unknown-voters-ignored "votes of voters that are not known yet count for nothing, even alone"
  core/rules/counting_rule.cpp
[[if (equally) tally_.add(voter->signs, voter->abstained);]] "")
signet_mutant(not-reversed "a vote of a voter that is mostly wrong counts as it is"
  core/rules/counting_rule.cpp
[[word = ~word;]] [[word = word;]])
signet_mutant(weighs-one "every vote that counts weighs one"
  core/rules/counting_rule.cpp
[[std::abs(weight)]] [[weight > 0 ? 1 : -weight]])
signet_mutant(counters-do-not-grow "votes that come to more than a usual round overflow their counters"
  core/vote/majority_tally.cpp
[[if (counting_ && planes_for(most()) > planes_) return recount();]] "")

# --- invariants 4 to 6: nothing waits for ever -------------------------------------------------

signet_mutant(no-deadline "a round waits for everybody"
  coordinator/round/round_closing.cpp
[[!round.all_have_answered && !round.deadline_has_passed]] [[!round.all_have_answered]])
signet_mutant(deadline-not-renewed "a round without a quorum does not look again later"
  coordinator/round/round_machine_rounds.cpp
[[  note_wait();
  adapt_deadline_length();
  round_.deadline = now + deadline_length_;]]
[[  note_wait();]])
signet_mutant(pause-is-an-answer-for-good "an agent that paused may not vote in the round any more"
  coordinator/round/round_machine_votes.cpp
[[if (member.answered_finally())]] [[if (member.answered())]])
signet_mutant(vote-not-repeated "an agent does not repeat a vote that was lost"
  agent/session/agent_session.cpp
[[now - vote_.sent > std::max(job_->round.heartbeat / 2]] [[vote_.sent - now > std::max(job_->round.heartbeat / 2]])
signet_mutant(stranger-stays "an agent does not join again when the coordinator does not know it"
  agent/session/agent_session_joining.cpp
[[      if (joining_.joined() || joining_.is_idle()) {
        // The coordinator came back]]
[[      if (joining_.joined() && begun_ && sync_.is_wrong()) {
        // The coordinator came back]])
signet_mutant(catch-up-skips "catching up leaves out the first round that is missing"
  coordinator/round/catch_up_server.cpp
[[if (update->round >= request.next_round &&]] [[if (update->round > request.next_round &&]])
signet_mutant(silence-unseen "agents that fall silent stay"
  coordinator/roster/roster.cpp
[[now - by_silence_.begin()->first >= silence_) {]] [[now - by_silence_.begin()->first >= 20 * silence_) {]])
signet_mutant(leaves-early "an agent leaves before it has the last round"
  agent/session/agent_session.cpp
[[if (training_ && sync_.is_in_step())]] [[if (training_)]])
signet_mutant(leaves-at-old-snapshot "an agent leaves at a snapshot that comes again"
  agent/session/replica_sync.cpp
[[final_round.value_or(next)]] [[next]]
  session)  # too few simulated fleets meet this order of events

signet_mutant(catch-up-repeats-later "an agent waits a millisecond longer before it repeats a request"
  agent/session/replica_sync.cpp
[[kAskFirst = std::chrono::milliseconds(500);]] [[kAskFirst = std::chrono::milliseconds(501);]] beside)

# --- votes with a carry: counting and restarts -------------------------------------------------

signet_mutant(carry-scales-forgotten "a restart forgets the scales of the means of votes with a carry"
  core/vote/vote_means.cpp
[[  scales_ = std::move(scales);
]] "")
signet_mutant(carry-means-forgotten "a restart forgets the means of the votes and their remainders"
  core/vote/vote_means.cpp
[[if (!probing()) std::memcpy(means_->data(), &state[first], words * sizeof(Word));]] "")
signet_mutant(carry-units-forgotten "a restart forgets the units"
  core/vote/vote_means.cpp
[[std::memcpy(units_.data(), &state[1], groups);]] "")
signet_mutant(carry-state-forgotten "a restart begins with a new state of the rule"
  core/rules/carry.cpp
[[return state_.restore(state);]] [[return CarryState(state_).restore(state);]])
signet_mutant(carry-overflows-of-one "only the last voter's overflows change the units"
  core/rules/carry.cpp
[[any[i] |= own[i];]] [[any[i] = own[i];]])
signet_mutant(carry-not-dithered "the means are rounded in the same way in every round"
  core/rules/carry.cpp
[[votes, state_.dither(round)]] [[votes, 0]])
signet_mutant(carry-step-without-quorum "a round without a step changes the means"
  core/rules/carry.cpp
[[state_.carries() && step ?]] [[state_.carries() ?]])
signet_mutant(carry-figures-forgotten "a restart forgets the boards' shares and the weight decay"
  core/rules/carry_state.cpp
[[figures = saved;]] "" rules)
signet_mutant(carry-bias-forgotten "a restart forgets which agents are biased"
  core/rules/carry_state.cpp
[[pulls.restore(inner->first)]] [[Status()]] rules)
signet_mutant(carry-damage-unseen "damaged votes count"
  core/signs/pattern.cpp
[[group)) <= kOffPatternMax;]] [[group)) <= 64;]] rules)

# --- votes with a carry: formulas, which the referee shares with the coordinator ---------------

signet_mutant(carry-not-carried "a board forgets what its signs left out"
  core/signs/carry.cpp
[[carry[i] += share * values[i];]] [[carry[i] = share * values[i];]] formulas)
signet_mutant(carry-limit "a board carries 15 units at most"
  core/signs/carry.cpp
[[kCarryMax = 16;]] [[kCarryMax = 15;]] formulas)
signet_mutant(carry-overflow-late "a board reports an overflow only above two units"
  core/signs/carry.cpp
[[std::abs(left) > unit]] [[std::abs(left) > 2 * unit]] formulas)
signet_mutant(carry-probe-unshared "the search for the units ignores the board's share"
  core/signs/carry.cpp
[[std::abs(share * value)]] [[std::abs(value)]] formulas)
signet_mutant(carry-share-ignored "small boards count as much as large ones"
  core/rules/carry.cpp
[[carry_.vote(vector, share,]] [[carry_.vote(vector, 1,]] formulas)
signet_mutant(carry-share-uncapped "a board counts as more than 32 median boards"
  core/rules/sample_shares.cpp
[[kTimesMedianMost = 32;]] [[kTimesMedianMost = 33;]] formulas)
signet_mutant(carry-momentum-unlimited "the means follow any momentum of the job"
  core/rules/carry_state.cpp
[[std::clamp(job.training.momentum, 0.8, 0.95)]] [[job.training.momentum]] formulas)
signet_mutant(carry-gain "votes add a tenth too much to the means"
  core/vote/vote_means.cpp
[[renewed * kMeanRms *]] [[1.1F * renewed * kMeanRms *]] formulas)
signet_mutant(carry-scale-speed "the scales follow the means too fast"
  core/vote/vote_means.cpp
[[kScaleWeight = 0.05F;]] [[kScaleWeight = 0.06F;]] formulas)
signet_mutant(carry-scale-unlimited "a scale grows beyond a unanimous vote"
  core/vote/vote_means.cpp
[[unit * static_cast<float>(voters));]] [[1e30F);]] formulas)
signet_mutant(carry-unit-shrinks-early "a unit shrinks in every third round"
  core/vote/vote_means.cpp
[[(round + group) % 4]] [[(round + group) % 3]] formulas)
signet_mutant(carry-rate-not-doubled "the rate is that of the plain majority"
  core/optim/controllers/guarded_rate.cpp
[[carry_factor(s);]] [[1;]] formulas)
signet_mutant(rate-not-corrected "steps that are too long for the model are taken in full"
  core/optim/controllers/guarded_rate.cpp
[[correction_.value * carry]] [[carry]] formulas)
signet_mutant(carry-rate-signed "negative estimates lower the rate"
  core/rules/round_statistics.cpp
[[std::abs(double{voter->vote.local})]] [[double{voter->vote.local}]] formulas)

# --- results: a model is written before it is reported ---------------------------------------

signet_mutant(evaluation-before-model "the best evaluation is saved before its model is written"
  coordinator/results/run_results.cpp
[[  test_start();
]] [[  test_start();
  save_evaluations(unsaved_.size());
]])
signet_mutant(done-without-model "a run is done although its model was not written"
  coordinator/results/run_results.cpp
[[} else if (write_error_) {]] [[} else if (write_error_ && summary.stopped) {]])

# --- rotated votes ---------------------------------------------------------------------------

signet_mutant(rotated-no-reset "a lost carry causes no reset"
  core/rules/rotated.cpp
[[if (is_reset_due(round.next())) reset(round.next());]] [[if (is_reset_due(round.next())) state_.figures.wants_reset = 0;]] rules)
signet_mutant(rotated-absence-unseen "a board that stays away remains in the remainder"
  core/rules/rotated.cpp
[[kMissedUntilReset = 5;]] [[kMissedUntilReset = 5000;]] rules)
signet_mutant(rotated-carry-outlives-reset "a board keeps its carry through a reset"
  core/rules/rotated_encoder.cpp
[[std::ranges::fill(carry_, 0.0F);]] [[;]] rules)

# --- the life between runs -------------------------------------------------------------------

signet_mutant(life-sleep-counts "the laptop's sleep counts as waiting"
  coordinator/lifecycle/lifecycle_waiting.cpp
[[time > kTickMax]] [[false]] weeks)
signet_mutant(life-endless-wait "a retraining waits for ever"
  coordinator/lifecycle/lifecycle_waiting.cpp
[[too_few && is_limited()]] [[false]] weeks)
signet_mutant(life-no-turns "a first run blocks the runs that gave way to it"
  coordinator/lifecycle/lifecycle_waiting.cpp
[[too_few && !unfinished_.empty()]] [[false]] weeks)
signet_mutant(life-only-connected "a run does not wait for the job's absent boards"
  coordinator/lifecycle/lifecycle.cpp
[[invited_ = board_wait().own;]] [[invited_.clear();]] weeks)
signet_mutant(life-never-reopened "a run that gave way is lost"
  coordinator/lifecycle/lifecycle.cpp
[[unfinished_.push_back(*task_);]] [[;]] weeks)
signet_mutant(life-late-offer "a run counts as finished before its model is offered"
  coordinator/lifecycle/lifecycle.cpp
[[if (over) return add(OfferModel]] [[if (over) add(SaveUnfinished{postponed()});
  if (over) return add(OfferModel]] weeks)
signet_mutant(life-fleet-shrinks "a job forgets the boards that missed a run"
  coordinator/deployment/history.cpp
[[void note_last(const RunAttendance& ended) {]] [[void note_last(const RunAttendance& ended) { job_.boards.clear();]] weeks)
signet_mutant(life-roll-back "a board gets an offer that is older than its model"
  coordinator/deployment/deployments.cpp
[[model->offer > offer.offer.id]] [[false]] weeks)
signet_mutant(life-all-attend "a board takes part however rarely it votes"
  coordinator/round/attendance.cpp
[[if (lacked == 0) return {};]] [[if (member.statistics.voted_rounds() > 0) return {};]] weeks)
signet_mutant(life-votes-forgotten "a restart erases a run's absences"
  coordinator/round/vote_counts.cpp
[[if (saved.empty()) return next;]] [[return next;]] weeks)
signet_mutant(life-week-from-offer "the limit of withholding counts from the last offer"
  coordinator/deployment/withholding.cpp
[[job.last.time - since]] [[job.last.time - job.reference.time]] weeks)
signet_mutant(life-withheld-in-vain "a run is withheld for a board that the model lacks already"
  coordinator/deployment/history.cpp
[[reference.part_of(name).in_model && !board.last]] [[!board.last]] weeks)
