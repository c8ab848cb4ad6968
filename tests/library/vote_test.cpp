#include <bit>
#include <limits>
#include <string>
#include <vector>

#include <signet/vote.hpp>

#include "tests/support/catch.hpp"

namespace signet::library_test {

PackedVote bits(std::initializer_list<unsigned> bytes) {
  PackedVote vote;
  for (const unsigned byte : bytes) vote.push_back(std::byte(byte));
  return vote;
}

TEST_CASE("packed signs have one bit for each value, the first one lowest", "[library]") {
  const std::vector<float> values{1, -1, 2, -2, -3, -3, -3, 4, 5, -1};
  CHECK(pack_signs(values, 1) == bits({0x85, 0x01}));
}

TEST_CASE("signs of zeros are random, and the same for the same seed", "[library]") {
  const std::vector<float> zeros(6400);
  const PackedVote vote = pack_signs(zeros, 1);
  int positive = 0;
  for (const std::byte byte : vote) positive += std::popcount(std::to_integer<unsigned>(byte));
  CHECK(positive > 3000);
  CHECK(positive < 3400);
  CHECK(vote == pack_signs(zeros, 1));
  CHECK(vote != pack_signs(zeros, 2));
}

TEST_CASE("a majority counts each value, and ties follow the seed", "[library]") {
  const std::vector<PackedVote> odd{bits({0b0111}), bits({0b0011}), bits({0b1001})};
  CHECK(majority_of(odd, 4, 1) == bits({0b0011}));
  const std::vector<PackedVote> even{PackedVote(800, std::byte{0xff}), PackedVote(800)};
  CHECK(majority_of(even, 6400, 1) == majority_of(even, 6400, 1));
  CHECK(majority_of(even, 6400, 1) != majority_of(even, 6400, 2));
}

TEST_CASE("a vote moves parameters against its signs", "[library]") {
  std::vector<float> parameters{1, 1, -1};
  apply_vote(parameters, 0.25F, bits({0b101}));
  CHECK(parameters == std::vector<float>{0.75F, 1.25F, -1.25F});
}

TEST_CASE("votes that cannot be used are refused with the reason", "[library]") {
  std::vector<float> parameters(9);
  const std::vector<float> odd{1, std::numeric_limits<float>::quiet_NaN()};
  const std::vector<PackedVote> votes{bits({1, 0}), bits({1})};
  CHECK_THROWS_WITH(pack_signs({}, 1), "there are no values to pack");
  CHECK_THROWS_WITH(pack_signs(odd, 1), "the value at index 1 is NaN or infinite; skip this vote");
  CHECK_THROWS_WITH(majority_of({}, 9, 1),
                    "a majority needs at least one vote with at least one value");
  CHECK_THROWS_WITH(majority_of(votes, 9, 1), "1 bytes of signs; dimension 9 needs 2");
  CHECK_THROWS_WITH(apply_vote(parameters, 1, bits({1})), "1 bytes of signs; dimension 9 needs 2");
  CHECK_THROWS_WITH(apply_vote(parameters, odd[1], bits({1, 0})), "the rate is not finite");
}

}  // namespace signet::library_test
