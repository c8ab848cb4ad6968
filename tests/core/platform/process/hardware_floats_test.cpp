#include <bit>
#include <cmath>
#include <cstdint>
#include <limits>
#include <random>
#include <vector>

#include <dlfcn.h>

#include "tests/support/catch.hpp"

namespace signet {
namespace {

/// Special values, ordinary ones, and floats of all sizes.
std::vector<double> arguments_of_libm() {
  using Limits = std::numeric_limits<double>;
  std::vector<double> values{0.0,
                             -0.0,
                             1,
                             -1,
                             Limits::infinity(),
                             -Limits::infinity(),
                             Limits::quiet_NaN(),
                             Limits::denorm_min(),
                             Limits::max()};
  std::mt19937 random(1);
  for (int i = 0; i < 2000; ++i) {
    values.push_back(std::uniform_real_distribution<double>(-110, 110)(random));
    values.push_back(std::bit_cast<float>(static_cast<std::uint32_t>(random())));
  }
  return values;
}

/// Compares with the function of this name in the shared libm, which computes with integers. Its
/// results may be the next number, because libgcc rounds some sums wrongly, such as 1 -
/// 0x1.cdd51107b5811p-33.
template <typename Float>
void check_against_shared_libm(const char* name, Float (*own)(Float)) {
  INFO(name);
  void* const libm = ::dlopen("libm.so.6", RTLD_NOW);
  REQUIRE(libm != nullptr);
  const auto shared = reinterpret_cast<Float (*)(Float)>(::dlsym(libm, name));
  REQUIRE(shared != nullptr);
  REQUIRE(shared != own);
  for (const double value : arguments_of_libm()) {
    const Float got = own(static_cast<Float>(value)), wanted = shared(static_cast<Float>(value));
    INFO(value << " gives " << got << " instead of " << wanted);
    REQUIRE((std::isnan(wanted) ? std::isnan(got)
                                : std::nextafter(wanted, got) == got &&
                                      std::signbit(got) == std::signbit(wanted)));
  }
  ::dlclose(libm);
}

}  // namespace

TEST_CASE("libm with hardware floats agrees with the shared one", "[core][platform]") {
  check_against_shared_libm<float>("expf", ::expf);
  check_against_shared_libm<float>("logf", ::logf);
  check_against_shared_libm<float>("tanhf", ::tanhf);
  check_against_shared_libm<double>("exp", ::exp);
  check_against_shared_libm<double>("log", ::log);
  check_against_shared_libm<double>("log1p", ::log1p);
  check_against_shared_libm<double>("sin", ::sin);
  check_against_shared_libm<double>("cos", ::cos);
}

TEST_CASE("libm adds with the hardware, which rounds correctly", "[core][platform]") {
  double (*volatile const own_exp)(double) = ::exp;  // not computed by the compiler
  CHECK(own_exp(-0x1.cdd51107b5811p-33) == 0x1.fffffffe322afp-1);
}

}  // namespace signet
