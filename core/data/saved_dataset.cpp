#include "core/data/saved_dataset.hpp"

#include <algorithm>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"
#include "core/data/array.hpp"

namespace signet {
namespace {

// features | labels | targets | record | length and digest of the record, kMagic
constexpr std::uint64_t kMagic = 0x3361746164676973;  // "sigdata3"
struct Trailer {
  std::uint64_t record_bytes = 0, record_digest = 0, magic = kMagic;
};

/// SampleMarks, as plain lists.
struct SavedMarks {
  std::vector<std::uint8_t> is_marked;
  std::vector<std::uint32_t> groups;
  bool has_local_times = false, has_replaced_values = false;
};

SavedMarks saved_marks(const SampleMarks& marks) {
  return {.is_marked = {marks.is_marked.begin(), marks.is_marked.end()},
          .groups = marks.groups.unpack<std::uint32_t>(),
          .has_local_times = marks.has_local_times,
          .has_replaced_values = marks.has_replaced_values};
}

SampleMarks restored_marks(const SavedMarks& saved) {
  SampleMarks marks{.is_marked = {saved.is_marked.begin(), saved.is_marked.end()},
                    .has_local_times = saved.has_local_times,
                    .has_replaced_values = saved.has_replaced_values};
  for (const std::uint32_t group : saved.groups) marks.groups.push_back(group);
  return marks;
}

/// The description of a data set, without its values.
struct Record {
  std::string key;
  std::uint64_t rows = 0;
  std::uint64_t of_bytes = 0, has_labels = 0, targets = 0;
  std::vector<std::uint64_t> shape;
  std::vector<float> means;
  DataNotes notes;
  std::uint64_t stretch_ms = 0;
  std::vector<std::int64_t> times_ms = {};
  SavedMarks marks = {};
};

/// Calls `each` with every field, both for writing and for reading.
template <typename Fields, typename Each>
void for_each_field(Fields& record, Each& each) {
  auto& [key, rows, of_bytes, has_labels, targets, shape, means, notes, stretch_ms, times_ms,
         marks] = record;
  each(key), each(rows), each(of_bytes), each(has_labels), each(targets), each(shape), each(means);
  auto& [columns, target_names, label, unused, classes, gathered, lines, left_out, pictures, causes,
         series, remarks, words, traits, slow_rows, left_out_percent, levels, unreadable_times,
         open, often_empty, normal_marks_ms, eras] = notes;
  each(columns), each(target_names), each(label), each(unused), each(classes), each(gathered);
  each(lines), each(left_out), each(pictures), each(causes), each(series), each(remarks);
  // Windows, which have an interval, slow rows or unreadable times, are not saved.
  each(words), each(traits.units), each(traits.usual.gaps), each(traits.usual.repeats);
  each(open.gaps), each(open.repeats), each(often_empty), each(normal_marks_ms);
  // The whole log is saved, so no samples are left out near alarms, and no values are moved.
  each(stretch_ms), each(times_ms);
  auto& [is_marked, groups, has_local_times, has_replaced_values] = marks;
  each(is_marked), each(groups), each(has_local_times), each(has_replaced_values);
}

class RecordWriter {
 public:
  Bytes bytes;

  void operator()(const std::string& text) { put(text.size()), put_all(view_bytes(text)); }
  void operator()(std::uint64_t number) { put(number); }
  void operator()(bool yes) { put(yes ? 1 : 0); }
  template <typename T>
  void operator()(const std::vector<T>& items) {
    put(items.size());
    if constexpr (std::is_same_v<T, std::string>) {
      for (const std::string& text : items) (*this)(text);
    } else {
      put_all(std::as_bytes(std::span(items)));
    }
  }
  template <typename Key, typename T>
  void operator()(const std::map<Key, T>& entries) {
    put(entries.size());
    for (const auto& [key, value] : entries) (*this)(key), (*this)(value);
  }

 private:
  void put(std::uint64_t number) { put_all(std::as_bytes(std::span(&number, 1))); }
  void put_all(ByteView more) { bytes.insert(bytes.end(), more.begin(), more.end()); }
};

/// Reads a record. valid() returns false after the first invalid field.
class RecordReader {
 public:
  explicit RecordReader(ByteView bytes) : rest_(bytes) {}

  bool valid() const { return valid_; }
  bool at_end() const { return rest_.empty(); }

  void operator()(std::string& text) {
    text.resize(count_of(1));
    take(std::as_writable_bytes(std::span(text.data(), text.size())));
  }
  void operator()(std::uint64_t& number) { take(std::as_writable_bytes(std::span(&number, 1))); }
  void operator()(bool& yes) {
    std::uint64_t number = 0;
    (*this)(number);
    yes = number != 0;
  }
  template <typename T>
  void operator()(std::vector<T>& items) {
    if constexpr (std::is_same_v<T, std::string>) {
      items.resize(count_of(sizeof(std::uint64_t)));
      for (std::string& text : items) (*this)(text);
    } else {
      items.resize(count_of(sizeof(T)));
      take(std::as_writable_bytes(std::span(items)));
    }
  }
  template <typename Key, typename T>
  void operator()(std::map<Key, T>& entries) {
    for (std::size_t left = count_of(2 * sizeof(std::uint64_t)); left > 0; --left) {
      Key key{};
      (*this)(key), (*this)(entries[key]);
    }
  }

 private:
  /// Reads a number of items, each of at least `each` bytes; 0 if the record is too short for them.
  std::size_t count_of(std::size_t each) {
    std::uint64_t count = 0;
    (*this)(count);
    valid_ = valid_ && count <= rest_.size() / each;
    return valid_ ? static_cast<std::size_t>(count) : 0;
  }
  void take(std::span<std::byte> into) {
    valid_ = valid_ && into.size() <= rest_.size();
    if (!valid_ || into.empty()) return;
    std::memcpy(into.data(), rest_.data(), into.size());
    rest_ = rest_.subspan(into.size());
  }

  ByteView rest_;
  bool valid_ = true;
};

Error incomplete() {
  return {ErrorKind::Corrupt, "the saved data set is incomplete or damaged"};
}

/// True if the number of samples fits the `start` bytes before the record.
bool fits_before(const Record& record, std::uint64_t width, std::uint64_t start) {
  if (width == 0 || width > start || record.targets > start) return record.rows == 0 && start == 0;
  const std::uint64_t each = width * (record.of_bytes != 0 ? 1 : 4) +
                             (record.has_labels != 0 ? 4 : 0) + 4 * record.targets;
  return start % each == 0 && record.rows == start / each;
}

Result<Record> read_record(const ValueFile& file, std::uint64_t length, std::uint64_t& start) {
  Trailer trailer;
  if (length < sizeof trailer) return incomplete();
  const std::uint64_t end = length - sizeof trailer;
  if (auto read = file.read(end, std::as_writable_bytes(std::span(&trailer, 1))); !read)
    return read.error();
  if (trailer.magic != kMagic || trailer.record_bytes > end) return incomplete();
  start = end - trailer.record_bytes;
  Bytes bytes(static_cast<std::size_t>(trailer.record_bytes));
  if (auto read = file.read(start, bytes); !read) return read.error();
  if (digest(ByteView(bytes)) != trailer.record_digest) return incomplete();
  Record record;
  RecordReader reader(bytes);
  for_each_field(record, reader);
  if (!reader.valid() || !reader.at_end()) return incomplete();
  return record;
}

template <typename T>
Status read_values(const ValueFile& file, std::uint64_t& at, std::vector<T>& into) {
  const auto bytes = std::as_writable_bytes(std::span(into));
  auto read = file.read(at, bytes);
  at += bytes.size();
  return read;
}

}  // namespace

Result<std::uint64_t> save_dataset(const Dataset& data, std::string_view key, ValueFile& file) {
  std::uint64_t at = 0;
  const auto add = [&](ByteView bytes) {
    auto written = file.write(at, bytes);
    at += bytes.size();
    return written;
  };
  const std::uint64_t width = data.features_count();
  Status done;
  if (const FeatureRows::Values* values = data.rows().in_memory(); values != nullptr) {
    done = std::visit([&](const auto& raw) { return add(std::as_bytes(std::span(raw))); }, *values);
  } else {
    at = data.size() * width * (data.rows().are_bytes() ? 1 : sizeof(float));
  }
  if (done) done = add(std::as_bytes(data.labels()));
  if (done) done = add(std::as_bytes(data.targets()));
  Record record{std::string(key),
                data.size(),
                data.rows().are_bytes() ? 1U : 0U,
                data.labels().empty() ? 0U : 1U,
                data.targets_count(),
                {},
                {},
                data.notes()};
  record.shape.assign(data.sample_shape().begin(), data.sample_shape().end());
  record.means = data.column_means();
  record.stretch_ms = static_cast<std::uint64_t>(data.origins().stretch_ms);
  record.times_ms = data.origins().ms;
  record.marks = saved_marks(data.origins().marks);
  RecordWriter writer;
  for_each_field(record, writer);
  const Trailer trailer{writer.bytes.size(), digest(ByteView(writer.bytes))};
  if (done) done = add(writer.bytes);
  if (done) done = add(std::as_bytes(std::span(&trailer, 1)));
  if (!done) return done.error();
  return at;
}

Result<Dataset> restore_dataset(std::shared_ptr<const ValueFile> file, std::uint64_t length,
                                std::string_view key) {
  std::uint64_t start = 0;
  auto record = read_record(*file, length, start);
  if (!record) return record.error();
  if (record->key != key)
    return Error{ErrorKind::Mismatch, "the saved data set was made from other data"};
  const std::vector<std::size_t> shape(record->shape.begin(), record->shape.end());
  const std::uint64_t width = element_count(shape).value_or(0);
  const auto fits = [&](const auto& list) { return list.empty() || list.size() == record->rows; };
  const SavedMarks& marks = record->marks;
  if (!fits_before(*record, width, start) || !fits(record->times_ms) || !fits(marks.is_marked) ||
      marks.groups.size() != marks.is_marked.size())
    return incomplete();

  const auto rows = static_cast<std::size_t>(record->rows);
  std::uint64_t at = record->rows * width * (record->of_bytes != 0 ? 1 : sizeof(float));
  std::vector<std::int32_t> labels(record->has_labels != 0 ? rows : 0);
  std::vector<float> targets(rows * static_cast<std::size_t>(record->targets));
  if (auto read = read_values(*file, at, labels); !read) return read.error();
  if (auto read = read_values(*file, at, targets); !read) return read.error();
  FeatureRows features(std::move(file), record->of_bytes != 0, rows,
                       static_cast<std::size_t>(width));
  Dataset data(shape, std::move(features), std::move(record->means), std::move(labels),
               std::move(targets), std::move(record->notes));
  data.set_origins({static_cast<std::int64_t>(record->stretch_ms), std::move(record->times_ms)});
  data.set_marks(restored_marks(marks));
  return data;
}

}  // namespace signet
