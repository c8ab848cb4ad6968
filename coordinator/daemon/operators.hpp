#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/control/alarm_protocol.hpp"
#include "coordinator/control/answer.hpp"
#include "coordinator/control/notices.hpp"
#include "coordinator/control/orders.hpp"
#include "coordinator/control/round_rows.hpp"
#include "coordinator/control/run_list.hpp"
#include "coordinator/control/run_orders.hpp"
#include "coordinator/daemon/model_server.hpp"
#include "coordinator/daemon/upkeep_server.hpp"
#include "coordinator/enrolment/registrar.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

/// What operators see of the current run, or else of the last one.
class RunView {
 public:
  virtual ~RunView() = default;

  virtual StatusAnswer status(Instant now) const = 0;
  /// See answer_agents().
  virtual AgentsAnswer agents(std::string_view after, Instant now) const = 0;
  virtual Result<RoundRows> rounds(RoundId first) = 0;
  /// True if no other agent may be renamed to this name.
  virtual bool has_taken_part(const std::string& name) const = 0;
};

/// Answers operators, and boards that want to join the fleet. It outlasts the runs.
class Operators {
 public:
  /// The parts of the event loop that requests need.
  struct Handlers {
    /// Returns the answer, or nothing to answer later with answer_waiting().
    std::function<std::optional<std::string>(const RunOrder&)> obey;
    /// Takes AgentRevoked or AgentRenamed.
    std::function<void(const CoordinatorEvent&)> fleet_changed;
    /// Adds what outlasts a run to a status.
    std::function<void(StatusAnswer&)> complete;
  };

  /// `registrar` is null without keys: anybody may take part.
  Operators(CoordinatorTransport& transport, Registrar* registrar, ModelServer& models,
            UpkeepServer& upkeep)
      : transport_(transport), registrar_(registrar), models_(models), upkeep_(upkeep) {}

  void set_handlers(Handlers handlers) { handlers_ = std::move(handlers); }

  const Enrolment* fleet() const { return registrar_ != nullptr ? &registrar_->fleet() : nullptr; }
  /// Addresses at which boards can probably reach this coordinator.
  std::vector<std::string> addresses_for_boards() const;
  void set_page_links(std::function<std::vector<std::string>()> links) {
    page_links_ = std::move(links);
  }
  /// `notices` must outlive the object.
  void set_notices(Notices& notices) { notices_ = &notices; }
  void set_runs(SharedRuns runs) { runs_ = std::move(runs); }
  /// Adds the unknown boards, and under `serve` the health of the jobs.
  void add_fleet(StatusAnswer& status, Instant now) const;
  /// See ModelServer::answer().
  ModelsAnswer models(std::string_view after, std::size_t count_max, Instant now) const;

  /// Each handles at most one request.
  void answer_question(RunView& view);
  void enrol_board();
  /// Answers all orders whose answer was put off.
  void answer_waiting(const std::string& answer);

 private:
  std::optional<std::string> answer_to(std::string_view question, RunView& view);
  void send(const Received& question, const std::string& answer);
  std::string answer_on_alarms(const AlarmRequest& request);
  std::string import_marks(const MarkImport& import);
  std::string answer_on_notify(const NotifyQuestion& question);
  std::string carry_out(const MakeToken& order, RunView& view);
  std::string carry_out(const ListTokens& order, RunView& view);
  std::string carry_out(const WithdrawToken& order, RunView& view);
  std::string carry_out(const RevokeAgent& order, RunView& view);
  std::string carry_out(const RenameAgent& order, RunView& view);

  CoordinatorTransport& transport_;
  Registrar* registrar_;
  ModelServer& models_;
  UpkeepServer& upkeep_;
  Notices* notices_ = nullptr;  // null without the key `notify`
  Handlers handlers_;
  std::function<std::vector<std::string>()> page_links_ = [] { return std::vector<std::string>(); };
  SharedRuns runs_ = std::make_shared<const std::vector<RunResult>>();
  std::vector<Received> waiting_;
};

}  // namespace signet
