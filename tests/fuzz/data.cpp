// Data sets and models, as they lie in files.
#include <array>
#include <memory>
#include <span>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/data/saved_dataset.hpp"
#include "core/input/arrays/idx_file.hpp"
#include "core/input/arrays/npy_file.hpp"
#include "core/input/bytes/gunzip.hpp"
#include "core/input/bytes/zip.hpp"
#include "core/model/file/external_file.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/pictures/exif.hpp"
#include "core/pictures/picture.hpp"
#include "tests/core/data/memory_file.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {

namespace {

std::vector<ParameterBlock> fuzzed_blocks() {
  return {{"0.dense.weight", {2, 3}, 0, 6}, {"0.dense.bias", {2}, 6, 2}};
}

/// A file of version 1 with `size` bytes of data.
Bytes npy_of(const std::string& type, const std::string& shape, std::size_t size) {
  std::string header =
      "{'descr': '" + type + "', 'fortran_order': False, 'shape': " + shape + ", }";
  header.resize(117, ' ');
  header += '\n';
  const std::string start("\x93NUMPY\x01\0\x76\0", 10);
  return bytes_of(start + header + std::string(size, '\x3f'));
}

}  // namespace

void fuzz_picture(ByteView input) {
  static_cast<void>(exif_orientation(input));
  const auto picture = read_picture(input, "fuzz.jpg", {3, 4, 5});
  if (picture) SIGNET_CHECK(picture->size() == 60, "as many values as were asked for");
}

std::vector<Bytes> picture_seeds() {
  const Pixels pixels = plain_picture(9, 7, {10, 100, 200});
  JpegOptions jpeg, progressive;
  jpeg.orientation = 6;
  progressive.progressive = true;
  return {jpeg_of(pixels, jpeg),
          jpeg_of(pixels, progressive),
          png_of(pixels, {PngKind::Alpha, true, 3}),
          png_of(pixels, {PngKind::Palette}),
          webp_of(pixels, {.lossy = true, .orientation = 6}),
          webp_of(pixels, {.clear = {3}}),
          bytes_of(exif_of(6))};
}

/// The input follows the values in the file. Adds a trailer with the right digest.
void fuzz_saved_data(ByteView input) {
  const auto file = std::make_shared<MemoryFile>();
  file->bytes.resize(64);
  file->bytes.insert(file->bytes.end(), input.begin(), input.end());
  const std::array<std::uint64_t, 3> ending{input.size(), digest(input), 0x3161746164676973};
  const auto bytes = std::as_bytes(std::span(ending));
  file->bytes.insert(file->bytes.end(), bytes.begin(), bytes.end());
  const auto data = restore_dataset(file, file->bytes.size(), "fuzz");
  if (data) SIGNET_CHECK(data->size() <= 64, "a sample has one byte at least");
}

std::vector<Bytes> saved_data_seeds() {
  MemoryFile file;
  const Dataset data({4}, std::vector<float>{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}, {0, 1, 2}, {});
  const auto length = save_dataset(data, "fuzz", file);
  SIGNET_CHECK(length && *length == file.bytes.size(), "memory takes it");
  // Without the values (12 floats and 3 labels) and the trailer.
  return {Bytes(file.bytes.begin() + 60, file.bytes.end() - 24)};
}

void fuzz_idx(ByteView input) {
  static_cast<void>(bool{parse_idx(input, "fuzz.idx")});
  static_cast<void>(bool{parse_idx_labels(input, "fuzz.idx")});
}

std::vector<Bytes> idx_seeds() {
  const std::string_view images(
      "\0\0\x08\x03\0\0\0\x02\0\0\0\x02\0\0\0\x02"
      "abcdefgh",
      24);
  const std::string_view labels("\0\0\x08\x01\0\0\0\x03\x01\x02\x03", 11);
  const std::string_view floats("\0\0\x0d\x01\0\0\0\x01\x3f\x80\0\0", 12);
  return {bytes_of(images), bytes_of(labels), bytes_of(floats)};
}

/// The first byte selects the settings and the size of the pieces.
void fuzz_stream(ByteView input) {
  if (input.empty()) return;
  const auto choice = std::to_integer<std::size_t>(input[0]);
  DataSpec spec;
  spec.format = "csv";
  spec.missing_codes = {"-1"};
  if ((choice & 1U) != 0) spec.feature_columns = {"x", "y"};
  if ((choice & 2U) != 0) spec.series.rows = 3;
  if ((choice & 6U) == 6) spec.series.group_column = "g";
  if ((choice & 8U) != 0) spec.series.time_features = {TimeFeature::Weekday};
  if ((choice & 5U) == 5 && (choice & 128U) != 0) spec.table.interval_ms = 60'000;
  spec.input = {(2 + 2 * spec.series.time_features.size()) *
                std::max<std::size_t>(1, spec.series.rows)};
  const Disk disk{{"-", to_bytes(input.subspan(1))}};
  const std::size_t piece = 1 + choice / 16 * 3;
  const Streamed whole(spec, "-", files_of(disk)), parts(spec, "-", files_of(disk, piece)),
      pipe(spec, "-", files_of(disk, piece, true));
  for (const Streamed* each : {&whole, &parts, &pipe})
    SIGNET_CHECK(each->values.size() == each->lines.size() * spec.input[0],
                 "samples suit the model");
  if (whole.error.empty() && parts.error.empty())
    SIGNET_CHECK(same_values(whole.values, parts.values) && whole.problems == parts.problems,
                 "the size of the pieces does not matter");
  static_cast<void>(bool{load_dataset(spec, "-", Part::Train, files_of(disk))});
}

std::vector<Bytes> stream_seeds() {
  const std::string table =
      "May\r\ntime;g;x;y\r\n1.5.2025 10:00;a;1,5;-1\r\n1.5.2025 "
      "10:01;\"a\";2;3\r\n\"torn\r\n1.5.2025 10:02;a;;4\r\ny;x;g;time\r\n5;6;a;1.5.2025 10:03";
  std::vector<Bytes> seeds{bytes_of("\x23ts,x,y\n1700000030,1,2\n1700000020,3,4\n1700000010,5,6\n"),
                           bytes_of("\x12" + to_text(npy_of("<f4", "(4, 2)", 32)))};
  seeds.push_back(bytes_of(
      "\x85ts,sensor,value\n1700000000,x,1\n1700000001,y,2 V\n1700000130,y,3 V\n1700000050,x,4\n"));
  seeds.push_back(bytes_of("\x11{\"x\": 1}\n{\"y\": 2, \"z\": [3]}\n{\"x\": 4"));
  for (const char choice : {'\x00', '\x11', '\x23', '\x3f', '\x4a', '\x97'})
    seeds.push_back(bytes_of(choice + table));
  return seeds;
}

void fuzz_npy(ByteView input) {
  auto features = NpyFeatures::open("fuzz.npy", input.size(), {input.begin(), input.end()}, {});
  for (bool has_more = bool{features}; has_more;) {
    const auto block = features->next();
    has_more = block && block->after > 0;
  }
  static_cast<void>(bool{parse_npy_labels(input, "fuzz.npy")});
  static_cast<void>(bool{parse_npy_targets(input, "fuzz.npy")});
}

std::vector<Bytes> npy_seeds() {
  return {npy_of("<f4", "(3,)", 12), npy_of("<f8", "(1, 2)", 16), npy_of("<i8", "(2,)", 16),
          npy_of("|u1", "(2, 2)", 4), npy_of(">i2", "(2,)", 4)};
}

void fuzz_zip(ByteView input) {
  const auto entries = read_zip(input, "fuzz.npz");
  if (!entries) return;
  for (const ZipEntry& entry : *entries)
    if (entry.size <= std::uint64_t{1} << 20) static_cast<void>(bool{unzip(entry, "fuzz.npz")});
}

std::vector<Bytes> zip_seeds() {
  // "signs" four times, as it is and deflated.
  const std::string_view archive(
      "PK\x03\x04\x14\x00\x00\x00\x00\x00\x00\x00!\x00\x01\xe9\xe7\xec\x17\x00\x00"
      "\x00\x17\x00\x00\x00\x05\x00\x00\x00\x61.npysigns signs signs signsPK\x03"
      "\x04\x14\x00\x00\x00\x08\x00\x00\x00!\x00\x01\xe9\xe7\xec\x0a\x00\x00\x00"
      "\x17\x00\x00\x00\x05\x00\x00\x00\x62.npy+\xceL\xcf+V(F'\x01PK\x01\x02\x14"
      "\x03\x14\x00\x00\x00\x00\x00\x00\x00!\x00\x01\xe9\xe7\xec\x17\x00\x00\x00"
      "\x17\x00\x00\x00\x05\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x80\x01\x00"
      "\x00\x00\x00\x61.npyPK\x01\x02\x14\x03\x14\x00\x00\x00\x08\x00\x00\x00!\x00"
      "\x01\xe9\xe7\xec\x0a\x00\x00\x00\x17\x00\x00\x00\x05\x00\x00\x00\x00\x00\x00"
      "\x00\x00\x00\x00\x00\x80\x01:\x00\x00\x00\x62.npyPK\x05\x06\x00\x00\x00\x00"
      "\x02\x00\x02\x00\x66\x00\x00\x00g\x00\x00\x00\x00\x00",
      227);
  return {bytes_of(std::string(archive))};
}

void fuzz_gunzip(ByteView input) {
  static_cast<void>(bool{gunzip(input, "fuzz.gz", std::size_t{1} << 20)});
}

std::vector<Bytes> gunzip_seeds() {
  // "signs", once and as two members.
  const std::string_view member(
      "\x1f\x8b\x08\0\0\0\0\0\x02\x03\x2b\xce\x4c\xcf\x2b\x06\0\x81\x6e\x94\x41\x05\0\0\0", 25);
  const std::string one(member);
  return {bytes_of(one), bytes_of(one + one)};
}

void fuzz_safetensors(ByteView input) {
  const auto parameters = parameters_from_safetensors(input, fuzzed_blocks());
  if (parameters) SIGNET_CHECK(parameters->size() == 8, "as many as the model has");
}

std::vector<Bytes> safetensors_seeds() {
  const std::vector<float> parameters{1, 2, 3, 4, 5, 6, 7, 8};
  return {to_safetensors(fuzzed_blocks(), parameters, {{"signet", "fuzz"}}),
          to_safetensors(fuzzed_blocks(), parameters, {})};
}

void fuzz_model_file(ByteView input) {
  if (const auto external = read_external_file(input, 5))
    SIGNET_CHECK(external->parameters.size() == 5, "all of them");
  const auto model = read_model_file(input);
  if (model) SIGNET_CHECK(model->parameters.size() == model->network.dimension(), "all of them");
}

std::vector<Bytes> model_file_seeds() {
  ModelCard card;
  card.model.input = {1, 3, 3};
  card.model.outputs = 1;
  card.model.loss = LossKind::MeanSquaredError;
  LayerSpec conv, pool;
  conv.kind = LayerKind::Conv2d;
  conv.channels = 1;
  conv.kernel = 2;
  pool.kind = LayerKind::MaxPool;
  pool.kernel = 2;
  card.model.layers = {conv, pool};
  card.normalisation = {{1}, {2}};
  card.data.target_columns = {"y"};
  card.seen = {{0}, {1}};
  const std::vector<float> parameters{1, 2, 3, 4, 5};
  const std::vector<ParameterBlock> blocks{{"0.conv2d.weight", {1, 1, 2, 2}, 0, 4},
                                           {"0.conv2d.bias", {1}, 4, 1}};
  return {to_model_file(card, blocks, parameters)};
}

}  // namespace signet::test
