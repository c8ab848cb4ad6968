#include "coordinator/deployment/history.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/deployment/withholding.hpp"

namespace signet {
namespace history_detail {

bool is_only_of(const ClassRecall& known, const auto& is_among) {
  return known.lists_all_boards() && std::ranges::all_of(known.boards, is_among);
}

/// Stops guarding the classes that only the boards which are gone have had.
void give_up_classes(const auto& is_gone, KnownClasses& classes) {
  std::erase_if(classes.recalls, [&](const ClassRecall& one) { return is_only_of(one, is_gone); });
  for (ClassRecall& one : classes.recalls)
    if (one.lists_all_boards()) std::erase_if(one.boards, is_gone);
}

/// Most of the comparing boards must decline a run, or half of them and at least two.
Standing result_of_review(const JudgedRun& run) {
  const std::uint64_t declines = run.declined_by.size();
  const bool is_declined = declines > run.taken_by || (declines == run.taken_by && declines >= 2);
  return is_declined ? Standing::Declined : Standing::Good;
}

/// Carries out the events.
class Writer {
 public:
  explicit Writer(JobHistory& history) : job_(history) {}

  void operator()(const RunEnded& event) {
    const auto& [name, run, boards, joined, odd_boards] = event.attendance;
    JudgedRun judged{run.number, run.time, event.own};
    if (event.own == Standing::Good) (*this)(ReviewClosed{});
    if (event.own == Standing::Good || !joined.empty() || job_.has_trained()) {
      note_last(event.attendance);
      judged.withheld = withholding_of(job_, event.ahead);
      judged.lacking = job_.lacking_boards();
    }
    if (event.own == Standing::Good && judged.withheld.holds())
      judged.standing = Standing::Withheld;
    (*this)(RunDeleted{run.number});
    job_.runs.push_back(std::move(judged));
    if (job_.runs.back().standing != Standing::Good) return;
    add_boards(event.attendance, [](const std::string& /*board*/) { return true; });
    offer(reference_of(event.attendance), event.has_review);
  }

  void operator()(const RunNoted& event) {
    JudgedRun run = event.run;
    if (run.number == job_.last.number && run.standing == Standing::Withheld) {
      run.withheld = withholding_of(job_, {});
      run.withheld.recorded = event.run.withheld.recorded;
      run.lacking = job_.lacking_boards();
    }
    (*this)(RunDeleted{run.number});
    const auto is_later = [&run](const JudgedRun& one) {
      return std::pair(one.time, one.number) > std::pair(run.time, run.number);
    };
    job_.runs.insert(std::ranges::find_if(job_.runs, is_later), std::move(run));
  }

  /// A trial on some boards accepts no loss for the others.
  void operator()(const RunDeployed& event) {
    if (!event.order.boards.empty()) return;
    const RunAttendance& deployed = event.attendance;
    const std::uint64_t number = deployed.run.number;
    (*this)(ReviewClosed{});
    const bool is_new = !was_offered(job_.standing_of(number)) && number > job_.good_run().number;
    if (job_.find(number) == nullptr) {
      (*this)(RunNoted{deployed.job, {number, deployed.run.time}});
      if (number > job_.last.number) note_last(deployed);
    }
    // Going back to an earlier model does not bring back boards that the job has let go.
    if (is_new)
      add_boards(deployed, [this](const auto& one) { return !job_.former.contains(one); });
    Reference reference = reference_of(deployed);
    accept_shrunken_logs(deployed, reference);
    offer(std::move(reference), event.has_review && is_new && !event.order.is_forced());
  }

  void operator()(const RunRead& event) {
    const RunAttendance& read = event.attendance;
    if (event.is_first_reference) {
      add_boards(read, [](const std::string& /*board*/) { return true; });
      job_.reference = {.run = job_.deployed = read.run.number, .is_unread = true};
    }
    for_references([&](Reference& reference) {
      if (!reference.is_unread || reference.run != read.run.number) return;
      Reference made = reference_of(read);
      made.withheld_since = reference.withheld_since;
      if (!reference.classes.recalls.empty()) made.classes = reference.classes;
      reference = std::move(made);
    });
    if (read.run.number > job_.last.number) note_last(read);
  }

  void operator()(const SettingsRead& event) {
    for_references([&event](Reference& reference) {
      if (reference.run == event.number) reference.settings = event.settings;
    });
  }

  void operator()(const BoardDecided& event) {
    JudgedRun* run = entry(event.number);
    if (run == nullptr || !was_offered(run->standing) ||
        std::ranges::binary_search(run->declined_by, event.board))
      return;
    if (event.has_taken)
      ++run->taken_by;
    else
      run->declined_by.insert(std::ranges::upper_bound(run->declined_by, event.board), event.board);
    // Once another run is offered, a review is final.
    if (run->standing != Standing::InReview && job_.spare_reference && run->number == job_.deployed)
      judge(*run);
  }

  void operator()(const ReviewClosed& /*event*/) {
    JudgedRun* run = entry(job_.deployed);
    if (run != nullptr && run->standing == Standing::InReview) judge(*run);
  }

  void operator()(const OfferMade& event) { job_.last_offer = event.id; }

  void operator()(const RunDeleted& event) {
    if (event.number == job_.deployed) job_.spare_reference.reset();
    std::erase_if(job_.runs, [&event](const JudgedRun& one) { return one.number == event.number; });
  }

  void operator()(const NameChanged& event) {
    const auto in_keys = [&event](auto& boards) {
      boards.erase(event.to);
      if (auto node = boards.extract(event.from)) boards[event.to] = std::move(node.mapped());
    };
    const auto in_list = [&event](std::vector<std::string>& names) {
      std::ranges::replace(names, event.from, event.to);
    };
    const auto in_classes = [&in_list](KnownClasses& classes) {
      in_list(classes.unmeasured);
      for (ClassRecall& one : classes.recalls) in_list(one.boards);
    };
    in_keys(job_.boards);
    for (auto* names : {&job_.former, &job_.odd_boards})
      if (names->erase(event.from) > 0) names->insert(event.to);
    in_classes(job_.last.classes);
    for_references([&](Reference& reference) {
      in_keys(reference.boards);
      in_classes(reference.classes);
    });
    for (JudgedRun& run : job_.runs) {
      Withholding& why = run.withheld;
      for (auto* names : {&run.lacking, &run.declined_by, &why.absent, &why.ahead, &why.worse}) {
        in_list(*names);
        std::ranges::sort(*names);
      }
      for (LostClass& one : why.lost) in_list(one.earlier.boards);
    }
  }

  /// A board that leaves one job has other work. One that leaves all may return with a new card.
  void operator()(const ForgetBoard& order) {
    if (job_.boards.erase(order.name) > 0) job_.former.insert(order.name);
    if (!order.job.empty()) job_.former.erase(order.name);
    for_references([&order](Reference& reference) {
      reference.boards.erase(order.name);
      give_up_classes([&order](const auto& one) { return one == order.name; }, reference.classes);
    });
  }

 private:
  JudgedRun* entry(std::uint64_t number) {
    const auto found = std::ranges::find(job_.runs, number, &JudgedRun::number);
    return found == job_.runs.end() ? nullptr : &*found;
  }

  void for_references(const auto& change) {
    change(job_.reference);
    if (job_.spare_reference) change(*job_.spare_reference);
  }

  /// A board that was lost during a run joins the job only before its first good run, when there
  /// is no other record of it.
  void add_boards(const RunAttendance& run, const auto& is_wanted) {
    for (const std::string& name : run.joined) {
      const BoardFindings& found = run.boards.at(name);
      const bool is_lost = found.attendance.absence == Absence::Off && job_.reference.run != 0;
      if (is_lost || !is_wanted(name)) continue;
      job_.boards.try_emplace(name, found, found.attendance.took_part() ? 0 : run.run.time);
      job_.former.erase(name);
    }
  }

  void note_last(const RunAttendance& ended) {
    add_boards(ended, [this](const std::string& board) {
      return job_.reference.run == 0 || job_.former.contains(board);
    });
    job_.last = ended.run;
    for (auto& [name, board] : job_.boards) {
      const auto found = ended.boards.find(name);
      board.last = found != ended.boards.end() ? found->second : BoardFindings{{Absence::Off}};
      if (board.last.attendance.took_part())
        board.absent_since = 0;
      else if (board.absent_since == 0)
        board.absent_since = ended.run.time;
    }
    for (const std::string& name : ended.joined) job_.odd_boards.erase(name);
    job_.odd_boards.insert(ended.odd_boards.begin(), ended.odd_boards.end());
    // The clock may have been set back since.
    std::int64_t& since = job_.reference.withheld_since;
    if (ended.run.is_useful && !job_.lacking_boards().empty() &&
        (since == 0 || since > ended.run.time))
      since = ended.run.time;
  }

  /// A run's own files do not follow a later rename, but the history does.
  BoardFindings findings_in(const RunAttendance& run, const std::string& board) const {
    if (const auto found = run.boards.find(board); found != run.boards.end()) return found->second;
    if (run.run.number == job_.last.number) return job_.boards.at(board).last;
    const bool has_helped = job_.reference.part_of(board).helped == run.run.number;
    return {{has_helped ? Absence::None : Absence::Off}};
  }

  /// Without the classes of boards that were given up since. Those of a renamed board stay, because
  /// the reference still has them.
  KnownClasses classes_in(const FinishedRun& run) const {
    KnownClasses classes = (run.number == job_.last.number ? job_.last : run).classes;
    const auto is_gone = [this](const std::string& board) { return !job_.boards.contains(board); };
    const std::vector<ClassRecall>& guarded = job_.reference.classes.recalls;
    for (ClassRecall& one : classes.recalls)
      if (const auto same = std::ranges::find(guarded, one.name, &ClassRecall::name);
          same != guarded.end() && is_only_of(one, is_gone))
        one.boards = same->boards;
    give_up_classes(is_gone, classes);
    return classes;
  }

  /// A board that has missed the run keeps its usual size, unless the job's [data] has changed.
  Reference reference_of(const RunAttendance& good) const {
    const FinishedRun& run = good.run;
    Reference made{run.number, run.time, run.settings, classes_in(run), run.losses};
    for (const auto& [name, board] : job_.boards) {
      const BoardFindings found = findings_in(good, name);
      BoardPart part = job_.reference.part_of(name);
      part.in_model = found.attendance.took_part();
      part.loses_to_trivial = found.loses_to_trivial;
      part.train_loss = found.train_loss;
      if (part.in_model) part.helped = std::max(part.helped, run.number);
      if ((part.in_model && found.samples > 0) || job_.reference.settings != run.settings)
        part.usual_samples = found.samples;
      made.boards[name] = part;
    }
    return made;
  }

  void accept_shrunken_logs(const RunAttendance& deployed, Reference& reference) {
    for (auto& [name, board] : job_.boards) {
      const BoardFindings then = findings_in(deployed, name);
      if (then.attendance.absence != Absence::ShrunkenLog) continue;
      reference.boards[name].usual_samples = then.samples;
      if (board.last.attendance.absence != Absence::ShrunkenLog) continue;
      board.last.attendance = {};
      board.absent_since = 0;
    }
  }

  /// The run of this reference is offered to all boards.
  void offer(Reference reference, bool has_review) {
    JudgedRun& run = *entry(reference.run);
    run = {run.number, run.time, has_review ? Standing::InReview : Standing::Good};
    job_.deployed = run.number;
    job_.spare_reference.reset();
    (has_review ? job_.spare_reference.emplace() : job_.reference) = std::move(reference);
  }

  void judge(JudgedRun& run) {
    const bool was_reference = run.standing == Standing::Good;
    run.standing = result_of_review(run);
    if (job_.spare_reference && was_reference != (run.standing == Standing::Good))
      std::swap(job_.reference, *job_.spare_reference);
  }

  JobHistory& job_;
};

}  // namespace history_detail

Status check_order(const JobHistory& history, const DeployRun& order) {
  const JudgedRun* run = history.find(order.number);
  if (run == nullptr || order.is_forced()) return {};
  // An order to all boards closes an open review.
  const bool closes = run->standing == Standing::InReview && order.boards.empty();
  if ((closes ? history_detail::result_of_review(*run) : run->standing) != Standing::Declined)
    return {};
  return Error{ErrorKind::Denied, "the boards have declined the model of run " +
                                      std::to_string(order.number) +
                                      "; to use it anyway, add --force"};
}

Status apply(JobHistory& history, const HistoryEvent& event) {
  if (const auto* deployed = std::get_if<RunDeployed>(&event))
    if (auto allowed = check_order(history, deployed->order); !allowed) return allowed;
  std::visit(history_detail::Writer(history), event);
  return {};
}

BoardPart Reference::part_of(const std::string& board) const {
  const auto found = boards.find(board);
  return found == boards.end() ? BoardPart() : found->second;
}

const JudgedRun* JobHistory::find(std::uint64_t number) const {
  const auto found = std::ranges::find(runs.rbegin(), runs.rend(), number, &JudgedRun::number);
  return found == runs.rend() ? nullptr : &*found;
}

Standing JobHistory::standing_of(std::uint64_t number) const {
  const JudgedRun* run = find(number);
  return run == nullptr ? Standing::None : run->standing;
}

const Reference& JobHistory::expected_reference() const {
  return spare_reference && standing_of(deployed) == Standing::InReview ? *spare_reference
                                                                        : reference;
}

JudgedRun JobHistory::good_run() const {
  const auto good = std::ranges::find_if(runs.rbegin(), runs.rend(), is_good, &JudgedRun::standing);
  if (good != runs.rend() && (is_good(standing_of(reference.run)) || good->time >= reference.time))
    return {good->number, good->time, good->standing};
  return {reference.run, reference.time, reference.run == 0 ? Standing::None : Standing::Good};
}

const JudgedRun* JobHistory::bad_run() const {
  if (runs.empty()) return nullptr;
  const JudgedRun& run = runs.back();
  if (run.standing != Standing::NothingToLearn && !was_offered(run.standing)) return &run;
  return standing_of(deployed) == Standing::Declined ? find(deployed) : nullptr;
}

std::vector<std::string> JobHistory::lacking_boards() const {
  std::vector<std::string> names;
  for (const auto& [name, board] : boards)
    if (reference.part_of(name).in_model && !board.last.attendance.took_part())
      names.push_back(name);
  return names;
}

std::vector<std::string> JobHistory::own_classes(const std::vector<std::string>& names) const {
  const auto is_named = [&names](const auto& one) { return std::ranges::count(names, one) > 0; };
  std::vector<std::string> classes;
  for (const ClassRecall& one : reference.classes.recalls)
    if (history_detail::is_only_of(one, is_named)) classes.push_back(one.name);
  return classes;
}

}  // namespace signet
