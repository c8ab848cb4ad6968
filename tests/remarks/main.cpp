// signet-remarks: how often remarks on agents' signs are wrong, and how often they name liars.
// ./dev remarks runs it.
#include <cstdio>
#include <fstream>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "core/input/load.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "tests/remarks/trial.hpp"

namespace signet::test {

namespace {

struct StudyOptions {
  std::uint64_t runs = 750, first = 1, rounds = 100;
  std::string images, json;
};

struct Row {
  std::string boards, lies;
  std::uint64_t runs = 0, runs_wrong = 0, runs_unequal = 0, rounds = 0;
  Trial sum;
};

void add(Row& row, const Trial& trial) {
  ++row.runs;
  row.runs_wrong += trial.accused > 0 ? 1U : 0U;
  row.runs_unequal += trial.unequal_data ? 1U : 0U;
  row.sum.honest += trial.honest;
  row.sum.liars += trial.liars;
  row.sum.accused += trial.accused;
  row.sum.named += trial.named;
  for (std::size_t word = 0; word < kWords; ++word) {
    row.sum.of_honest[word] += trial.of_honest[word];
    row.sum.of_liars[word] += trial.of_liars[word];
  }
  if (row.sum.first_wrong.empty()) row.sum.first_wrong = trial.first_wrong;
}

void print(const Row& row) {
  std::printf("| %-10s | %-13s | %6llu | %5llu | %5zu | %5llu | %6zu | %5zu | %5zu | %5llu |\n",
              row.boards.c_str(), row.lies.c_str(), static_cast<unsigned long long>(row.rounds),
              static_cast<unsigned long long>(row.runs), row.sum.honest,
              static_cast<unsigned long long>(row.runs_wrong),
              row.sum.of_honest[static_cast<std::size_t>(Word::Differs)], row.sum.liars,
              row.sum.named, static_cast<unsigned long long>(row.runs_unequal));
  if (!row.sum.first_wrong.empty()) std::printf("  %s\n", row.sum.first_wrong.c_str());
  std::fflush(stdout);
}

class Study {
 public:
  explicit Study(const StudyOptions& options) : options_(options) {}

  void row(Task task, const std::string& lies, std::size_t agents, std::uint64_t runs,
           std::uint64_t rounds) {
    Row row{std::string(name_of(task)), lies.empty() ? "none" : lies, 0, 0, 0, rounds, {}};
    const LiarSpec spec = lies.empty() ? LiarSpec{} : *parse_liars(lies);
    for (std::uint64_t run = 0; run < std::max<std::uint64_t>(1, runs); ++run)
      add(row,
          run_trial(draw_boards(task, options_.first + run, agents, {}, images_), spec, rounds));
    print(row);
    wrong_ += row.runs_wrong;
    json_.push_back({{"boards", row.boards},
                     {"liars", row.lies},
                     {"rounds", row.rounds},
                     {"runs", row.runs},
                     {"honest_agents", row.sum.honest},
                     {"runs_with_a_wrong_accusation", row.runs_wrong},
                     {"honest_agents_that_differ", row.sum.of_honest[3]},
                     {"lying_agents", row.sum.liars},
                     {"lying_agents_named", row.sum.named},
                     {"runs_called_unequal", row.runs_unequal}});
  }

  int run() {
    if (!options_.images.empty()) {
      DataSpec spec;
      spec.classes = 10;
      spec.input = {28, 28};
      auto loaded = load_dataset(spec, options_.images, Part::Train, machine_files());
      if (!loaded) {
        std::fprintf(stderr, "--images: %s\n", loaded.error().message.c_str());
        return 2;
      }
      images_ = std::move(*loaded);
    }
    std::puts(
        "| boards     | liars         | rounds |  runs | honest | wrong runs | differ | liars | "
        "named | unequal |");
    std::puts("|---|---|---|---|---|---|---|---|---|---|");
    for (const Task task : kDrawnTasks) row(task, "", 0, options_.runs, options_.rounds);
    if (images_) row(Task::Images, "", 0, options_.runs / 20, options_.rounds);
    for (const Task task : kDrawnTasks) row(task, "", 0, options_.runs / 75, 3000);
    for (const std::string lie : {"flip", "random", "constant", "collude"})
      for (const std::string share : {"0.15:", "0.3:", "0.45:"}) {
        row(Task::Stations, share + lie, 20, options_.runs / 75, options_.rounds);
        if (images_) row(Task::Images, share + lie, 20, options_.runs / 375, options_.rounds);
      }
    if (!options_.json.empty()) std::ofstream(options_.json) << json_.dump(2) << "\n";
    return wrong_ == 0 ? 0 : 1;
  }

 private:
  StudyOptions options_;
  std::optional<Dataset> images_;
  std::uint64_t wrong_ = 0;
  nlohmann::ordered_json json_ = nlohmann::ordered_json::array();
};

}  // namespace

}  // namespace signet::test

int main(int argc, char** argv) {
  signet::test::StudyOptions options;
  CLI::App app{"How often are remarks on agents' signs wrong, and do they name liars?"};
  app.add_option("--runs", options.runs, "honest fleets of each kind")
      ->check(CLI::Range(1, 10'000'000));
  app.add_option("--first", options.first, "seed of the first fleet");
  app.add_option("--rounds", options.rounds, "of each run")->check(CLI::Range(16, 1'000'000));
  app.add_option("--images", options.images, "folder of Fashion-MNIST, for boards with real data");
  app.add_option("--json", options.json, "write the rows there as well");
  CLI11_PARSE(app, argc, argv);
  return signet::test::Study(options).run();
}
