#include "core/input/arrays/npy_file.hpp"

#include <cmath>
#include <limits>
#include <numeric>

#include "core/input/arrays/npy_header.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace {

using test::check_fails;
using test::npy_bytes;
using test::npy_of;

/// The only block of a small file, which arrives in pieces of three bytes.
Result<FeatureArray> parse_npy(ByteView bytes, const std::string& file) {
  auto features = NpyFeatures::open(file, bytes.size(), {}, [&]() -> Result<Bytes> {
    const ByteView piece = bytes.first(std::min<std::size_t>(3, bytes.size()));
    bytes = bytes.subspan(piece.size());
    return to_bytes(piece);
  });
  return features ? features->next() : features.error();
}

/// Each value is its own index.
std::vector<float> counted_floats(std::size_t count) {
  std::vector<float> values(count);
  std::iota(values.begin(), values.end(), 0.0F);
  return values;
}

Bytes npy_of_floats(const std::string& shape, std::span<const float> values) {
  return npy_bytes("{'descr': '<f4', 'fortran_order': False, 'shape': " + shape + "}",
                   std::as_bytes(values));
}

std::vector<float> floats_of(const Bytes& file) {
  const auto array = parse_npy(file, "a.npy");
  if (!array) FAIL(array.error().message);
  return std::get<1>(array->values);
}

template <typename T>
void check_integer(const std::string& type) {
  INFO(type);
  const T low = std::numeric_limits<T>::min();
  CHECK(floats_of(npy_of<T>("<" + type, "(3,)", {1, 100, low})) ==
        std::vector<float>{1, 100, static_cast<float>(low)});
  const auto labels = parse_npy_labels(npy_of<T>("<" + type, "(2,)", {7, 0}), "l.npy");
  REQUIRE(labels);
  CHECK(*labels == std::vector<std::int64_t>{7, 0});
}

}  // namespace

TEST_CASE("NpyFeatures reads floats and doubles of either byte order", "[core][data][npy]") {
  CHECK(floats_of(npy_of<float>("<f4", "(3,)", {1.5F, -2, 0})) == std::vector<float>{1.5F, -2, 0});
  CHECK(floats_of(npy_of<double>("<f8", "(2,)", {1.5, -1e-3})) == std::vector<float>{1.5F, -1e-3F});
  CHECK(floats_of(npy_of<double>("=f8", "(1,)", {2})) == std::vector<float>{2});
  CHECK(floats_of(npy_of<unsigned char>(">f4", "(1,)", {0x3f, 0xc0, 0, 0})) ==
        std::vector<float>{1.5F});
  CHECK(floats_of(npy_of<unsigned char>(">i2", "(2,)", {1, 2, 0xff, 0xff})) ==
        std::vector<float>{258, -1});
}

TEST_CASE("NpyFeatures reads every integer type", "[core][data][npy]") {
  check_integer<std::int8_t>("i1");
  check_integer<std::int16_t>("i2");
  check_integer<std::int32_t>("i4");
  check_integer<std::int64_t>("i8");
  check_integer<std::uint16_t>("u2");
  check_integer<std::uint32_t>("u4");
  check_integer<std::uint64_t>("u8");
  CHECK(floats_of(npy_of<unsigned char>("|b1", "(2,)", {0, 1})) == std::vector<float>{0, 1});
}

TEST_CASE("NpyFeatures keeps unsigned bytes as bytes", "[core][data][npy]") {
  const auto array = parse_npy(npy_of<unsigned char>("|u1", "(2, 2)", {0, 128, 255, 3}), "a.npy");
  REQUIRE(array);
  CHECK(array->shape == std::vector<std::size_t>{2, 2});
  CHECK(std::get<0>(array->values) == std::vector<std::uint8_t>{0, 128, 255, 3});
}

TEST_CASE("NpyFeatures makes a double beyond a float infinite and keeps NaN", "[core][data][npy]") {
  const auto values = floats_of(
      npy_of<double>("<f8", "(3,)", {1e300, -1e39, std::numeric_limits<double>::quiet_NaN()}));
  CHECK(values[0] == std::numeric_limits<float>::infinity());
  CHECK(values[1] == -std::numeric_limits<float>::infinity());
  CHECK(std::isnan(values[2]));
}

TEST_CASE("NpyFeatures reads arrays in Fortran order as the same in C order", "[core][data][npy]") {
  // Element (i, j, k) is 100 i + 10 j + k, of 2x3x4; the first index runs fastest in the file.
  std::vector<std::int16_t> fortran;
  std::vector<float> expected;
  for (int k = 0; k < 4; ++k)
    for (int j = 0; j < 3; ++j)
      for (int i = 0; i < 2; ++i)
        fortran.push_back(static_cast<std::int16_t>(100 * i + 10 * j + k));
  for (int i = 0; i < 2; ++i)
    for (int j = 0; j < 3; ++j)
      for (int k = 0; k < 4; ++k) expected.push_back(static_cast<float>(100 * i + 10 * j + k));
  const std::string header = "{'descr': '<i2', 'fortran_order': True, 'shape': (2, 3, 4), }";
  CHECK(floats_of(npy_bytes(header, std::as_bytes(std::span(fortran)))) == expected);
  const std::array<std::uint8_t, 4> bytes{1, 3, 2, 4};
  const auto small =
      parse_npy(npy_bytes("{'descr': '|u1', 'fortran_order': True, 'shape': (2, 2), }",
                          std::as_bytes(std::span(bytes))),
                "a.npy");
  REQUIRE(small);
  CHECK(std::get<std::vector<std::uint8_t>>(small->values) ==
        std::vector<std::uint8_t>{1, 2, 3, 4});
}

TEST_CASE("NpyFeatures reads 16-bit floats", "[core][data][npy]") {
  // 1, -2, 65504 (the largest), 2^-24 (the smallest), 1/3, infinity.
  const auto values = floats_of(
      npy_of<std::uint16_t>("<f2", "(6,)", {0x3C00, 0xC000, 0x7BFF, 0x0001, 0x3555, 0x7C00}));
  CHECK(values[0] == 1);
  CHECK(values[1] == -2);
  CHECK(values[2] == 65504);
  CHECK(values[3] == std::ldexp(1.0F, -24));
  CHECK(values[4] == 0.333251953125F);
  CHECK(values[5] == std::numeric_limits<float>::infinity());
}

TEST_CASE("NpyFeatures reads versions 1 to 3 and header text in any order", "[core][data][npy]") {
  const float value = 3;
  const ByteView data = std::as_bytes(std::span(&value, 1));
  for (const int version : {1, 2, 3})
    CHECK(floats_of(npy_bytes("{'descr': '<f4', 'fortran_order': False, 'shape': (1,), }", data,
                              version)) == std::vector<float>{3});
  CHECK(floats_of(npy_bytes("{\"shape\":(1 , 1L),\"fortran_order\":False,\"descr\":\"<f4\"}",
                            data)) == std::vector<float>{3});
  check_fails(
      parse_npy(npy_bytes("{'descr': '<f4', 'fortran_order': False, 'shape': (1,)}", data, 4),
                "a.npy"),
      ErrorKind::Malformed, {"a.npy", "version 4", "1 to 3"});
}

TEST_CASE("A header that is not the known dictionary is refused", "[core][data][npy]") {
  CHECK(read_npy_header("{'descr': '<f4', 'fortran_order': False, 'shape': ()}"));
  for (const char* text :
       {"", "{", "{}", "{'descr'", "{'descr': ", "{'descr': '<f4", "{'descr': '<f4'}",
        "{'descr': '<f4', 'fortran_order': False}", "{'descr': [",
        "{'descr': '<f4', 'fortran_order': Maybe, 'shape': (1,)}",
        "{'descr': '<f4', 'fortran_order': False, 'shape': (1,), 'extra': 1}",
        "{'descr': '<f4', 'descr': '<f4', 'fortran_order': False, 'shape': (1,)}",
        "{'descr': '<f4', 'fortran_order': False, 'shape': (-1,)}",
        "{'descr': '<f4', 'fortran_order': False, 'shape': (1",
        "{'descr': '<f4', 'fortran_order': False, 'shape': (1 2)}",
        "{'descr': '<f4', 'fortran_order': False, 'shape': (99999999999999999999999,)}",
        "{'descr': '<f4', 'fortran_order': False, 'shape': (1,)} more",
        "{'descr': '<f4' 'fortran_order': False, 'shape': (1,)}"}) {
    INFO(text);
    CHECK_FALSE(read_npy_header(text));
    check_fails(parse_npy(npy_bytes(text, {}), "a.npy"), ErrorKind::Malformed,
                {"a.npy", "header", "numpy.save"});
  }
}

TEST_CASE("NpyFeatures refuses every shortened file", "[core][data][npy]") {
  const Bytes whole = npy_of<float>("<f4", "(2,)", {1, 2});
  for (std::size_t size = 0; size < whole.size(); ++size)
    check_fails(parse_npy(ByteView(whole).first(size), "a.npy"), ErrorKind::Malformed,
                {"a.npy: ", size < 6 ? "\\x93NUMPY" : "truncated"});
  Bytes longer = whole;
  longer.push_back(std::byte{1});
  check_fails(parse_npy(longer, "a.npy"), ErrorKind::Malformed,
              {"has 137 bytes", "its header implies 136"});
}

TEST_CASE("NpyFeatures refuses sizes that overflow", "[core][data][npy]") {
  check_fails(parse_npy(npy_of<float>("<f4", "(4294967295, 4294967295, 4294967295)", {1}), "a.npy"),
              ErrorKind::Malformed, {"a.npy", "4294967295x4294967295"});
  check_fails(parse_npy(npy_of<float>("<f4", "(1073741823, 1)", {1}), "a.npy"),
              ErrorKind::Malformed, {"a.npy"});
}

TEST_CASE("NpyFeatures explains how to save arrays with unsupported types", "[core][data][npy]") {
  check_fails(parse_npy(npy_of<float>("<c8", "(0,)", {}), "a.npy"), ErrorKind::Mismatch,
              {"a.npy", "'c8'", "astype"});
  check_fails(parse_npy(npy_of<float>("|O", "(0,)", {}), "a.npy"), ErrorKind::Mismatch, {"'O'"});
  check_fails(
      parse_npy(npy_bytes("{'descr': [('x', '<f4')], 'fortran_order': False, 'shape': (0,)}", {}),
                "a.npy"),
      ErrorKind::Mismatch, {"[('x', '<f4')]"});
  check_fails(parse_npy(test::text_bytes("PK\3\4 an .npz"), "a.npy"), ErrorKind::Malformed,
              {"a.npy", "numpy.save"});
}

TEST_CASE("parse_npy_labels wants one whole number a sample", "[core][data][npy]") {
  CHECK(parse_npy_labels(npy_of<std::int32_t>("<i4", "(2, 1)", {4, 5}), "l.npy"));
  check_fails(parse_npy_labels(npy_of<std::int32_t>("<i4", "(1, 2)", {4, 5}), "l.npy"),
              ErrorKind::Mismatch, {"l.npy", "(1x2)", "argmax"});
  check_fails(parse_npy_labels(npy_of<std::int32_t>("<i4", "()", {4}), "l.npy"),
              ErrorKind::Mismatch, {"l.npy", "()"});
  CHECK(*parse_npy_labels(npy_of<float>("<f4", "(2,)", {4, 0}), "l.npy") ==
        std::vector<std::int64_t>{4, 0});
  check_fails(parse_npy_labels(npy_of<double>("<f8", "(2,)", {4, 0.5}), "l.npy"),
              ErrorKind::Mismatch, {"l.npy: the label of sample 1 is 0.5", "not an integer"});
  const auto huge = parse_npy_labels(npy_of<std::uint64_t>("<u8", "(1,)", {~0ULL}), "l.npy");
  REQUIRE(huge);
  CHECK(huge->at(0) == std::numeric_limits<std::int64_t>::max());
}

TEST_CASE("parse_npy_targets makes floats of bytes too", "[core][data][npy]") {
  const auto targets = parse_npy_targets(npy_of<unsigned char>("|u1", "(2,)", {1, 2}), "t.npy");
  REQUIRE(targets);
  CHECK(targets->shape == std::vector<std::size_t>{2});
  CHECK(targets->values == std::vector<float>{1, 2});
}

TEST_CASE("the blocks of a large array keep their answers and their numbers", "[core][data][npy]") {
  std::vector<float> features = counted_floats(7 * std::size_t{10'000});
  const std::vector<float> answers = counted_floats(10'000);
  DataSpec spec;
  spec.format = "npy";
  spec.outliers = OutlierRule::Keep;
  const auto load = [&](std::size_t piece) {
    const test::Disk disk{{"features.npy", npy_of_floats("(10000, 7)", features)},
                          {"labels.npy", npy_of_floats("(10000,)", answers)},
                          {"targets.npy", npy_of_floats("(10000,)", answers)}};
    return load_dataset(spec, "features.npy", Part::Train, test::files_of(disk, piece));
  };
  for (const std::size_t piece : {1001U, 1U << 20}) {
    spec.classes = piece == 1001 ? answers.size() : 0;
    const auto data = load(piece);
    if (!data) FAIL(data.error().message);
    CHECK(test::same_values(test::raw_features(*data), features));
    CHECK((spec.classes > 0
               ? std::ranges::equal(data->labels(), answers, {},
                                    [](auto label) { return static_cast<float>(label); })
               : std::ranges::equal(data->targets(), answers)));
  }
  features[7 * 9000 + 2] = INFINITY;
  check_fails(load(1001), ErrorKind::Malformed, {"value 2 of sample 9000 is infinite"});
}

TEST_CASE("NpyFeatures notices a file that shrinks while it is read", "[core][data][npy]") {
  const Bytes whole = npy_of_floats("(100000,)", counted_floats(100'000));
  auto features = NpyFeatures::open("a.npy", whole.size(), to_bytes(ByteView(whole).first(100'000)),
                                    [] { return Result(Bytes()); });
  REQUIRE(features);
  REQUIRE(features->next());
  check_fails(features->next(), ErrorKind::Malformed, {"a.npy", "became shorter"});
}

}  // namespace signet
