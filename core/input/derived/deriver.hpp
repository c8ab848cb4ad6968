#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/row.hpp"

namespace signet {

class ReadingCache;

/// The place of a row in its series; see InputRow.
struct SeriesPlace {
  std::uint32_t series = 0;
  std::uint32_t rows = 0;  ///< since the last gap, with this one
  std::optional<std::int64_t> ms = {};
  bool ends_sample = false;
  std::int32_t offset_ms = 0;  ///< of the log's clock from `ms`

  static SeriesPlace of(const InputRow& row, bool ends_sample) {
    return {row.series, static_cast<std::uint32_t>(row.series_rows), row.series_ms, ends_sample,
            row.time ? row.time->offset_ms : 0};
  }

  using Numbers = std::array<std::int64_t, 4>;  ///< for PackedList
  Numbers to_numbers() const {
    return {series, rows, ms.value_or(0),
            4 * std::int64_t{offset_ms} + (ms ? 2 : 0) + (ends_sample ? 1 : 0)};
  }
  static SeriesPlace from_numbers(const Numbers& n) {
    return {static_cast<std::uint32_t>(n[0]), static_cast<std::uint32_t>(n[1]),
            (n[3] & 2) != 0 ? std::optional(n[2]) : std::nullopt, (n[3] & 1) != 0,
            static_cast<std::int32_t>(n[3] >> 2)};
  }
};

/// Computes one kind of derived inputs for one series.
class DerivedInputs {
 public:
  virtual ~DerivedInputs() = default;
  /// Takes the next row. If it ends a sample, writes the inputs in the order of input_names() and
  /// returns true. NaN is a missing value in both.
  virtual bool add(const SeriesPlace& place, std::span<const float> row,
                   std::span<float> inputs) = 0;

  ReadingCache* cache = nullptr;  ///< for inputs that are slow to compute
};

/// Each kind is defined in one file of this folder, and listed in deriver.cpp.
using MakeDerivedInputs = std::unique_ptr<DerivedInputs>(const DataSpec& spec,
                                                         const std::vector<std::string>& columns);

/// Computes the inputs of data.derive from the rows of all series, for training and predictions.
class Deriver {
 public:
  /// Fails with Mismatch, naming `file`, if the columns do not give the model's number of inputs.
  /// `spec` must outlive the object.
  static Result<Deriver> create(const DataSpec& spec, std::vector<std::string> columns,
                                const std::string& file);

  const std::vector<std::string>& names() const { return names_; }
  /// The inputs of the sample that ends with this row; empty if none does. Valid until the next
  /// call.
  std::span<float> add(const SeriesPlace& place, std::span<const float> row,
                       ReadingCache* cache = nullptr);
  /// Frees the state of a series that gets no more rows.
  void end_series(std::uint32_t series) { series_.erase(series); }

 private:
  Deriver(const DataSpec& spec, std::vector<std::string> columns);

  const DataSpec* spec_;
  std::vector<std::string> columns_, names_;
  std::vector<float> inputs_;
  std::map<std::uint32_t, std::unique_ptr<DerivedInputs>> series_;
};

}  // namespace signet
