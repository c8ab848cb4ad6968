#pragma once

#include <optional>
#include <string>
#include <vector>

#include "coordinator/console/fault_figures.hpp"
#include "coordinator/results/exported_model.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

// Results for people. All tables use these functions, so that they show the same figures.

/// "93.50 %", "74.80 % balanced", "mean error 0.28 kw" or "loss 0.0123"; "-" if the score is empty.
/// `targets` are Quality::targets. Without a mean error, a regression has "RMS error 0.41 kw".
/// Another `measure` gives "1.5 false alarms in 1,000".
std::string score_text(const ModelScore& score, const std::vector<std::string>& targets,
                       ScoreStyle measure = ScoreStyle::Usual);
/// Only the figure of that text, for columns.
std::string score_figure(const ModelScore& score, const std::vector<std::string>& targets,
                         ScoreStyle measure = ScoreStyle::Usual);

/// Who reads a result. A terminal leaves out what says nothing, and a pipe keeps all rows.
enum class Audience { Pipe, Terminal };
/// That of the standard output.
Audience stdout_audience();
inline ScoreStyle measure_for(const Quality& quality, Audience audience) {
  return audience == Audience::Terminal ? measure_of(quality) : ScoreStyle::Usual;
}

/// Such as "'clog': recall 96.7 % (on trained rows), measured on 1 board"; "" if no class was
/// measured, and on a terminal if the model finds all classes. A job for faults always has it,
/// because no other figure says that its faults are learned.
std::string weakest_text(const WeakestClass& weakest, Audience audience, bool is_of_faults);
/// Such as "1.5 in 1,000 held-out samples of 'normal'"; "" without a normal class. `adapts`: the
/// boards use copies of their own, which these figures do not describe. A job for faults leads with
/// the count: "3 of 2,000 held-out samples of 'normal' (1.5 in 1,000)".
std::string false_alarms_text(const FalseAlarms& alarms, bool adapts, bool is_of_faults);
/// Such as "'baering', which the last good run lacked"; "" for none.
std::string new_classes_text(const std::vector<std::string>& classes);

/// The result and who has measured it; `note` follows. Needs a result. That of a job for faults
/// begins with the false alarms.
std::string result_row(const Quality& quality, Audience audience, const std::string& note = "");
inline constexpr const char* kNetworkAlone =
    "`signet evaluate` has the error of the blended forecasts";
/// Says what the result is of. `file` is "" if no file has the evaluated model.
std::string subject_rows(const Quality& quality, const std::string& file);
/// The trivial answer.
std::string trivial_row(const Quality& quality);
std::string warning_rows(const Quality& quality);
/// The adapted models, the trivial answer, the start, the worst board, false alarms, single classes
/// and warnings.
std::string quality_rows(const Quality& quality, Audience audience = Audience::Pipe);
/// An earlier model that is better than the last one; "" for none. Its round is 0 if unknown.
std::string best_row(const std::optional<KeptModel>& best, const Quality& quality,
                     Audience audience);

/// "" unless `q` describes an earlier model.
std::string last_model_row(const ModelScore& last, const Quality& q, Audience audience);

}  // namespace signet
