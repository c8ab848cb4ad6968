#include "agent/data/sources.hpp"

#include <filesystem>
#include <string_view>
#include <system_error>
#include <vector>

#include "core/base/random.hpp"
#include "core/input/formats/picture_tree.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace main_sources {

class SourceStamp {
 public:
  explicit SourceStamp(const std::string& path) : value_(hash_text(path)) {}

  void add(const std::string& file) {
    // Missing files have a stamp, too.
    std::error_code ignored;
    const auto changed = std::filesystem::last_write_time(file, ignored).time_since_epoch();
    value_ = mix(value_, hash_text(file));
    value_ = mix(value_, std::uint64_t{std::filesystem::file_size(file, ignored)});
    value_ = mix(value_, static_cast<std::uint64_t>(changed.count()));
  }
  std::uint64_t value() const { return value_; }

 private:
  std::uint64_t value_;
};

/// Names of the training files in a folder, without .gz.
std::vector<std::string> file_names(const std::string& format) {
  if (format == "idx") return {"train-images-idx3-ubyte", "train-labels-idx1-ubyte"};
  if (format == "csv") return {"train.csv"};
  if (format == "npy")
    return {"train-features.npy", "train-labels.npy", "train-targets.npy", "train.npz"};

  return {};
}

void add_pictures(const std::string& path, SourceStamp& stamp) {
  const auto tree = find_pictures(path, Part::Train, list_folder);
  if (!tree) return;
  for (const PictureClass& each : tree->classes)
    for (const std::string& name : each.pictures) stamp.add(each.path + name);
  for (const std::string& name : tree->unsorted) stamp.add(tree->path + name);
}

class KeyText {
 public:
  std::string text;

  void operator()(const std::string& item) {
    text += std::to_string(item.size()) + ":" + item + ",";
  }
  void operator()(const std::vector<std::string>& items) {
    text += std::to_string(items.size()) + "[";
    for (const std::string& item : items) (*this)(item);
  }
  void operator()(const std::vector<std::size_t>& items) {
    for (const std::size_t item : items) text += std::to_string(item) + "x";
  }
  void operator()(double number) { text += std::to_string(number) + ","; }
};

}  // namespace main_sources

std::uint64_t stamp_of_sources(const std::string& format, const std::string& path) {
  main_sources::SourceStamp stamp(path);
  if (format == "images") {
    main_sources::add_pictures(path, stamp);
    return stamp.value();
  }
  stamp.add(path);  // one file, or a folder in which others may be new
  for (const std::string& name : main_sources::file_names(format))
    for (const std::string_view ending : {"", ".gz"})
      stamp.add(path + "/" + name + std::string(ending));
  return stamp.value();
}

std::vector<FileStamp> stamps_of_folders(const std::string& path) {
  std::vector<FileStamp> stamps{stamp_of(path)};
  const auto tree = find_pictures(path, Part::Train, list_folder);
  if (!tree) return stamps;
  stamps.push_back(stamp_of(tree->path));
  for (const PictureClass& each : tree->classes) stamps.push_back(stamp_of(each.path));
  return stamps;
}

std::string spec_key(const DataSpec& spec) {
  // These bindings do not compile if a member is added and missing here.
  const auto& [format, classes, label, targets, ignored, input, names, gathers, features, missing,
               unreadable, channels_last, replaces, series] = spec;
  const auto& [rows, step, group, gap_s, time_features, dates, time_columns] = series;
  main_sources::KeyText key;
  key(format), key(static_cast<double>(classes)), key(label), key(targets);
  key(ignored), key(input), key(names), key(gathers ? 1.0 : 0.0), key(features), key(missing);
  key(unreadable), key(channels_last ? 1.0 : 0.0), key(static_cast<double>(replaces));
  key(static_cast<double>(rows)), key(static_cast<double>(step)), key(group), key(gap_s);
  for (const TimeFeature feature : time_features) key(static_cast<double>(feature));
  key(static_cast<double>(dates)), key(time_columns);
  return key.text;
}

}  // namespace signet
