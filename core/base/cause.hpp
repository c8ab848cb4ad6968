#pragma once

#include <cstdint>

namespace signet {

/// The exact causes of errors that some code must tell apart. Each has a row in the table of
/// agent/session/disclosure.cpp, in this order. The numbers are never stored or sent.
enum class Cause : std::uint8_t {
  None,  ///< only the kind of the error is known

  // The data of a board.
  NoDataPath,
  LabelsAreFreeText,
  WordsAreFreeText,
  NoClassOfRun,
  UnknownClass,
  UnnamedClass,  ///< a label is a word, but the job's classes are numbers
  NotANumber,
  NotFinite,
  ColumnNotInHeader,
  EmptyTable,
  NoHeader,     ///< a table begins with a row of values
  InvalidText,  ///< a name or label is not valid in the encoding of its file
  Truncated,
  Damaged,
  NoSamples,
  WrongInputShape,
  OtherInterval,     ///< the rows are further apart than data.row_interval
  NoNormalRows,      ///< the anomaly model in use flags nearly the whole log
  UnansweredAlarms,  ///< no normal rows are left outside the alarms of a model of faults
  NoNormalClass,     ///< no sample has data.normal_class, so the board has no level
  UnreadablePeriods,
  PeriodsWithoutTimes,  ///< the job takes its labels from periods, but the log has no times
  PeriodsOnOtherClock,  ///< only one of a period and the log has an offset from UTC

  // Gradients and the privacy budget.
  LossNotFinite,
  BatchUnreadable,
  RunBudgetSpent,
  BoardBudgetSpent,
  LedgerDamaged,
  LedgerUnreadable,
  LedgerNotSaved,

  // External trainers.
  NoTrainerSocket,
  NoTrainer,
  TrainerRefused,
  TrainerHasOtherModel,
  TrainerHasNoSamples,
  TrainerLossNotFinite,
  NoGradient,
  WrongGradientSize,
  ConnectionClosed,
  NoAnswer,
  TrainerExited,
  TrainerKilled,
  TrainerExitedTooOften,
  TrainerKilledTooOften,

  TooManyColumns,  ///< for a hello

  // Errors that no board reports.
  OtherColumns,       ///< those of an agent differ from those of the run
  WrongHeaderLength,  ///< of a safetensors file
  Diverged,           ///< a model is useless, and was not written to its path

  Count,  ///< not a cause, but their number
};

}  // namespace signet
