#include "coordinator/store/fleet_file.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/store/sqlite_handle.hpp"
#include "core/base/text.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace fleet_store {

constexpr std::int64_t kApplicationId = 0x53696746;  // "SigF"
constexpr std::int64_t kVersion = 1;

constexpr const char* kSchema = R"sql(
CREATE TABLE keys (
  key TEXT PRIMARY KEY,
  name TEXT NOT NULL,
  revoked INTEGER NOT NULL
) WITHOUT ROWID;
CREATE UNIQUE INDEX names ON keys (name) WHERE revoked = 0;
-- Of a secret there is the hash alone.
CREATE TABLE tokens (
  number INTEGER PRIMARY KEY,
  hash BLOB NOT NULL UNIQUE,
  name TEXT NOT NULL,
  used_by TEXT NOT NULL
);
)sql";

// Created with the first token that has limits. In `tokens`, such a token is used by kHasLimits,
// which is no key. Programs that do not know this table therefore open the file and refuse the
// token.
constexpr const char* kLimitsSchema = R"sql(
CREATE TABLE IF NOT EXISTS token_limits (
  hash BLOB PRIMARY KEY,
  uses INTEGER NOT NULL,
  used INTEGER NOT NULL,
  expires INTEGER NOT NULL  -- seconds since 1970; 0: never
) WITHOUT ROWID;
)sql";
constexpr std::string_view kHasLimits = "limits";

class SqliteFleetStore final : public FleetStore {
 public:
  explicit SqliteFleetStore(SqliteHandle file) : file_(std::move(file)) {}

  Status start();
  Result<FleetRecord> load() override;
  Status save(const FleetChange& change) override {
    return std::visit([this](const auto& one) { return save_one(one); }, change);
  }

 private:
  Result<std::int64_t> number_of(const char* sql);
  Status create();
  Error not_a_fleet_file(const std::string& what) const {
    return {ErrorKind::Mismatch,
            file_.path() + " " + what +
                " (the file was not changed); choose another path with --fleet"};
  }
  Error damaged_token() const {
    return {ErrorKind::Corrupt, file_.path() + ": a token in it is damaged; restore a copy"};
  }
  Result<TokenLimits> limits_of(const SecretHash& hash);
  Status save_one(const TokenMade& made);
  Status save_one(const TokenDropped& dropped);
  Status save_one(const BoardEnrolled& enrolled);
  Status save_one(const BoardRevoked& revoked) {
    return file_.run("UPDATE keys SET revoked = 1 WHERE key = ?", revoked.key);
  }
  Status save_one(const BoardRenamed& renamed) {
    return file_.run("UPDATE keys SET name = ? WHERE key = ?", renamed.name, renamed.key);
  }

  SqliteHandle file_;
  bool has_limits_ = false;  // the table token_limits exists
};

Result<std::int64_t> SqliteFleetStore::number_of(const char* sql) {
  auto rows = file_.query(sql);
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  return rows->integer(0);
}

Status SqliteFleetStore::start() {
  // Each acknowledged change must survive a power cut, including the creation of the file.
  if (auto set = file_.execute("PRAGMA busy_timeout = 200; PRAGMA locking_mode = EXCLUSIVE;"
                               " PRAGMA synchronous = EXTRA; PRAGMA fullfsync = ON");
      !set)
    return set;
  if (file_.read_only())
    return Error{ErrorKind::Denied,
                 file_.path() + " is read-only; check the file's owner and permissions"};
  const auto tables = number_of("SELECT count(*) FROM sqlite_master");
  if (!tables) return tables.error();
  if (*tables == 0) return create();
  const auto application = number_of("PRAGMA application_id");
  if (!application) return application.error();
  if (*application != kApplicationId) return not_a_fleet_file("is not a Signet fleet file");
  const auto version = number_of("PRAGMA user_version");
  if (!version) return version.error();
  if (*version != kVersion)
    return not_a_fleet_file("has version " + std::to_string(*version) +
                            ", but this program supports only version " + std::to_string(kVersion));
  const auto limits = number_of("SELECT count(*) FROM sqlite_master WHERE name = 'token_limits'");
  if (!limits) return limits.error();
  has_limits_ = *limits != 0;
  // Takes the lock, which SQLite then keeps.
  return file_.execute("BEGIN EXCLUSIVE; COMMIT");
}

Status SqliteFleetStore::create() {
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  const std::string marks = "PRAGMA application_id = " + std::to_string(kApplicationId) +
                            "; PRAGMA user_version = " + std::to_string(kVersion);
  if (auto made = file_.execute(kSchema + marks); !made) return made;
  return transaction.commit();
}

Status SqliteFleetStore::save_one(const TokenMade& made) {
  const FleetToken& token = made.token;
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto added = file_.run("INSERT INTO tokens (number, hash, name, used_by) VALUES (?, ?, ?, ?)",
                             token.number, ByteView(token.hash), token.name,
                             token.limits ? kHasLimits : std::string_view(token.used_by));
      !added)
    return added;
  if (!token.limits) return transaction.commit();
  if (auto created = file_.execute(kLimitsSchema); !created) return created;
  if (auto added =
          file_.run("INSERT INTO token_limits (hash, uses, used, expires) VALUES (?, ?, ?, ?)",
                    ByteView(token.hash), token.limits->uses, token.limits->used,
                    token.limits->expires.value_or(0));
      !added)
    return added;
  if (auto saved = transaction.commit(); !saved) return saved;
  has_limits_ = true;
  return {};
}

Status SqliteFleetStore::save_one(const TokenDropped& dropped) {
  const ByteView hash(dropped.hash);
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto deleted = file_.run("DELETE FROM tokens WHERE hash = ?", hash); !deleted) return deleted;
  if (has_limits_)
    if (auto deleted = file_.run("DELETE FROM token_limits WHERE hash = ?", hash); !deleted)
      return deleted;
  return transaction.commit();
}

Status SqliteFleetStore::save_one(const BoardEnrolled& enrolled) {
  const ByteView hash(enrolled.hash);
  SqliteTransaction transaction(file_);
  if (auto begun = transaction.begin(); !begun) return begun;
  if (auto used = file_.run("UPDATE tokens SET used_by = ? WHERE hash = ? AND used_by = ''",
                            enrolled.key, hash);
      !used)
    return used;
  if (has_limits_)
    if (auto counted = file_.run("UPDATE token_limits SET used = used + 1 WHERE hash = ?", hash);
        !counted)
      return counted;
  // If the board is already enrolled, only its second token is marked as used.
  if (auto added = file_.run("INSERT INTO keys (key, name, revoked) VALUES (?, ?, 0)"
                             " ON CONFLICT (key) DO UPDATE SET name = excluded.name",
                             enrolled.key, enrolled.name);
      !added)
    return added;
  return transaction.commit();
}

Result<TokenLimits> SqliteFleetStore::limits_of(const SecretHash& hash) {
  auto rows =
      file_.query("SELECT uses, used, expires FROM token_limits WHERE hash = ?", ByteView(hash));
  if (!rows) return rows.error();
  const auto any = rows->next();
  if (!any) return any.error();
  if (!*any) return damaged_token();
  TokenLimits limits{rows->unsigned_integer(0), rows->unsigned_integer(1)};
  if (rows->integer(2) != 0) limits.expires = rows->integer(2);
  return limits;
}

Result<FleetRecord> SqliteFleetStore::load() {
  FleetRecord record;
  auto keys = file_.query("SELECT key, name, revoked FROM keys ORDER BY key");
  if (!keys) return keys.error();
  for (;;) {
    const auto any = keys->next();
    if (!any) return any.error();
    if (!*any) break;
    record.keys.push_back({keys->text(0), keys->text(1), keys->integer(2) != 0});
  }
  auto tokens = file_.query("SELECT hash, number, name, used_by FROM tokens ORDER BY number");
  if (!tokens) return tokens.error();
  for (;;) {
    const auto any = tokens->next();
    if (!any) return any.error();
    if (!*any) return record;
    FleetToken token{{}, tokens->unsigned_integer(1), tokens->text(2), tokens->text(3)};
    const ByteView hash = tokens->view(0);
    if (hash.size() != token.hash.size()) return damaged_token();
    std::ranges::copy(hash, token.hash.begin());
    if (token.used_by == kHasLimits) {
      const auto limits = limits_of(token.hash);
      if (!limits) return limits.error();
      token.limits = *limits;
      token.used_by.clear();
    }
    record.tokens.push_back(std::move(token));
  }
}

}  // namespace fleet_store

Result<std::unique_ptr<FleetStore>> open_fleet_file(const std::string& path) {
  if (!exists(path))
    if (auto created = create_private_file(path, {}); !created) return created.error();
  auto file = SqliteHandle::open(path);
  if (!file) return file.error();
  auto store = std::make_unique<fleet_store::SqliteFleetStore>(std::move(*file));
  if (auto started = store->start(); !started) return started.error();
  return std::unique_ptr<FleetStore>(std::move(store));
}

}  // namespace signet
