#include "coordinator/control/run_orders.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/protocol.hpp"

namespace signet {
namespace run_orders_detail {

template <typename Request, typename Visit>
void each_request_field(Request& r, Visit&& visit) {
  visit("files", r.files);
  visit.later("data", r.data);
  visit.later("agents", r.overrides.agents);
  visit.later("seed", r.overrides.seed);
  visit.later("rounds", r.overrides.rounds);
  visit.later("fresh", r.fresh);
}

Json head(const char* ask) {
  return Json{{"version", kControlProtocol}, {"ask", ask}};
}

std::string text_of(const BeginUpload& order) {
  Json json = head("upload");
  if (!order.waiting_job.empty()) json["waiting_job"] = order.waiting_job;
  return print_json(json);
}
std::string text_of(const ForgetBoard& order) {
  Json json = head("forget");
  json["name"] = order.name;
  json["job"] = order.job;
  return print_json(json);
}
std::string text_of(const RetireJob& order) {
  Json json = head("retire");
  json["job"] = order.job;
  return print_json(json);
}
std::string text_of(const UploadPart& order) {
  Json json = head("file");
  json["upload"] = order.upload;
  json["name"] = order.name;
  json["offset"] = order.offset;
  return print_json(json) + '\0' + order.content;
}
std::string text_of(const StartRun& order) {
  Json json = head("start");
  json["upload"] = order.upload;
  if (order.overdue_after_s) json["overdue_after_s"] = *order.overdue_after_s;
  each_request_field(order.request, FieldWriter{json});
  return print_json(json);
}
std::string text_of(const StopRun& /*order*/) {
  return print_json(head("stop"));
}
std::string text_of(const ResumeRun& order) {
  Json json = head("resume");
  json["number"] = order.number;
  json["rounds"] = to_json_value(order.rounds);
  return print_json(json);
}
std::string text_of(const DeployRun& order) {
  Json json = head("deploy");
  json["number"] = order.number;
  json["boards"] = order.boards;
  json["force"] = order.force;
  if (order.new_normal) json["new_normal"] = true;
  return print_json(json);
}

Result<RunOrder> checked(const FieldReader& reader, const RunOrder& order) {
  if (reader.wrong.empty()) return order;
  return Error{ErrorKind::Malformed, "\"" + reader.wrong + "\" is missing or wrong"};
}

/// True for the job, and for paths that stay below files/ or data/.
bool is_copy_name(const std::string& name) {
  if (name == "job.toml") return true;
  const auto has = [path = name + "/"](std::string_view part) { return path.contains(part); };
  return (name.starts_with("files/") || name.starts_with("data/")) && !has("//") && !has("/./") &&
         !has("/../") && !name.contains('\0');
}

Result<RunOrder> read_part(const Json& json, std::string_view content) {
  UploadPart part{0, "", 0, std::string(content)};
  FieldReader reader{json, ""};
  reader("upload", part.upload);
  reader("name", part.name);
  reader("offset", part.offset);
  if (reader.wrong.empty() && !is_copy_name(part.name)) reader.wrong = "name";
  return checked(reader, std::move(part));
}

Result<RunOrder> read_start(const Json& json) {
  StartRun start;
  FieldReader reader{json, ""};
  reader("upload", start.upload);
  each_request_field(start.request, reader);
  reader.later("overdue_after_s", start.overdue_after_s);
  if (start.overdue_after_s.value_or(0) < 0) reader.wrong = "overdue_after_s";
  if (reader.wrong.empty() && start.request.files.empty()) reader.wrong = "files";
  return checked(reader, std::move(start));
}

Result<RunOrder> read_resume(const Json& json) {
  ResumeRun resume;
  FieldReader reader{json, ""};
  reader.later("number", resume.number);
  reader.later("rounds", resume.rounds);
  return checked(reader, resume);
}

Result<RunOrder> read_deploy(const Json& json) {
  DeployRun deploy;
  FieldReader reader{json, ""};
  reader("number", deploy.number);
  reader.later("boards", deploy.boards);
  reader.later("force", deploy.force);
  reader.later("new_normal", deploy.new_normal);
  return checked(reader, std::move(deploy));
}

Result<RunOrder> read_upload(const Json& json) {
  BeginUpload upload;
  FieldReader reader{json, ""};
  reader.later("waiting_job", upload.waiting_job);
  return checked(reader, upload);
}

Result<RunOrder> read_forget(const Json& json) {
  ForgetBoard forget;
  FieldReader reader{json, ""};
  reader("name", forget.name);
  reader.later("job", forget.job);
  return checked(reader, forget);
}

Result<RunOrder> read_retire(const Json& json) {
  RetireJob retire;
  FieldReader reader{json, ""};
  reader("job", retire.job);
  return checked(reader, retire);
}

std::string file_name(const std::string& path) {
  return path.substr(path.rfind('/') + 1);  // all of it without a folder
}

}  // namespace run_orders_detail

std::string RunRequest::copy_of_file(std::size_t index) const {
  if (index == 0) return "job.toml";
  return "files/" + std::to_string(index) + "-" + run_orders_detail::file_name(files[index]);
}

std::string RunRequest::copy_of_data() const {
  return "data/" + run_orders_detail::file_name(data.value_or(""));
}

std::string request_text(const RunRequest& request) {
  Json json = Json::object();
  run_orders_detail::each_request_field(request, FieldWriter{json});
  return print_json(json, 2) + "\n";
}

Result<RunRequest> read_request(std::string_view text) {
  const Json json = parse_json(text);
  RunRequest request;
  FieldReader reader{json, ""};
  run_orders_detail::each_request_field(request, reader);
  if (reader.wrong.empty() && !request.files.empty()) return request;
  return Error{ErrorKind::Corrupt, "is damaged; restore a copy, or start the job again"};
}

std::string run_order_text(const RunOrder& order) {
  return std::visit([](const auto& one) { return run_orders_detail::text_of(one); }, order);
}

std::optional<Result<RunOrder>> read_run_order(std::string_view question) {
  const std::size_t end = std::min(question.find('\0'), question.size());
  const auto opened = open_question(question.substr(0, end));
  if (!opened) return std::nullopt;
  const auto& [ask, json] = *opened;
  if (ask == "upload") return run_orders_detail::read_upload(json);
  if (ask == "file")
    return run_orders_detail::read_part(json, question.substr(std::min(end + 1, question.size())));
  if (ask == "start") return run_orders_detail::read_start(json);
  if (ask == "stop") return Result<RunOrder>(RunOrder{StopRun{}});
  if (ask == "resume") return run_orders_detail::read_resume(json);
  if (ask == "deploy") return run_orders_detail::read_deploy(json);
  if (ask == "retire") return run_orders_detail::read_retire(json);
  if (ask == "forget") return run_orders_detail::read_forget(json);
  return std::nullopt;
}

std::string forgotten_answer(const Forgotten& forgotten) {
  return enveloped("answer", Json{{"classes", forgotten.classes},
                                  {"withheld", forgotten.withheld},
                                  {"losses", forgotten.losses},
                                  {"may_lose_classes", forgotten.may_lose_classes}});
}

Result<Forgotten> read_forgotten(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  Forgotten forgotten;
  FieldReader reader{*json, ""};
  reader.later("classes", forgotten.classes);
  reader.later("withheld", forgotten.withheld);
  reader.later("losses", forgotten.losses);
  reader.later("may_lose_classes", forgotten.may_lose_classes);
  if (!reader.wrong.empty()) return no_answer("\"" + reader.wrong + "\" is wrong");
  if (forgotten.losses.size() != forgotten.withheld.size()) return no_answer("\"losses\" is wrong");
  return forgotten;
}

std::string busy_answer(const std::string& why) {
  return print_json(Json{{"version", kControlProtocol}, {"error", why}, {"busy", true}});
}

bool is_busy_answer(std::string_view answer) {
  const Json json = parse_json(answer);
  bool busy = false;
  FieldReader{json, ""}.later("busy", busy);
  return busy;
}

std::string number_answer(std::uint64_t number) {
  return enveloped("answer", Json{{"number", number}});
}

Result<std::uint64_t> read_number(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  std::uint64_t number = 0;
  FieldReader reader{*json, ""};
  reader("number", number);
  if (!reader.wrong.empty()) return no_answer("\"number\" is missing or wrong");
  return number;
}

}  // namespace signet
