#include "coordinator/control/notices.hpp"

#include <algorithm>

#include "coordinator/control/json_fields.hpp"
#include "core/base/json.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {
namespace {

constexpr std::uint64_t kNoticesVersion = 1;

/// No line begins with a user's text, which a mail program could take for a header or a command.
std::string line_of_alarm(const NewAlarm& news) {
  const BoardAlarm& alarm = news.alarm;
  std::string what = alarm.fault.empty() ? "an anomaly" : quoted_text(alarm.fault);
  if (alarm.is_summary) what = "many alarms" + (alarm.fault.empty() ? "" : " of " + what);
  return "Alarm on " + quoted_text(news.board) + ": " + what +
         (alarm.group.empty() ? "" : " in the group " + quoted_text(alarm.group)) +
         (news.from == alarm.from ? "" : " goes on after its mark,") +
         (alarm.is_open ? " since " : " from ") + log_time_text(news.from) +
         (alarm.is_open ? "" : " to " + log_time_text(alarm.to)) + " (job " +
         quoted_text(news.job) + ")." +
         (alarm.causes.empty() ? "" : " Causes: " + causes_text(alarm.causes) + ".");
}

std::string line_of_problem(const JobHealth& job, const JobProblem& problem) {
  constexpr std::size_t kLineBytesMax = 700;
  return printable("The job " + quoted_text(job.name) + " needs attention: " + problem.text + "." +
                       (problem.remedy.empty() ? "" : " " + problem.remedy) +
                       (problem.command.empty() ? "" : " `" + problem.command + "`."),
                   kLineBytesMax);
}

/// The boards whose other problems are not known, because they are away.
std::set<std::string> boards_away(const JobHealth& job) {
  std::set<std::string> boards;
  for (const JobProblem& problem : job.problems)
    if (problem.kind == Problem::Absent || problem.kind == Problem::Reconnecting)
      boards.insert(problem.boards.begin(), problem.boards.end());
  return boards;
}

}  // namespace

std::string Notices::saved_text() const {
  Json lines = Json::array(), told = Json::array();
  for (const Line& line : lines_) lines.push_back(Json::array({line.key, line.text}));
  for (const auto& [job, problem, board] : told_)
    told.push_back(Json::array({job, problem, board}));
  return print_json(Json{{"version", kNoticesVersion},
                         {"lines", std::move(lines)},
                         {"further_alarms", further_alarms_},
                         {"told", std::move(told)},
                         {"problem", problem_}}) +
         "\n";
}

Result<Notices> Notices::read(std::string_view saved) {
  const Json json = parse_json(saved);
  Notices notices;
  std::uint64_t version = 0;
  FieldReader reader{json, ""};
  reader("version", version);
  reader("further_alarms", notices.further_alarms_);
  reader("problem", notices.problem_);
  const auto read_rows = [&json](const char* key, std::size_t width, auto take) {
    const auto rows = json.find(key);
    return rows != json.end() && rows->is_array() &&
           std::ranges::all_of(*rows, [&](const Json& row) {
             std::vector<std::string> texts;
             if (!from_json_value(row, texts) || texts.size() != width) return false;
             take(texts);
             return true;
           });
  };
  const auto take_line = [&notices](const auto& row) {
    notices.lines_.push_back({row[0], row[1]});
  };
  const auto take_told = [&notices](const auto& row) {
    notices.told_.emplace(row[0], row[1], row[2]);
  };
  if (reader.wrong.empty() && version == kNoticesVersion && read_rows("lines", 2, take_line) &&
      read_rows("told", 3, take_told))
    return notices;
  return Error{ErrorKind::Malformed, "it is damaged"};
}

void Notices::add_line(Instant now, std::string key, std::string text) {
  if (!is_waiting()) due_ = now + kGather;
  if (!key.empty()) std::erase_if(lines_, [&key](const Line& line) { return line.key == key; });
  lines_.push_back({std::move(key), std::move(text)});
  has_changed_ = true;
}

void Notices::add_alarm(Instant now, const NewAlarm& alarm) {
  told_.emplace(alarm.job, to_string(Problem::UnansweredAlarms), alarm.board);
  if (std::cmp_less(std::ranges::count(lines_, "", &Line::key), kLinesMax))
    return add_line(now, "", line_of_alarm(alarm));
  ++further_alarms_;
  has_changed_ = true;
}

void Notices::add_trial() {
  add_line({}, "trial", "This is a trial message from Signet.");
  due_ = Instant::min();
  problem_.clear();
}

bool Notices::has_settled(Instant now, const Trouble& trouble,
                          std::map<Trouble, Instant>& changing) const {
  const auto known = changing_.find(trouble);
  const Instant since = known == changing_.end() ? now : known->second;
  if (now < since + kSettle) changing.emplace(trouble, since);
  return now >= since + kSettle;
}

void Notices::look_at_job(Instant now, const JobHealth& job, std::map<Trouble, Instant>& changing) {
  std::set<Trouble> present;
  for (const JobProblem& problem : job.problems) {
    if (!problem.needs_action || problem.kind == Problem::CannotNotify) continue;
    bool is_new = false;
    for (const std::string& board :
         problem.boards.empty() ? std::vector{std::string()} : problem.boards) {
      const Trouble& trouble = *present.emplace(job.name, to_string(problem.kind), board).first;
      if (told_.contains(trouble) || !has_settled(now, trouble, changing)) continue;
      told_.insert(trouble);
      is_new = true;
    }
    if (is_new)
      add_line(now, job.name + " " + to_string(problem.kind), line_of_problem(job, problem));
  }
  // After a restart or a sleep, the boards need minutes to return, and to show their problems
  // again.
  const std::set<std::string> away = boards_away(job);
  const bool awaits_boards =
      std::ranges::count(job.problems, Problem::Reconnecting, &JobProblem::kind) > 0;
  std::size_t ended = 0, left = 0;
  for (auto one = told_.lower_bound({job.name, "", ""});
       one != told_.end() && std::get<0>(*one) == job.name;) {
    const auto& [name, problem, board] = *one;
    const bool is_hidden = problem != to_string(Problem::UnansweredAlarms) &&
                           (board.empty() ? awaits_boards : away.contains(board));
    const bool has_ended =
        !present.contains(*one) && !is_hidden && has_settled(now, *one, changing);
    ++(has_ended ? ended : left);
    one = has_ended ? told_.erase(one) : std::next(one);
  }
  has_changed_ = has_changed_ || ended > 0;
  if (ended > 0 && left == 0 && present.empty())
    add_line(now, job.name + " healthy", "The job " + quoted_text(job.name) + " is healthy again.");
}

void Notices::look_at(Instant now, std::span<const JobHealth> jobs) {
  std::map<Trouble, Instant> changing;
  for (const JobHealth& job : jobs) look_at_job(now, job, changing);
  changing_ = std::move(changing);
  const auto is_retired = [jobs](const Trouble& trouble) {
    return std::ranges::count(jobs, std::get<0>(trouble), &JobHealth::name) == 0;
  };
  has_changed_ = std::erase_if(told_, is_retired) > 0 || has_changed_;
}

std::optional<std::string> Notices::take_message(Instant now) {
  if (is_sending_ || !is_waiting() || now < due_) return std::nullopt;
  is_sending_ = true;
  sent_alarms_ = further_alarms_;
  std::string text;
  bool has_alarms = sent_alarms_ > 0;
  for (Line& line : lines_) {
    line.is_sent = text.empty() || text.size() + line.text.size() < kBytesMax;
    if (!line.is_sent) break;
    text += line.text + "\n";
    has_alarms = has_alarms || line.key.empty();
  }
  if (sent_alarms_ > 0) text += "And " + counted(sent_alarms_, "further alarm") + ".\n";
  if (has_alarms) text += "To answer, run `signet alarms`.\n";
  return text;
}

void Notices::delivered(Instant now) {
  std::erase_if(lines_, [](const Line& line) { return line.is_sent; });
  further_alarms_ -= sent_alarms_;
  is_sending_ = false;
  failures_ = 0;
  problem_.clear();
  due_ = now + kGather;
  has_changed_ = true;
}

void Notices::failed(Instant now, std::string reason) {
  constexpr int kDoublingsMax = 6;
  for (Line& line : lines_) line.is_sent = false;
  is_sending_ = false;
  due_ = now + std::chrono::seconds(5 << failures_);
  failures_ = std::min(failures_ + 1, kDoublingsMax);
  has_changed_ = has_changed_ || problem_.empty();
  problem_ = std::move(reason);
}

}  // namespace signet
