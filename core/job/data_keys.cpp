#include "core/job/data_keys.hpp"

#include <array>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/data/sizes.hpp"
#include "core/input/formats/format.hpp"
#include "core/job/series_keys.hpp"
#include "core/job/table_keys.hpp"

namespace signet {

namespace data_keys_detail {

using config::Key;
using config::KeyInfo;
using config::Place;
using config::Value;
using Keys = config::KeyTable<Job>;

constexpr const char* kGather = "gather";

config::TextRule column_rule() {
  return {"a column's name of 1 to 256 bytes",
          [](std::string_view text) { return !text.empty() && text.size() <= 256; }};
}

config::TextRule optional_column_rule() {
  return {"\"\" or a column's name of at most 256 bytes",
          [](std::string_view text) { return text.size() <= 256; }};
}

config::TextRule class_rule() {
  return {"a class's name of 1 to 256 bytes", column_rule().accepts};
}

std::string list_text(const std::vector<std::string>& texts) {
  std::vector<std::string> items;
  items.reserve(texts.size());
  for (const auto& text : texts) items.push_back(config::toml_text(text));
  return "[" + config::join(items) + "]";
}

// These keys are written only if they are set, so that earlier versions can read all other jobs.
std::string list_text_if_any(const std::vector<std::string>& texts) {
  return texts.empty() ? std::string() : list_text(texts);
}

/// A number of classes, their names, or the word that requests the names of the agents.
void read_classes(Job& job, const Value& value, const Place& place) {
  if (std::holds_alternative<config::List>(value.data)) {
    auto names = config::read_texts(value, class_rule(), place);
    if (!names) return;
    if (names->size() < 2 || names->size() > kClassesMax)
      return place.refuse("names " + std::to_string(names->size()) + " classes; allowed: 2 to " +
                          std::to_string(kClassesMax));
    job.data.classes = names->size();
    job.data.class_names = std::move(*names);
  } else if (const auto* word = std::get_if<std::string>(&value.data); word != nullptr) {
    if (*word != kGather)
      return place.refuse("is " + config::quoted(*word) +
                          "; allowed: the number of classes, a list of their names such as "
                          "[\"off\", \"on\"], or \"gather\"");
    job.data.gathers_classes = true;
  } else if (const auto count = config::read_integer(value, {0, kClassesMax, "classes"}, place)) {
    job.data.classes = static_cast<std::size_t>(*count);
  }
}

std::string classes_text(const Job& job) {
  if (job.data.gathers_classes) return config::toml_text(kGather);
  if (!job.data.class_names.empty()) return list_text(job.data.class_names);
  return std::to_string(job.data.classes);
}

Key<Job> classes_key() {
  KeyInfo info{"data.classes",
               "A list of class names, in order; or the number of classes, if the labels are 0 to "
               "classes - 1 (0 for regression or reconstruction); or gather, which collects the "
               "labels from all boards when the run starts (csv; the default for images). The last "
               "layer needs one unit per class.",
               "[\"off\", \"on\"]"};
  info.type = "integer, list of texts or word";
  info.allowed = "0 to 65536 classes, 2 to 65536 names, or gather";
  info.unit = "classes";
  return {info, read_classes, classes_text};
}

/// A code for missing values such as -200, as text or number.
void read_missing(Job& job, const Value& value, const Place& place) {
  config::Value texts = value;
  if (auto* list = std::get_if<config::List>(&texts.data); list != nullptr)
    for (auto& item : *list) {
      if (const auto* whole = std::get_if<std::int64_t>(&item.data)) {
        item.data = std::to_string(*whole);
      } else if (const auto* number = std::get_if<double>(&item.data);
                 number != nullptr && std::isfinite(*number)) {
        item.data = config::toml_number(*number);
      }
    }
  if (auto codes = config::read_texts(texts, column_rule(), place))
    job.data.missing_codes = std::move(*codes);
}

Key<Job> missing_key() {
  KeyInfo info{
      "data.missing",
      "Values that mean \"missing\", besides an empty field, NA and similar texts (csv, npy).",
      "[\"-200\", \"999.9\"]"};
  info.type = "list of texts or numbers";
  info.allowed = "each of 1 to 256 bytes";
  return {info, read_missing,
          [](const Job& job) { return list_text_if_any(job.data.missing_codes); }};
}

Key<Job> features_key() {
  KeyInfo info{"data.features",
               "Input columns; by default, all columns that have no other role (csv).",
               "[\"celsius\", \"pascal\"]"};
  info.type = "list of texts";
  info.allowed = column_rule().allowed;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (auto names = config::read_texts(value, column_rule(), place))
              job.data.feature_columns = std::move(*names);
          },
          [](const Job& job) { return list_text_if_any(job.data.feature_columns); }};
}

Key<Job> bad_lines_key() {
  static const config::NumberRange range{0, 1, ""};
  KeyInfo info{"data.bad_lines",
               "Maximum fraction of unreadable lines or pictures that a board skips; above it, "
               "loading fails (csv, images).",
               config::toml_number(kUnreadableMax)};
  info.type = "number";
  info.allowed = config::allowed_text(range);
  info.default_text = config::toml_number(kUnreadableMax);
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto share = config::read_number(value, range, place))
              job.data.unreadable_max = *share;
          },
          [](const Job& job) {
            const double share = job.data.unreadable_max;
            return share == kUnreadableMax ? std::string() : config::toml_number(share);
          }};
}

Key<Job> channels_key() {
  static const std::vector<std::string> words{"first", "last"};
  KeyInfo info{"data.channels",
               "Whether the files' samples are [channels, height, width] or [height, width, "
               "channels] (npy).",
               "\"last\""};
  info.type = "word";
  info.allowed = config::join(words);
  info.default_text = "\"first\"";
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, words, place))
              job.data.channels_last = *word == 1;
          },
          [](const Job& job) {
            return job.data.channels_last ? std::string("\"last\"") : std::string();
          }};
}

Key<Job> outliers_key() {
  static const std::vector<std::string> words{"auto", "replace", "keep"};
  KeyInfo info{"data.outliers",
               "How to treat extreme outliers in the training data: replace clips them to the "
               "range of the other values, keep leaves them unchanged, and auto keeps those that "
               "may be rare events (csv, npy).",
               "\"keep\""};
  info.type = "word";
  info.allowed = config::join(words);
  info.default_text = "\"auto\"";
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, words, place))
              job.data.outliers = static_cast<OutlierRule>(*word);
          },
          [](const Job& job) {
            if (job.data.outliers == OutlierRule::Auto) return std::string();
            return config::toml_text(words[static_cast<std::size_t>(job.data.outliers)]);
          }};
}

Key<Job> normalise_key() {
  static const std::vector<std::string> words{"none", "all", "feature", "board"};
  KeyInfo info{"data.normalise",
               "How to standardise the inputs. all uses one mean and deviation for all values, and "
               "feature one per feature, both over the data of all boards. With board, each board "
               "standardises inputs and targets with its own statistics.",
               "\"feature\""};
  info.type = "word";
  info.allowed = config::join(words);
  info.default_text =
      "\"feature\" for csv and npy data if model.input is [features] or data.window is set; "
      "otherwise \"all\"";
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, words, place))
              job.normalise = static_cast<Normalise>(*word);
          },
          [](const Job& job) {
            return config::toml_text(words[static_cast<std::size_t>(job.normalise)]);
          },
          // Omitted in the sample, so that it is derived from the other keys of the edited file.
          [](const Job& /*job*/) { return std::string(); }};
}

void add_columns(Keys& keys) {
  keys.text(
      {"data.label", "Column that holds the label (csv with classes).", "\"species\""},
      optional_column_rule(), [](auto& job) -> auto& { return job.data.label_column; });
  keys.texts(
      {"data.targets", "Columns to predict (loss mean_squared_error; npy: a name for each target).",
       "[\"temperature\"]"},
      column_rule(), [](auto& job) -> auto& { return job.data.target_columns; });
  keys.texts(
      {"data.ignore", "Columns that are neither features nor labels (csv).", "[\"timestamp\"]"},
      column_rule(), [](auto& job) -> auto& { return job.data.ignored_columns; });
}

void add_distribution(Keys& keys) {
  keys.word<Distribution>(
      {"data.distribution",
       "How similar the boards' data are. auto starts with the plain majority, and switches to "
       "votes with a carry if the data differ. equal always uses the plain majority. With unequal, "
       "boards take local steps between votes, which suits slow links. Sets the defaults of "
       "training.local_steps, training.noise and vote.feedback.",
       "\"auto\"",
       {},
       {},
       {},
       "\"auto\", or \"equal\" with a key of another voting rule (docs/voting.md)"},
      {{"equal", Distribution::Equal},
       {"unequal", Distribution::Unequal},
       {"auto", Distribution::Auto}},
      [](auto& job) -> auto& { return job.distribution; });
}

}  // namespace data_keys_detail

void add_data_keys(config::KeyTable<Job>& keys) {
  namespace detail = data_keys_detail;
  std::vector<std::pair<std::string, std::string>> names;
  for (const Format& format : formats()) names.emplace_back(format.name, format.name);
  keys.word<std::string>(
      {"data.format", "Format of the data files on all boards."}, names,
      [](auto& job) -> auto& { return job.data.format; });
  keys.custom(detail::classes_key());
  detail::add_columns(keys);
  keys.custom(detail::normalise_key());
  detail::add_distribution(keys);
  keys.custom(detail::features_key());
  keys.custom(detail::missing_key());
  keys.custom(detail::bad_lines_key()).may_change = true;
  keys.custom(detail::channels_key());
  keys.custom(detail::outliers_key());
  add_series_keys(keys);
  add_table_keys(keys);
}

}  // namespace signet
