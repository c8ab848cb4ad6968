#include "coordinator/store/sqlite_store.hpp"

#include <algorithm>
#include <cstring>
#include <limits>
#include <span>
#include <tuple>
#include <utility>

#include "coordinator/store/round_journal.hpp"
#include "coordinator/store/sqlite_handle.hpp"
#include "coordinator/store/sqlite_round_rows.hpp"
#include "coordinator/store/sqlite_schema.hpp"
#include "coordinator/store/thinning.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace sqlite_store {

// SQLite copies each part of a snapshot that it writes.
constexpr std::size_t kPartFloats = (1U << 20U) / sizeof(float);  // 1 MiB
// Approximate size in the log of changing one row: pages of 4 KiB.
constexpr std::size_t kRowSize = std::size_t{2} << 12;
// Size at which the log is merged into the file, while no agent waits.
constexpr std::size_t kLogMax = std::size_t{32} << 20;
// A larger journal stays beside the closed file, because the event loop may be waiting.
constexpr std::uint64_t kSettledMax = std::uint64_t{32} << 20;
// After the last snapshot, the file is rewritten if so many pages are free, and an eighth of all.
constexpr std::int64_t kFreePagesMin = 256;

const char* table_of(Blob blob) {
  switch (blob) {
    case Blob::Holdout: return "holdout";
    case Blob::Tensors: return "tensors";
    case Blob::Quality: return "quality";
    case Blob::EarlyEnd: return "early_end";
    case Blob::VoteCounts: return "vote_counts";
    case Blob::Marks: return "marks";
    case Blob::Results: break;
  }
  return "results";
}

class SqliteStore final : public Store {
 public:
  /// `given`: the path of `file`, or of a symbolic link to it.
  SqliteStore(SqliteHandle file, std::string given, std::optional<std::uint64_t> journal_max)
      : file_(std::move(file)), given_(std::move(given)), journal_(file_.path(), journal_max) {}
  ~SqliteStore() override {
    // If it fails, the next opening uses the journal. Not after a failed start(), because the
    // journal may belong to another process.
    if (has_journal_) std::ignore = settle();
    if (!shrinks_) return;
    if (auto shrunk = shrink(); !shrunk)
      log_warning("the state file keeps its unused space: {}", shrunk.error().message);
  }

  Status start(Durability durability, const SqliteOptions& options);

  Result<std::optional<RunHeader>> header() override;
  Status begin_run(const RunHeader& header) override;
  Status save_normalisation(ByteView normalisation) override {
    return change_run(file_.run("UPDATE run SET normalisation = ?", normalisation));
  }
  Status save_job(const std::string& job_text) override {
    return change_run(file_.run("UPDATE run SET job = ?", job_text));
  }
  Status save_agent(const StoredAgent& agent) override {
    return file_.run(
        "INSERT INTO agents (name, id, samples) VALUES (?, ?, ?)"
        " ON CONFLICT (name) DO UPDATE SET id = excluded.id, samples = excluded.samples",
        agent.name, agent.id.value, agent.samples);
  }
  Status save_agents(std::span<const StoredAgent> agents) override;
  Result<std::vector<StoredAgent>> agents() override;
  Status rename_agent(const std::string& from, const std::string& to) override;
  Status save_round(const StoredRound& round) override;
  Status tidy() override;
  Status save_snapshot(const SnapshotView& snapshot) override;
  Status save_last_snapshot(const SnapshotView& snapshot, const SharedBytes& controller) override;
  Status save_evaluation(const Evaluated& evaluation) override {
    logged_ += kRowSize;
    return file_.run(
        "INSERT OR REPLACE INTO evaluations (next_round, test_accuracy, test_loss)"
        " VALUES (?, ?, ?)",
        evaluation.next_round.value, evaluation.score.accuracy.value_or(std::nan("")),
        evaluation.score.loss.value_or(std::nan("")));
  }
  Status save_ending(const StoredEnding& ending) override;
  Status save_blob(Blob which, ByteView content) override;
  Result<std::optional<StoredSnapshot>> latest_snapshot() override;
  Status figures_from(RoundId first,
                      const std::function<Status(const StoredRound&)>& visit) override;
  Status rounds_from(RoundId first,
                     const std::function<Status(const StoredRound&)>& visit) override;
  Result<std::vector<Evaluated>> evaluations() override;
  Result<std::optional<RoundId>> last_round() override {
    if (const auto last = journal_.last()) return std::optional(*last);
    return last_in_file();
  }
  Result<std::optional<StoredEnding>> ending() override;
  Result<Bytes> blob(Blob which) override;

 private:
  Error corrupt(const std::string& what) const {
    return error_in({file_.path()}, ErrorKind::Corrupt, what,
                    "restore a copy, or move the file away to start over");
  }
  Status change_run(Status changed) const {
    if (changed && file_.rows_changed() == 0) return corrupt("it contains no run");
    return changed;
  }
  Result<std::optional<RoundId>> last_in_file();
  // Tables with one row, which are created when they are first needed.
  Result<RoundId> oldest_needed();
  Status check_follows(RoundId round);
  Status move_rounds(RoundId oldest, RoundId end);
  Status move_last_round(RoundId last, const SharedBytes& controller);
  Result<std::int64_t> number(std::string_view sql);
  Status settle();
  Status shrink();
  Status drop_journal();
  Status open_journal();
  Result<bool> has_table(std::string_view name);
  Status insert_parts(const SnapshotView& snapshot);
  Status prune();
  Result<StoredSnapshot> load_snapshot(RoundId next_round, std::uint64_t digest_expected);
  Status synchronise();

  SqliteHandle file_;
  std::string given_;
  RoundJournal journal_;
  Thinning thinning_;
  bool has_journal_ = false;  // this process has the lock
  bool each_round_ = false;   // rounds must survive a power cut
  bool shrinks_ = false;      // the last snapshot has freed pages
  std::size_t logged_ = 0;    // approximate size of the log in bytes
};

Status SqliteStore::start(Durability durability, const SqliteOptions& options) {
  // Without the exclusive mode, SQLite would need shared memory beside the file. The rollback
  // journal of a new file must be deleted permanently: if it reappeared after a power cut, SQLite
  // would undo the run. Some builds of SQLite would overwrite each deleted snapshot with zeros.
  if (auto set =
          file_.execute("PRAGMA busy_timeout = " + std::to_string(options.lock_wait.count()) +
                        "; PRAGMA locking_mode = EXCLUSIVE; PRAGMA synchronous = EXTRA;"
                        " PRAGMA fullfsync = ON; PRAGMA secure_delete = OFF");
      !set)
    return set;
  if (file_.read_only())
    return naming_file(file_.path(), make_error(ErrorKind::Denied, file_.path() + " is read-only",
                                                "check the owner and permissions of the file"));
  // Before write-ahead logging is enabled, so that the file itself has the marks for
  // check_is_state_file() after the first commit.
  if (auto migrated = migrate(file_); !migrated) return migrated;
  // Merging the log requires synchronising both files, so only snapshots and tidy() do it.
  each_round_ = durability == Durability::Round;
  const std::string level = each_round_ ? "FULL" : "NORMAL";
  if (auto set = file_.execute("PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0;"
                               " PRAGMA synchronous = " +
                               level);
      !set)
    return set;
  if (options.pages_max > 0)
    if (auto set = file_.execute("PRAGMA max_page_count = " + std::to_string(options.pages_max));
        !set)
      return set;
  if (auto opened = open_journal(); !opened) return opened;
  if (!each_round_) return {};
  // The previous process may have ended before its last rounds reached the disk. They must be there
  // before agents get them.
  if (auto done = journal_.synchronise(); !done) return done;
  return synchronise();
}

// The state file is locked, so that no other process uses the journal.
Status SqliteStore::open_journal() {
  const auto run = header();
  if (!run) return run.error();
  const auto last = last_in_file();
  if (!last) return last.error();
  if (given_ != file_.path())
    if (auto taken = journal_.take_from(given_); !taken) return taken;
  const auto snapshot = number("SELECT max(next_round) FROM snapshots");
  if (!snapshot) return snapshot.error();
  if (auto opened = journal_.open(*run ? (*run)->run : RunId{}, *last,
                                  RoundId{static_cast<std::uint64_t>(*snapshot)});
      !opened)
    return opened;
  // Rounds of this run that do not follow those in the file: the file is an older copy.
  const auto first = journal_.first();
  if (first && *last && *first > (*last)->next())
    return corrupt("its rounds end before round " + std::to_string((*last)->next().value) +
                   ", but its journal begins with round " + std::to_string(first->value));
  has_journal_ = true;
  // A journal that reappears after a power cut is stale: nothing may be appended to it.
  if (journal_.last() && *last && *journal_.last() <= **last) return drop_journal();
  return {};
}

Result<std::optional<RunHeader>> SqliteStore::header() {
  auto rows = file_.query("SELECT run, job, dimension, normalisation FROM run");
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  if (!*any) return std::optional<RunHeader>();
  return std::optional(RunHeader{RunId{rows->unsigned_integer(0)}, rows->text(1),
                                 rows->unsigned_integer(2), rows->bytes(3)});
}

Status SqliteStore::begin_run(const RunHeader& header) {
  const auto present = this->header();
  if (!present) return present.error();
  if (*present) return corrupt("it already contains a run");
  if (auto saved =
          file_.run("INSERT INTO run (id, run, job, dimension, normalisation)"
                    " VALUES (1, ?, ?, ?, ?)",
                    header.run.value, header.job_text, header.dimension, header.normalisation);
      !saved)
    return saved;
  journal_.set_run(header.run);
  return synchronise();
}

Status SqliteStore::save_agents(std::span<const StoredAgent> agents) {
  logged_ += kRowSize * agents.size();
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto saved = Store::save_agents(agents); !saved) return saved;
  return transaction.commit();
}

Result<std::vector<StoredAgent>> SqliteStore::agents() {
  auto rows = file_.query("SELECT name, id, samples FROM agents ORDER BY id");
  if (!rows) return rows.error();
  std::vector<StoredAgent> all;
  for (;;) {
    const auto any = rows->next();
    if (!any) return any.error();
    if (!*any) return all;
    all.push_back({rows->text(0), AgentId{static_cast<std::uint32_t>(rows->integer(1))},
                   rows->unsigned_integer(2)});
  }
}

Status SqliteStore::rename_agent(const std::string& from, const std::string& to) {
  if (from == to) return {};
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto gone = file_.run("DELETE FROM agents WHERE name = ?1 AND EXISTS"
                            " (SELECT 1 FROM agents WHERE name = ?2)",
                            to, from);
      !gone)
    return gone;
  if (auto renamed = file_.run("UPDATE agents SET name = ? WHERE name = ?", to, from); !renamed)
    return renamed;
  return transaction.commit();
}

Result<std::optional<RoundId>> SqliteStore::last_in_file() {
  auto rows = file_.query("SELECT round FROM rounds ORDER BY round DESC LIMIT 1");
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  return *any ? std::optional(RoundId{rows->unsigned_integer(0)}) : std::nullopt;
}

Status SqliteStore::check_follows(RoundId round) {
  const auto last = last_round();
  if (!last) return last.error();
  if (!*last || round == (*last)->next()) return {};
  return corrupt("round " + std::to_string(round.value) + " cannot be saved after round " +
                 std::to_string((*last)->value));
}

Status SqliteStore::save_round(const StoredRound& round) {
  if (auto follows = check_follows(round.round); !follows) return follows;
  if (auto appended = journal_.append(round); !appended) return appended;
  return each_round_ ? journal_.synchronise_newest() : Status();
}

/// The result of a statement with one row and one column; 0 for NULL.
Result<std::int64_t> SqliteStore::number(std::string_view sql) {
  auto rows = file_.query(sql);
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  return rows->integer(0);
}

/// The first round that may have to be replayed; see the comment on pruning in store.hpp.
Result<RoundId> SqliteStore::oldest_needed() {
  const auto oldest = number(
      "SELECT CASE WHEN count(DISTINCT next_round) >= 2 THEN min(next_round) ELSE 0 END"
      " FROM snapshots");
  if (!oldest) return oldest.error();
  return RoundId{static_cast<std::uint64_t>(*oldest)};
}

/// Moves the rounds before `end` from the journal to the file; only their figures for those before
/// `oldest`.
Status SqliteStore::move_rounds(RoundId oldest, RoundId end) {
  const auto last = last_in_file();
  if (!last) return last.error();
  const RoundId first = *last ? (*last)->next() : RoundId{0};
  const auto figures = [this, end = std::min(oldest, end)](const StoredRound& round) {
    return round.round < end ? insert_round_figures(file_, round) : Status();
  };
  const auto rows = [this, end](const StoredRound& round) {
    return round.round < end ? insert_round_rows(file_, round) : Status();
  };
  if (first < oldest)
    if (auto moved = journal_.visit(first, RoundJournal::Part::Figures, figures); !moved)
      return moved;
  if (end <= oldest) return {};
  return journal_.visit(std::max(first, oldest), RoundJournal::Part::All, rows);
}

/// Moves the round `last` from the journal to the file, unless it is there.
Status SqliteStore::move_last_round(RoundId last, const SharedBytes& controller) {
  const auto in_file = last_in_file();
  if (!in_file) return in_file.error();
  if (*in_file == last) return {};
  return journal_.visit(last, RoundJournal::Part::All, [&](const StoredRound& round) {
    if (round.votes.empty()) return insert_round_rows(file_, round);
    StoredRound whole = round;
    whole.controller = controller;
    return insert_round_rows(file_, whole);
  });
}

Status SqliteStore::shrink() {
  const auto pages = number("PRAGMA page_count"), unused = number("PRAGMA freelist_count");
  if (!pages || !unused) return pages ? unused.error() : pages.error();
  if (*unused < std::max(kFreePagesMin, *pages / 8)) return {};
  if (auto rewritten = file_.execute("VACUUM"); !rewritten) return rewritten;
  return synchronise();
}

/// Moves all rounds from the journal, so that the state is a single file. Votes never go there.
Status SqliteStore::settle() {
  if (!journal_.last()) return journal_.remove();
  if (journal_.has_votes() || journal_.bytes() > kSettledMax) return {};
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  const auto oldest = oldest_needed();
  if (!oldest) return oldest.error();
  constexpr RoundId kAll{std::numeric_limits<std::uint64_t>::max()};
  if (auto moved = move_rounds(*oldest, kAll); !moved) return moved;
  if (auto committed = transaction.commit(); !committed) return committed;
  return drop_journal();
}

/// Deletes the journal. All rounds must be in the state file.
Status SqliteStore::drop_journal() {
  if (auto done = synchronise(); !done) return done;
  return journal_.remove();
}

Status SqliteStore::tidy() {
  if (logged_ < kLogMax) return {};
  logged_ = 0;
  auto rows = file_.query("PRAGMA wal_checkpoint(PASSIVE)");
  if (!rows) return rows.error();
  const auto any = rows->next();
  return any ? Status() : any.error();
}

/// Merges the log into the file and synchronises both.
Status SqliteStore::synchronise() {
  logged_ = 0;
  auto rows = file_.query("PRAGMA wal_checkpoint(TRUNCATE)");
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  SIGNET_CHECK(rows->integer(0) == 0, "nothing is synchronised while rounds are being visited");
  return {};
}

Status SqliteStore::insert_parts(const SnapshotView& snapshot) {
  if (auto gone =
          file_.run("DELETE FROM snapshots WHERE next_round = ?", snapshot.next_round.value);
      !gone)
    return gone;
  std::span<const float> rest = snapshot.parameters;
  std::int64_t part = 0;
  do {  // at least one part, also for a model without parameters
    const auto now = rest.first(std::min(rest.size(), kPartFloats));
    rest = rest.subspan(now.size());
    if (auto saved = file_.run("INSERT INTO snapshots (next_round, part, digest, parameters)"
                               " VALUES (?, ?, ?, ?)",
                               snapshot.next_round.value, part++, snapshot.digest, view_bytes(now));
        !saved)
      return saved;
  } while (!rest.empty());
  return {};
}

Status SqliteStore::prune() {
  if (auto gone = file_.run(
          "DELETE FROM snapshots WHERE next_round < (SELECT min(next_round) FROM (SELECT DISTINCT"
          " next_round FROM snapshots ORDER BY next_round DESC LIMIT 2))");
      !gone)
    return gone;
  return file_.run(
      "DELETE FROM updates WHERE round < (SELECT min(next_round) FROM snapshots)"
      " AND (SELECT count(DISTINCT next_round) FROM snapshots) >= 2");
}

Status SqliteStore::save_snapshot(const SnapshotView& snapshot) {
  // Before the snapshot, so that no round is missing after a power cut.
  if (auto done = journal_.synchronise(); !done) return done;
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  const auto oldest_before = oldest_needed();
  if (!oldest_before) return oldest_before.error();
  if (auto inserted = insert_parts(snapshot); !inserted) return inserted;
  if (auto pruned = prune(); !pruned) return pruned;
  const auto oldest = oldest_needed();
  if (!oldest) return oldest.error();
  if (auto moved = move_rounds(*oldest, *oldest); !moved) return moved;
  if (auto thinned = thinning_.step(file_, *oldest_before, *oldest); !thinned) return thinned;
  if (auto committed = transaction.commit(); !committed) return committed;
  if (auto done = synchronise(); !done) return done;
  journal_.turn(*oldest);
  return journal_.remove_votes();
}

Status SqliteStore::save_last_snapshot(const SnapshotView& snapshot,
                                       const SharedBytes& controller) {
  const auto saved = last_round();
  if (!saved) return saved.error();
  const RoundId last = saved->value_or(RoundId{0});
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  const auto oldest_before = oldest_needed();
  if (!oldest_before) return oldest_before.error();
  // First, so that their pages are used again.
  if (auto gone = file_.run("DELETE FROM snapshots"); !gone) return gone;
  if (auto gone = file_.run("DELETE FROM updates WHERE round < ?", last.value); !gone) return gone;
  if (auto inserted = insert_parts(snapshot); !inserted) return inserted;
  if (auto moved = move_rounds(last, last); !moved) return moved;
  if (auto moved = move_last_round(last, controller); !moved) return moved;
  if (auto thinned = thinning_.step(file_, *oldest_before, last); !thinned) return thinned;
  if (auto committed = transaction.commit(); !committed) return committed;
  shrinks_ = true;
  return drop_journal();
}

Result<StoredSnapshot> SqliteStore::load_snapshot(RoundId next_round,
                                                  std::uint64_t digest_expected) {
  StoredSnapshot snapshot{next_round, digest_expected, {}};
  auto rows = file_.query("SELECT parameters FROM snapshots WHERE next_round = ? ORDER BY part",
                          next_round.value);
  if (!rows) return rows.error();
  for (;;) {
    const auto any = rows->next();
    if (!any) return any.error();
    if (!*any) break;
    const ByteView part = rows->view(0);
    const std::size_t before = snapshot.parameters.size();
    snapshot.parameters.resize(before + part.size() / sizeof(float));
    // Copies bytes, because SQLite's memory may not be aligned for floats.
    if (!part.empty())
      std::memcpy(snapshot.parameters.data() + before, part.data(),
                  part.size() / sizeof(float) * sizeof(float));
  }
  if (digest(std::span<const float>(snapshot.parameters)) != digest_expected)
    return corrupt("the snapshot before round " + std::to_string(next_round.value) +
                   " does not match its digest");
  return snapshot;
}

Result<std::optional<StoredSnapshot>> SqliteStore::latest_snapshot() {
  auto rows = file_.query(
      "SELECT next_round, digest FROM snapshots WHERE part = 0"
      " ORDER BY next_round DESC");
  if (!rows) return rows.error();
  std::optional<Error> newest;
  for (;;) {
    const auto any = rows->next();
    if (!any) return any.error();
    if (!*any) break;
    auto loaded = load_snapshot(RoundId{rows->unsigned_integer(0)}, rows->unsigned_integer(1));
    if (loaded) return std::optional(*std::move(loaded));
    if (loaded.error().kind != ErrorKind::Corrupt) return loaded.error();
    if (!newest) newest = loaded.error();
  }
  if (newest) return *newest;
  return std::optional<StoredSnapshot>();
}

Status SqliteStore::figures_from(RoundId first,
                                 const std::function<Status(const StoredRound&)>& visit) {
  auto rows = file_.query(kSelectFigures, first.value);
  if (!rows) return rows.error();
  for (;;) {
    const auto any = rows->next();
    if (!any) return any.error();
    if (!*any) break;
    const StoredRound round = read_figures_row(*rows);
    if (auto visited = visit(round); !visited) return visited;
    first = round.round.next();
  }
  return journal_.visit(first, RoundJournal::Part::Figures, visit);
}

Status SqliteStore::rounds_from(RoundId first,
                                const std::function<Status(const StoredRound&)>& visit) {
  auto rows = file_.query(kSelectRounds, first.value);
  if (!rows) return rows.error();
  for (;;) {
    const auto any = rows->next();
    if (!any) return any.error();
    if (!*any) break;
    StoredRound round;
    if (!read_round_row(*rows, round))
      return corrupt("round " + std::to_string(round.round.value) + " does not match its checksum");
    if (auto visited = visit(round); !visited) return visited;
    first = round.round.next();
  }
  // Without rounds that are already in the file or before `first`.
  return journal_.visit(first, RoundJournal::Part::All, visit);
}

Status SqliteStore::save_ending(const StoredEnding& ending) {
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto made = file_.execute(kCreateEnding); !made) return made;
  if (auto saved = file_.run("INSERT OR REPLACE INTO ending (id, how, why, next_round, model)"
                             " VALUES (1, ?, ?, ?, ?)",
                             static_cast<int>(ending.how), ending.why, ending.next_round.value,
                             ending.model);
      !saved)
    return saved;
  return transaction.commit();
}

Status SqliteStore::save_blob(Blob which, ByteView content) {
  const std::string table = table_of(which);
  const std::string create = "CREATE TABLE IF NOT EXISTS " + table + " " + kBlobColumns;
  const std::string insert = "INSERT OR REPLACE INTO " + table + " (id, state) VALUES (1, ?)";
  logged_ += kRowSize + content.size();
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto made = file_.execute(create); !made) return made;
  if (auto saved = file_.run(insert, content); !saved) return saved;
  return transaction.commit();
}

Result<Bytes> SqliteStore::blob(Blob which) {
  const std::string table = table_of(which);
  if (const auto there = has_table(table); !there || !*there)
    return there ? Result<Bytes>(Bytes()) : Result<Bytes>(there.error());
  auto rows = file_.query("SELECT state FROM " + table);
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  return *any ? rows->bytes(0) : Bytes();
}

Result<bool> SqliteStore::has_table(std::string_view name) {
  auto rows = file_.query("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = ?", name);
  return rows ? rows->next() : rows.error();
}

Result<std::optional<StoredEnding>> SqliteStore::ending() {
  using None = std::optional<StoredEnding>;
  if (const auto there = has_table("ending"); !there || !*there)
    return there ? Result<None>(None()) : Result<None>(there.error());
  auto rows = file_.query("SELECT how, why, next_round, model FROM ending");
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  if (!*any) return None();
  const auto how = rows->integer(0);
  if (how < 0 || how > static_cast<int>(StoredEnding::How::Failed))
    return corrupt("the final status of the saved run cannot be read");
  return None(StoredEnding{static_cast<StoredEnding::How>(how), rows->text(1),
                           RoundId{rows->unsigned_integer(2)}, rows->text(3)});
}

Result<std::vector<Evaluated>> SqliteStore::evaluations() {
  auto rows = file_.query(
      "SELECT next_round, test_accuracy, test_loss FROM evaluations"
      " ORDER BY next_round");
  if (!rows) return rows.error();
  std::vector<Evaluated> all;
  for (;;) {
    const auto any = rows->next();
    if (!any) return any.error();
    if (!*any) return all;
    all.push_back({RoundId{rows->unsigned_integer(0)}, {.loss = rows->real(2)}});
    if (const double accuracy = rows->real(1); !std::isnan(accuracy))
      all.back().score.accuracy = accuracy;
  }
}

}  // namespace sqlite_store

Result<std::unique_ptr<Store>> open_sqlite_store(const std::string& path, Durability durability,
                                                 const SqliteOptions& options) {
  const std::string file_path = link_target(path);
  if (auto ours = check_is_state_file(file_path); !ours) return ours.error();
  if (auto writable = check_writable(file_path); !writable) return writable.error();
  auto file = SqliteHandle::open(file_path);
  if (!file) return file.error();
  std::optional<std::uint64_t> journal_max;
  if (options.pages_max > 0) journal_max = static_cast<std::uint64_t>(options.pages_max) << 12U;
  auto store = std::make_unique<sqlite_store::SqliteStore>(*std::move(file), path, journal_max);
  if (auto started = store->start(durability, options); !started) return started.error();
  return std::unique_ptr<Store>(std::move(store));
}

Result<std::unique_ptr<Store>> Store::open(const std::string& path, Durability durability) {
  return open_sqlite_store(path, durability, {});
}

}  // namespace signet
