// Replacing the data during a run.
#include <algorithm>
#include <utility>

#include "agent/trainer/learner.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/places.hpp"

namespace signet {
namespace renewal_detail {

std::vector<std::string> unknown_classes(const Dataset& data,
                                         const std::vector<std::string>& classes) {
  std::vector<std::string> unknown;
  const auto places = places_in(classes, data.notes().classes);
  for (std::size_t c = 0; c < places.size(); ++c)
    if (places[c] < 0) unknown.push_back(data.notes().classes[c]);
  return unknown;
}

Error misfit(const std::string& what) {
  return {ErrorKind::Mismatch, what};
}

}  // namespace renewal_detail

Result<std::string> Learner::renew(std::shared_ptr<const Dataset> data) {
  using namespace renewal_detail;
  if (data->size() == 0) return misfit("no samples are left");
  if (data->features_count() != data_->features_count() ||
      data->targets_count() != data_->targets_count() ||
      data->labels().empty() != data_->labels().empty())
    return misfit(
        data->features_count() != data_->features_count() ? "the number of features has changed"
        : data->targets_count() != data_->targets_count() ? "the number of targets has changed"
        : data->labels().empty()                          ? "the samples no longer have labels"
                                 : "the samples now have labels, but the run began without labels");
  const DataNotes& of_run = data_->notes();
  Normalisation order;
  order.columns = of_run.columns;
  if (of_run.classes_gathered) order.classes = of_run.classes;
  std::string remark;
  if (data->notes().columns != order.columns || data->notes().classes != of_run.classes) {
    Dataset aligned = *data;
    const auto unknown = unknown_classes(*data, order.classes);
    if (of_run.classes_gathered && !unknown.empty()) {
      aligned = data->of_classes(order.classes);
      if (aligned.size() == 0) return misfit("no sample has a class of the run");
      remark = "left out " + counted(data->size() - aligned.size(), "sample") +
               " of classes that were unknown when the run began: " + names_text(unknown);
    }
    if (auto done = aligned.align(order); !done) return done.error();
    data = std::make_shared<const Dataset>(std::move(aligned));
  }
  data_ = std::move(data);
  owned_.reset();
  sampler_ = split_data();
  if (secant_) secant_.emplace();  // its stored batch cannot be drawn again
  return remark;
}

}  // namespace signet
