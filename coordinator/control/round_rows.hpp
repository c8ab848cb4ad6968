#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/model_score.hpp"
#include "core/base/result.hpp"

namespace signet {

// Questions about the figures of saved rounds, and about the address of the run's page:
//   {"version": 1, "ask": "rounds", "from": 0}     answered with {"rounds": [...], "more": true}
//   {"version": 1, "ask": "page"}                  answered with {"links": ["http://..."]}

/// A closed round. Fields are the keys of `signet rounds --json` and the columns of --csv.
struct RoundRow {
  std::uint64_t round = 0;  ///< from 0
  double rate = 0;
  std::optional<double> train_loss;  ///< none if nobody voted
  ModelScore test;                   ///< after this round, if it was evaluated
  std::uint64_t voters = 0, abstained = 0, refused = 0;
  double training_s = 0;  ///< at the end of the round, over all restarts

  bool operator==(const RoundRow&) const = default;
};
struct RoundRows {
  std::vector<RoundRow> rounds;
  bool more = false;  ///< request the next ones after the last round
};

/// Limit of the rounds in an answer, so that it does not delay training.
inline constexpr std::size_t kRoundsPerAnswer = 500;

std::string rounds_question(std::uint64_t from);
std::string page_question();

// For the coordinator:

/// The first requested round; nothing if this is another question.
std::optional<std::uint64_t> rounds_question(std::string_view question);
bool is_page_question(std::string_view question);
std::string rounds_answer(const RoundRows& rows);
/// `links` is empty if the coordinator has no page.
std::string page_answer(const std::vector<std::string>& links);
std::string rounds_failed(const Error& error);

// For clients. They fail like read_status().
Result<RoundRows> read_rounds(std::string_view answer);
Result<std::vector<std::string>> read_page(std::string_view answer);

/// A JSON array with one object per line, for programs. Written in parts to limit memory: `first`
/// opens the array, rounds_json_end() closes it.
std::string rounds_json(const std::vector<RoundRow>& rows, bool first);
std::string rounds_json_end();
/// CSV for spreadsheets (RFC 4180, with \n as the line break): decimal points, and empty fields for
/// unknown values.
std::string rounds_csv_header();
std::string rounds_csv(const std::vector<RoundRow>& rows);

}  // namespace signet
