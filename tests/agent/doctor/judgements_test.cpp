#include "agent/doctor/judgements.hpp"

#include <algorithm>
#include <chrono>
#include <map>

#include "core/base/error.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace judgements_test {

using Level = Finding::Level;

DataFiles files(const test::TextDisk& contents) {
  return test::text_files(contents);
}

bool holds(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

AddressCheck checked(std::optional<Result<Handshake>> handshake, bool encrypted = true) {
  return {"tcp://lab:7300", Endpoint{"192.0.2.1", 7300}, std::move(handshake), encrypted};
}

TEST_CASE("the doctor says why a board is near or far", "[agent][doctor]") {
  const Endpoint laptop{"198.51.100.10", 7300};
  const auto text = [&laptop](const char* own, int ms) {
    LastRoute last{{laptop}, laptop.host};
    if (ms > 0) last.round_trip = {std::chrono::milliseconds(ms)};
    return judge_distance(Dialler({laptop}, last, {{*parse_ip_address(own), 120}}, {})).text;
  };
  CHECK(text("198.51.100.2", 3)
            .starts_with("near: the coordinator is in this board's own network, and answers "
                         "within 3 ms"));
  CHECK(text("198.51.100.2", 60).starts_with("far: the coordinator needs 60 ms to answer"));
  CHECK(text("198.51.100.2", 0).starts_with("far: the coordinator has not answered this board"));
  CHECK(text("192.0.2.2", 3).starts_with("far: the coordinator is outside this board's own"));
}

TEST_CASE("doctor counts the samples and classes of each data format", "[agent][doctor]") {
  using namespace std::string_literals;
  const std::string images = "\0\0\x08\x03\0\0\0\2\0\0\0\1\0\0\0\2"s + "abcd",
                    labels = "\0\0\x08\x01\0\0\0\2"s + "\3\7";
  const auto idx = look_at_data(
      "d", files({{"d/train-images-idx3-ubyte", images}, {"d/train-labels-idx1-ubyte", labels}}));
  CHECK(idx.level == Level::Ok);
  CHECK(idx.text == "d: 2 samples of 1x2, 2 classes from 3 to 7");
  REQUIRE(idx.details.size() == 2);
  CHECK(holds(idx.details[0], "3 1, 7 1"));
  const auto unlabelled = look_at_data("d", files({{"d/train-images-idx3-ubyte", images}}));
  CHECK(unlabelled.text == "d: 2 samples of 1x2");
  const auto csv = look_at_data("d", files({{"d/train.csv", "a,b,c\n1,2,3\n4,5,6\n"}}));
  CHECK(csv.text == "d: 2 samples of 3 columns");
  CHECK(csv.details ==
        std::vector<std::string>{"a  numbers  1 to 4", "b  numbers  2 to 5", "c  numbers  3 to 6"});
}

TEST_CASE("doctor reads all tables of a pattern, and some pictures of each folder",
          "[agent][doctor]") {
  CHECK(look_at_data("d/*.log", files({{"d/1.log", "a\n1\n"}, {"d/2.log", "a\n5\n"}})).details ==
        std::vector<std::string>{"a  numbers  1 to 5"});
  const auto pictures = look_at_data("d", files({{"d/a/1.png", ""}}));
  CHECK(pictures.level == Level::Problem);
  CHECK(pictures.details == std::vector<std::string>{"a  1", "d/a/1.png: is empty; copy it again"});
}

TEST_CASE("doctor shows words with their counts, and missing values", "[agent][doctor]") {
  const auto csv = look_at_data(
      "d", files({{"d/train.csv", "at,x,pump\n12:30,1,on\n12:31,NA,off\n12:32,3,on\n"}}));
  CHECK(csv.level == Level::Ok);
  CHECK(csv.text == "d: 3 samples of 1 column, and words in 'pump'");
  CHECK(look_at_data("d", files({{"d/train.csv", "x,y\n1,1\n2,1\nERR,1\n"}})).level ==
        Level::Warning);
  CHECK(csv.details == std::vector<std::string>{"at    times    left out",
                                                "x     numbers  1 to 3       1 missing",
                                                "pump  words    off 1, on 2"});
}

TEST_CASE("doctor warns of words among numbers, which the job may ignore", "[agent][doctor]") {
  const auto words = look_at_data("d", files({{"d/train.csv", "hour,b\nnoon,2\n7,5\n"}}));
  CHECK(words.level == Level::Warning);
  CHECK(holds(words.text, "'noon' is not a number"));
  CHECK(holds(words.advice, "data.ignore"));
  const auto torn = look_at_data("d", files({{"d/train.csv", "a,b\n1\n"}}));
  CHECK(torn.level == Level::Problem);
}

TEST_CASE("doctor warns of a column without a name, which a job can leave out", "[agent][doctor]") {
  for (const std::string rows : {"1,N,3\n4,SW,6\n", "1,2,3\n4,5,6\n"}) {
    const auto found = look_at_data("d", files({{"d/train.csv", "a,,c\n" + rows}}));
    CHECK(found.level == Level::Warning);
    CHECK(found.text == "d: column 2 has values, but no name");
    CHECK(holds(found.details.at(0), "2 samples of 2 columns"));
  }
  CHECK(look_at_data("d", files({{"d/train.csv", ",a,\n0,1,\n1,2,\n"}})).level == Level::Ok);
}

TEST_CASE("data.rename can tell the columns of a repeated name apart", "[agent][doctor]") {
  DataFiles log = files({{"d/a.csv", "t,t,t\n1,2,3\n"}});
  log.renamed = {{"t", "air"}, {"t.2", "oil"}};
  const auto found = look_at_data("d", log);
  CHECK(found.details == std::vector<std::string>{"air    numbers  1 to 1",
                                                  "air.1  numbers  2 to 2",
                                                  "oil    numbers  3 to 3"});
}

TEST_CASE("the name of a folder does not change what doctor finds", "[agent][doctor]") {
  const auto torn = look_at_data("d; data.header", files({{"d; data.header/a.csv", "a,b\n1\n"}}));
  CHECK(torn.level == Level::Problem);
  CHECK(torn.text == "d; data.header/a.csv:2: the line has 1 column, but the header has 2");
  CHECK(torn.advice == "correct the line, and quote fields that hold the separator");
}

TEST_CASE("data that are not there, or not whole, are a problem with code 4", "[agent][doctor]") {
  const auto none = look_at_data("d", files({}));
  CHECK(none.level == Level::Problem);
  CHECK(none.code == ExitCode::Data);
  CHECK(holds(none.text, "d has no training data"));
  const auto cut = look_at_data("d", files({{"d/train-images-idx3-ubyte", "nonsense"}}));
  CHECK(cut.level == Level::Problem);
  CHECK(cut.code == ExitCode::Data);
  CHECK(holds(cut.text, "d/train-images-idx3-ubyte"));
}

TEST_CASE("doctor names an entry of data.rename that matches nothing", "[agent][doctor]") {
  DataFiles log = files({{"d/a.csv", "CO2_ppm,temp\n500,20\n600,21\n"}});
  log.renamed = {{"CO2_ppm", "co2"}, {"tmep", "celsius"}};
  const auto found = look_at_data("d", log);
  CHECK(found.level == Level::Ok);
  REQUIRE(found.details.size() == 3);
  CHECK(found.details[2] ==
        "data.rename: these data have no column or topic 'tmep'; unless it is for another job, "
        "check its spelling");
}

TEST_CASE("doctor accepts logs that need a key of the job", "[agent][doctor]") {
  DataFiles history =
      files({{"d/a.csv",
              "entity_id,state,last_changed\nsensor.a,1,1717149600\nsensor.a,3,1717149900\n"}});
  history.renamed = {{"sensor.a", "co2"}};
  const auto readings = look_at_data("d", history);
  CHECK(readings.level == Level::Ok);
  REQUIRE(readings.details.size() == 3);
  CHECK(holds(readings.details[1], "co2"));
  CHECK(holds(readings.details[2], "grouped by 5min"));
  CHECK_FALSE(holds(readings.details[2], "data.interval"));
  const auto bare = look_at_data("d", files({{"d/a.csv", "5,7\n3,4\n"}}));
  CHECK(bare.level == Level::Warning);
  CHECK(holds(bare.advice, "data.header"));
  const auto folders = look_at_data("d", files({{"d/on/a.csv", "x\n1\n"}}));
  CHECK(folders.level == Level::Ok);
  CHECK(holds(folders.details.back(), "data.label_from"));
}

TEST_CASE("doctor converts memory to the number of parameters that fit", "[agent][doctor]") {
  const auto much = judge_memory(std::uint64_t{3'200'000'000});
  CHECK(much.level == Level::Ok);
  CHECK(holds(much.text, "3.2 GB"));
  CHECK(holds(much.text, "100 million parameters"));
  CHECK(judge_memory(std::uint64_t{20'000'000}).level == Level::Warning);
  CHECK(judge_memory(Error{ErrorKind::Missing, "no /proc"}).text == "no /proc");
}

TEST_CASE("a full or read-only disk is a warning, for an agent keeps nothing there",
          "[agent][doctor]") {
  CHECK(judge_disk("/v", std::uint64_t{2'000'000'000}, {}).level == Level::Ok);
  const auto full = judge_disk("/v", std::uint64_t{0}, {});
  CHECK(full.level == Level::Warning);
  CHECK(holds(full.text, "/v: 0 B left; the agent can still vote"));
  const auto read_only =
      judge_disk("/v", std::uint64_t{9'000'000}, Error{ErrorKind::Denied, "read-only"});
  CHECK(read_only.level == Level::Warning);
  CHECK(holds(read_only.advice, "mounted read-only"));
}

TEST_CASE("a clock that is years off is reported as harmless", "[agent][doctor]") {
  CHECK(judge_clock(0).level == Level::Ok);
  CHECK(holds(judge_clock(0).text, "years off, which is harmless"));
  CHECK(holds(judge_clock(1'800'000'000).text, "does not need to be accurate"));
  CHECK(judge_clock(0, true).level == Level::Warning);
  CHECK(holds(judge_clock(0, true).text, "data.keep"));
  CHECK(judge_clock(1'800'000'000, true).level == Level::Ok);
}

TEST_CASE("each result of a connection has its own message and exit code", "[agent][doctor]") {
  CHECK(judge_address(checked(Handshake::Opened)).level == Level::Ok);
  CHECK(holds(judge_address(checked(Handshake::Opened)).text, "accepts this board's"));
  CHECK(holds(judge_address(checked(Handshake::Opened, false)).text, "not encrypted"));
  CHECK(judge_address(checked(Handshake::KeyDenied)).code == ExitCode::Refused);
  CHECK(holds(judge_address(checked(Handshake::NoCommonGround)).text, "server_key"));
  CHECK(holds(judge_address(checked(Handshake::NoCommonGround, false)).text, "requires keys"));
  CHECK(holds(judge_address(checked(Handshake::NoAnswer)).text, "does not answer"));
  for (const Handshake handshake :
       {Handshake::KeyDenied, Handshake::NoCommonGround, Handshake::NoAnswer}) {
    CHECK(judge_address(checked(handshake)).level == Level::Problem);
    CHECK_FALSE(judge_address(checked(handshake)).advice.empty());
  }
  CHECK(judge_address(checked(std::nullopt)).level == Level::Unseen);
  const auto nobody =
      judge_address({"tcp://lab:1", make_error(ErrorKind::Unavailable, "nobody", "why?")});
  CHECK(nobody ==
        Finding{"coordinator", Level::Problem, "tcp://lab:1: nobody", "why?", ExitCode::Network});
}

TEST_CASE("one address that answers makes the others' problems warnings", "[agent][doctor]") {
  Findings one{judge_address(checked(Handshake::NoAnswer)),
               judge_address(checked(Handshake::Opened))};
  settle_addresses(one);
  CHECK(one[0].level == Level::Warning);
  CHECK(one[1].level == Level::Ok);
  Findings none{judge_address(checked(Handshake::NoAnswer)),
                judge_address(checked(Handshake::KeyDenied))};
  settle_addresses(none);
  CHECK(none[0].level == Level::Problem);
}

TEST_CASE("doctor shows the state of the service with the command to change it",
          "[agent][doctor]") {
  const auto judged = [](const std::string& active, const std::string& boot) {
    return judge_service("LoadState=loaded\nActiveState=" + active + "\nUnitFileState=" + boot +
                             "\nExecMainStatus=3\nProtectHome=yes\n",
                         "/srv/data");
  };
  CHECK(judged("active", "enabled").level == Level::Ok);
  CHECK(holds(judged("active", "disabled").advice, "systemctl enable"));
  CHECK(holds(judged("inactive", "disabled").advice, "enable --now"));
  CHECK(holds(judged("failed", "enabled").text, "exit code 3"));
  CHECK(judge_service("LoadState=not-found\nActiveState=inactive\n", "").level == Level::Ok);
  const auto hidden = judge_service(
      "LoadState=loaded\nActiveState=active\nUnitFileState=enabled\nProtectHome=yes\n",
      "/home/pi/data");
  CHECK(hidden.level == Level::Problem);
  CHECK(hidden.advice == "sudo signet-agent allow /home/pi/data");
}

/// `lines` are separated by spaces.
Finding judged_service(std::string lines, const ServiceHost& host = {}) {
  std::ranges::replace(lines, ' ', '\n');
  return judge_service("LoadState=loaded\nUnitFileState=enabled\n" + lines, "/srv/data", host);
}

TEST_CASE("doctor calls no phase of a crash loop running, and points to the journal",
          "[agent][doctor]") {
  const std::string loop = "ActiveState=activating NRestarts=57 ";
  const std::map<std::string, std::string> endings{
      {"SubState=auto-restart ExecMainCode=1 ExecMainStatus=226",
       "; it has last ended with exit code 226"},
      {"SubState=auto-restart ExecMainCode=2 ExecMainStatus=9",
       "; it has last ended with signal 9"},
      {"SubState=auto-restart-queued ExecMainCode=3 ExecMainStatus=6",
       "; it has last ended with signal 6"},
      {"SubState=start ExecMainCode=0 ExecMainStatus=0", ""}};
  for (const auto& [phase, ending] : endings) {
    const Finding found = judged_service(loop + phase);
    CHECK(found.text == "does not stay up: 57 restarts" + ending);
    CHECK(holds(found.advice, "journalctl -u signet-agent"));
    CHECK(exit_code_of({found}) == ExitCode::Other);
  }
  const Finding first = judged_service("ActiveState=activating SubState=start NRestarts=0");
  CHECK(first.level == Level::Warning);
  CHECK(first.text == "is still starting");
  CHECK(holds(first.advice, "journalctl -u signet-agent"));
}

TEST_CASE("doctor trusts a service with several restarts once it has run for a minute",
          "[agent][doctor]") {
  const auto judged = [](const std::string& restarts, int up_s) {
    return judged_service(
        "ActiveState=active ActiveEnterTimestampMonotonic=9000000000 NRestarts=" + restarts,
        {.now = Instant(std::chrono::seconds(9000 + up_s))});
  };
  CHECK(judged("57", 59).level == Level::Warning);
  CHECK(judged("57", 59).text == "has been up for less than a minute, after 57 restarts");
  CHECK(holds(judged("57", 59).advice, "journalctl -u signet-agent"));
  CHECK(judged("57", 60).level == Level::Ok);
  CHECK(judged("1", 2).level == Level::Ok);
}

TEST_CASE("doctor names an agent of the other architecture if the service does not run",
          "[agent][doctor]") {
  for (const std::string state : {"activating NRestarts=57", "failed", "inactive"}) {
    const Finding found = judged_service("ActiveState=" + state, {"armhf", "arm64"});
    CHECK(found.level == Level::Problem);
    CHECK(holds(found.text, "built for armhf, but this system is arm64"));
    CHECK(found.advice == "install the package or the archive for arm64");
  }
  CHECK(holds(judged_service("ActiveState=failed", {"arm64", "armhf"}).advice, "for armhf"));
  CHECK(judged_service("ActiveState=active", {"armhf", "arm64"}).level == Level::Ok);
  for (const char* system : {"armhf", "armel", ""})
    CHECK(judged_service("ActiveState=failed ExecMainStatus=3", {"armhf", system}).text ==
          "has failed with exit code 3");
}

TEST_CASE("doctor heeds limits of memory, and says if they have no effect", "[agent][doctor]") {
  constexpr std::uint64_t kFree = 3'200'000'000;
  const std::string unlimited = "MemoryHigh=infinity\nMemoryMax=infinity\n",
                    limited = "MemoryHigh=320000000\nMemoryMax=400000000\n";
  CHECK(judge_memory(kFree, {}, unlimited).text.starts_with("3.2 GB available: "));
  CHECK(judge_memory(kFree, {}, limited)
            .text.starts_with("320 MB available in the cgroup: enough for 10 m"));
  CHECK(judge_memory(kFree, {false, 20'000'000}).advice == "raise the limit");
  const Finding harmless = judge_memory(kFree, {true}, unlimited);
  CHECK(harmless.level == Level::Ok);
  CHECK(holds(harmless.text, "the memory cgroup is disabled"));
  const Finding ignored = judge_memory(kFree, {true}, limited);
  CHECK(ignored.level == Level::Warning);
  CHECK(ignored.text.starts_with("3.2 GB available: "));
  CHECK(holds(ignored.advice, "cgroup_enable=memory"));
}

}  // namespace judgements_test
}  // namespace signet
