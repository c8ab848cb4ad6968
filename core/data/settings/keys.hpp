#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/data/settings/key_types.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// A key of the job that sets a member of DataSpec. The job's parser and canonical text, the
/// metadata of model files, the checks of formats, and the documentation
/// follow from it.
struct DataKey {
  /// When the canonical text has the key. New keys have IfSet, so that earlier versions can read
  /// all jobs without them, and saved runs keep their text.
  enum class Written { IfSet, Always, WithItsFormats };

  std::string_view path;  ///< such as "data.gap_s"
  key_type::Any type;
  std::vector<std::string_view> formats = {};  ///< those that accept the key; empty: all
  /// The kJobVersion of the first release that knows the key; see `changes_inputs`.
  std::uint16_t since = 0;
  /// A version that ignored the key in a model file would predict wrongly. Such a file gets a name
  /// of its format that earlier versions refuse.
  bool changes_inputs = false;
  /// The documentation adds the formats. A member of a table is explained by the table's help.
  std::string_view help = {};
  std::string_view example = {};       ///< TOML
  std::string_view default_text = {};  ///< only if the value in DataSpec{} does not explain it
  Written written = Written::IfSet;
  bool required = false;    ///< a member that its table must have
  bool may_change = false;  ///< when a saved run continues
  /// False if the metadata of a model file have the value in another form; see data_card.cpp.
  bool in_model = true;
  std::string_view model_name = {};  ///< in the metadata, if that is not name()

  /// The path without its first part, such as "gap_s" or "window.rows".
  std::string_view name() const { return path.substr(path.find('.') + 1); }
  bool is_member() const { return name().contains('.'); }
  /// The last part of the path.
  std::string member_name() const { return std::string(path.substr(path.rfind('.') + 1)); }
  /// Empty if the key is no table.
  std::vector<const DataKey*> members() const;

  bool is_for(std::string_view format) const;
  /// True if the value differs from that in DataSpec{}.
  bool is_set(const DataSpec& data) const;
  bool is_written(const DataSpec& data) const;
};

/// All keys with the members of their tables, in the order of the canonical text.
std::span<const DataKey> data_keys();

/// The key with this DataKey::name(), which must exist.
const DataKey& data_key(std::string_view name);

/// The time between the rows of data.resample; 0 without that key.
std::int64_t resampled_interval_ms(const DataSpec& data);

/// The first kJobVersion that resamples the readings of jobs other than forecasts.
inline constexpr std::uint16_t kAnyResamplingSince = 6;
inline bool resamples_without_forecast(const DataSpec& data) {
  return data.table.resamples() && !data.series.forecasts();
}

}  // namespace signet
