#include <algorithm>
#include <cmath>
#include <cstring>
#include <limits>
#include <map>
#include <span>

#include "core/base/random.hpp"
#include "core/data/saved_dataset.hpp"
#include "core/input/load.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/data/memory_file.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace storage_test {

/// Compares bits, so that NaN equals NaN.
bool same_bits(const std::vector<float>& a, const std::vector<float>& b) {
  return std::ranges::equal(std::as_bytes(std::span(a)), std::as_bytes(std::span(b)));
}

/// Checks that batches, statistics and notes are equal.
void check_same(const Dataset& a, const Dataset& b, std::uint64_t seed = 1) {
  REQUIRE(a.size() == b.size());
  REQUIRE(a.features_count() == b.features_count());
  const DataSummary one = a.summarise(a.features_count()), other = b.summarise(b.features_count());
  CHECK(std::memcmp(one.mean.data(), other.mean.data(), one.mean.size() * sizeof(double)) == 0);
  CHECK(std::memcmp(one.variance.data(), other.variance.data(),
                    one.variance.size() * sizeof(double)) == 0);
  CHECK(a.notes() == b.notes());
  CHECK(a.feature_ranges() == b.feature_ranges());
  const Normalisation scales = normalisation_from(a.summarise(1));
  Rng rng(seed);
  std::vector<std::size_t> indices(40);
  Batch from_a, from_b;
  for (int attempt = 0; attempt < 20; ++attempt) {
    for (std::size_t& index : indices) index = rng.below(a.size());
    a.gather(indices, scales, from_a);
    b.gather(indices, scales, from_b);
    CHECK(same_bits(from_a.features, from_b.features));
    CHECK(from_a.labels == from_b.labels);
    CHECK(same_bits(from_a.targets, from_b.targets));
  }
}

/// A table of 7 MB with missing values, quoted texts of two lines, invalid lines and repeated
/// headers.
std::string long_table() {
  Rng rng(5);
  const std::string header = "name,a,b,c,on\r\n";
  std::string text = header;
  for (int i = 0; i < 160'000; ++i) {
    if (rng.below(1000) == 0) text += "torn,1\r\n";
    if (rng.below(5000) == 0) text += header;
    text += rng.below(50) == 0 ? "\"a \"\"long\"\"\r\nname, " + std::to_string(i) + "\"" : "pump";
    for (int c = 0; c < 3; ++c) {
      text += "," + std::to_string(static_cast<double>(rng.below(100'000)) / 1000);
      if (rng.below(30) == 0) text.erase(text.rfind(',') + 1);
    }
    text += rng.below(2) == 0 ? ",0\r\n" : ",1\r\n";
  }
  text += "pump,65535,1,2,1";  // an outlier, without a line break
  return text;
}

DataSpec sensors() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.label_column = "on";
  spec.ignored_columns = {"name"};
  spec.outliers = OutlierRule::Replace;
  return spec;
}

TEST_CASE("a table that is read in pieces and kept in a file gives the same samples",
          "[data][slow]") {
  const Bytes table = text_bytes(long_table());
  const auto whole = parse_csv(sensors(), table, "d/train.csv");
  REQUIRE(whole);
  CHECK(whole->notes().lines_left_out > 0);
  CHECK(whole->notes().remarks.size() == 1);
  const auto file = std::make_shared<MemoryFile>();
  for (const bool packed : {false, true}) {
    Disk disk;
    disk[packed ? "d/train.csv.gz" : "d/train.csv"] = packed ? gzip_bytes(table) : table;
    const auto parts = load_dataset(sensors(), "d", Part::Train, files_of(disk, 300'001),
                                    storage_in(file, 200'000));
    if (!parts) FAIL(parts.error().message);
    CHECK(parts->rows().in_memory() == nullptr);
    if (packed) {
      CHECK(parts->size() == whole->size());  // the errors have another file name
    } else {
      check_same(*whole, *parts);
    }
  }
  const auto roomy = load_dataset(sensors(), "d", Part::Train,
                                  files_of({{"d/train.csv", table}}, 100'000), DataStorage());
  REQUIRE(roomy);
  CHECK(roomy->rows().in_memory() != nullptr);
  check_same(*whole, *roomy);
}

TEST_CASE("columns of data in a file are reordered, and samples selected", "[data]") {
  const Bytes table = text_bytes("c,a,on\n1,10,0\n2,20,1\n,30,0\n4,,1\n5,50,0\n");
  DataSpec spec = sensors();
  spec.ignored_columns.clear();
  auto memory = parse_csv(spec, table, "t");
  auto in_file = parse_csv(spec, table, "t");
  REQUIRE((memory && in_file));
  const auto file = std::make_shared<MemoryFile>();
  REQUIRE(in_file->move_to_storage(storage_in(file, 8)));
  Normalisation order;
  order.columns = {"a", "c"};
  REQUIRE(memory->align(order));
  REQUIRE(in_file->align(order));
  check_same(*memory, *in_file);
  check_same(memory->shard(1, 2), in_file->shard(1, 2));
  const std::vector<std::size_t> again{4, 0, 4, 2};
  check_same(memory->pick(again).pick(std::vector<std::size_t>{1, 2}),
             in_file->pick(again).pick(std::vector<std::size_t>{1, 2}));
  REQUIRE(in_file->move_to_storage(DataStorage()));
  CHECK(in_file->rows().in_memory() != nullptr);
  check_same(*memory, *in_file);
}

TEST_CASE("a board only keeps its shard of the images", "[data]") {
  std::string images("\0\0\x08\x03\0\0\0\x07\0\0\0\x02\0\0\0\x03", 16);
  std::string labels("\0\0\x08\x01\0\0\0\x07", 8);
  for (char i = 0; i < 42; ++i) images += i;
  for (char i = 0; i < 7; ++i) labels += i;
  const Disk disk{{"d/train-images-idx3-ubyte.gz", gzip_bytes(text_bytes(images))},
                  {"d/train-labels-idx1-ubyte", text_bytes(labels)}};
  DataSpec spec;
  spec.classes = 10;
  const auto all = load_dataset(spec, "d", Part::Train, files_of(disk, 1000));
  REQUIRE(all);
  for (const std::size_t length : {1U, 5U, 1000U})
    for (std::size_t shard = 0; shard < 3; ++shard) {
      // The shards have 12 or 18 bytes, which stay in memory or go to a file.
      DataStorage storage = storage_in(std::make_shared<MemoryFile>(), length == 5 ? 7 : 100);
      storage.shard = shard;
      storage.shards = 3;
      const auto own = load_dataset(spec, "d", Part::Train, files_of(disk, length), storage);
      if (!own) FAIL(own.error().message);
      check_same(all->shard(shard, 3), *own);
    }
  const Disk torn{{"d/train-images-idx3-ubyte", text_bytes(images.substr(0, 50))}};
  check_fails(load_dataset(spec, "d", Part::Train, files_of(torn, 7)), ErrorKind::Malformed,
              {"d/train-images-idx3-ubyte", "58", "50"});
}

TEST_CASE("a compressed file is also checked if it is read in pieces", "[data]") {
  const Bytes table = text_bytes("a,on\n1,0\n2,1\n");
  Bytes twice = gzip_bytes(table);
  const Bytes more = gzip_bytes(text_bytes("3,1\n"));
  twice.insert(twice.end(), more.begin(), more.end());
  const auto load = [](Bytes packed, std::size_t length) {
    DataSpec spec = sensors();
    spec.ignored_columns.clear();
    return load_dataset(spec, "d", Part::Train,
                        files_of({{"d/train.csv.gz", std::move(packed)}}, length));
  };
  for (const std::size_t length : {1U, 7U, 100'000U}) {
    const auto read = load(twice, length);
    REQUIRE(read);
    CHECK(read->size() == 3);
    Bytes padded = twice;
    padded.resize(padded.size() + 100);
    CHECK(load(padded, length));
    check_fails(load(Bytes(twice.begin(), twice.end() - 3), length), ErrorKind::Malformed,
                {"d/train.csv.gz", "truncated"});
    Bytes dirty = twice;
    dirty.push_back(std::byte{7});
    dirty.push_back(std::byte{7});
    check_fails(load(dirty, length), ErrorKind::Malformed, {"d/train.csv.gz", "copy it again"});
  }
}

TEST_CASE("samples from an unreadable file are NaN, with the reason", "[data]") {
  const auto file = std::make_shared<MemoryFile>();
  Dataset data({2}, std::vector<std::uint8_t>{1, 2, 3, 4}, {0, 1}, {});
  REQUIRE(data.move_to_storage(storage_in(file, 1)));
  Batch batch;
  data.gather(std::vector<std::size_t>{1}, {}, batch);
  CHECK(batch.features == std::vector<float>{3, 4});
  CHECK(batch.problem.empty());
  file->fails = true;
  data.gather(std::vector<std::size_t>{1}, {}, batch);
  CHECK(std::isnan(batch.features[0]));
  CHECK(batch.problem == "the disk fails");
}

TEST_CASE("a saved data set is restored completely, or refused", "[data]") {
  const Bytes table = text_bytes("c,a,on\n1,10,0\n2,20,1\n,30,0\nx,,1\n5,50,0\n");
  DataSpec spec = sensors();
  spec.ignored_columns.clear();
  spec.unreadable_max = 0.5;
  const auto data = parse_csv(spec, table, "t");
  REQUIRE(data);
  const auto file = std::make_shared<MemoryFile>();
  const auto length = save_dataset(*data, "key", *file);
  REQUIRE(length);
  CHECK(*length == file->bytes.size());
  const auto restored = restore_dataset(file, *length, "key");
  REQUIRE(restored);
  check_same(*data, *restored);
  check_fails(restore_dataset(file, *length, "other"), ErrorKind::Mismatch, {"other data"});
  for (std::uint64_t cut = 0; cut < *length; cut += 3)
    check_fails(restore_dataset(file, cut, "key"), ErrorKind::Corrupt, {"incomplete"});
  file->bytes[file->bytes.size() - 40] ^= std::byte{1};
  check_fails(restore_dataset(file, *length, "key"), ErrorKind::Corrupt, {"incomplete"});
}

}  // namespace storage_test
}  // namespace signet::test
