#include "core/job/data_keys.hpp"

#include <string>
#include <utility>
#include <vector>

#include "core/base/text.hpp"
#include "core/data/settings/keys.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/job/data_values.hpp"

namespace signet {

namespace data_keys_detail {

using config::Key;
using config::KeyInfo;
using config::Place;
using config::Value;
using Keys = config::KeyTable<Job>;

constexpr const char* kGather = "gather";

/// A number of classes, their names, or the word that requests the names of the agents.
void read_classes(Job& job, const Value& value, const Place& place) {
  if (std::holds_alternative<config::List>(value.data)) {
    const auto limit = key_type::TextLimit::of_classes();
    auto names = config::read_texts(value, {limit.allowed, limit.accepts}, place);
    if (!names) return;
    if (names->size() < 2 || names->size() > kClassesMax)
      return place.refuse("names " + std::to_string(names->size()) + " classes; allowed: 2 to " +
                          std::to_string(kClassesMax));
    job.data.classes = names->size();
    job.data.class_names = std::move(*names);
  } else if (const auto* word = std::get_if<std::string>(&value.data); word != nullptr) {
    if (*word != kGather)
      return place.refuse("is " + quoted_text(*word) +
                          "; allowed: the number of classes, a list of their names such as "
                          "[\"off\", \"on\"], or \"gather\"");
    job.data.gathers_classes = true;
  } else if (const auto count = config::read_integer(value, {0, kClassesMax, "classes"}, place)) {
    job.data.classes = static_cast<std::size_t>(*count);
  }
}

std::string classes_text(const Job& job) {
  if (job.data.gathers_classes) return config::toml_text(kGather);
  if (!job.data.class_names.empty()) return config::toml_texts(job.data.class_names);
  return std::to_string(job.data.classes);
}

Key<Job> classes_key() {
  KeyInfo info{
      "data.classes",
      "The class names in order, or the number of classes if the labels are numbered from "
      "0. Use 0 for regression or reconstruction. For csv, images and audio, the value \"gather\" "
      "collects the labels from all boards when the run starts; it is the default for "
      "images and audio. The last layer needs one unit per class.",
      "[\"off\", \"on\"]"};
  info.type = "integer, list of texts or word";
  info.allowed = "0 to 65536 classes, 2 to 65536 names, or gather";
  info.unit = "classes";
  return {info, read_classes, classes_text};
}

void add_normalise(Keys& keys) {
  keys.word<Normalise>(
      {.path = "data.normalise",
       .description =
           "How to standardise the inputs. \"all\": all values share one mean and "
           "standard deviation. \"feature\": each feature has its own. Both use the "
           "data of all boards. \"board\": each board standardises inputs and "
           "targets with its own statistics. \"level\": each board subtracts its own normal level, "
           "and the scale is shared (docs/faults.md). \"whiten\": also shrinks the strongest "
           "directions of "
           "the inputs, which saves rounds (docs/init.md). \"none\": no standardisation.",
       .example = "\"feature\"",
       .default_text = "\"feature\" for csv and npy data if model.input has one dimension or if "
                       "data.window is set; otherwise \"all\"",
       .unset_in_sample = true},
      {{"none", Normalise::None},
       {"all", Normalise::All},
       {"feature", Normalise::Feature},
       {"board", Normalise::Board},
       {"level", Normalise::Level},
       {"whiten", Normalise::Whiten}},
      [](auto& job) -> auto& { return job.normalise; });
}

void add_distribution(Keys& keys) {
  keys.word<Distribution>(
      {.path = "data.distribution",
       .description = "How similar the boards' data are. \"equal\": each step is a plain majority "
                      "vote. \"auto\": starts like \"equal\", and adds error feedback if the data "
                      "differ.",
       .example = "\"auto\"",
       .default_text =
           "\"auto\", or \"equal\" if the job sets certain voting keys (see docs/voting.md)",
       .unset_in_sample = true},
      {{"equal", Distribution::Equal}, {"auto", Distribution::Auto}},
      [](auto& job) -> auto& { return job.distribution; });
}

}  // namespace data_keys_detail

void add_data_keys(config::KeyTable<Job>& keys, std::string_view table) {
  namespace detail = data_keys_detail;
  for (const DataKey& key : data_keys()) {
    if (key.is_member() || !key.path.starts_with(table)) continue;
    keys.custom(job_key(key));
    // These keys also depend on the model or the run, and keep their places in the canonical text.
    if (key.path == "data.format") keys.custom(detail::classes_key());
    if (key.path == "data.ignore") {
      detail::add_normalise(keys);
      detail::add_distribution(keys);
    }
  }
}

}  // namespace signet
