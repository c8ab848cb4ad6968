// The libm of armel calls a function for each operation on floats, and libgcc computes these with
// integers. Programs for ARMv6 contain libm, and these functions in place of those of libgcc. An
// expf() then takes 161 instructions instead of 735.
#include <cstdint>

// The names are those of the "Run-time ABI for the Arm Architecture", and of glibc.
// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)
// clang-format off
extern "C" {

/// The static libm reads the processor's capabilities here. This is HWCAP_VFP.
extern const std::uint64_t _dl_hwcap = 1U << 6;

double __aeabi_dadd(double a, double b) { return a + b; }
double __aeabi_dsub(double a, double b) { return a - b; }
double __aeabi_dmul(double a, double b) { return a * b; }
double __aeabi_ddiv(double a, double b) { return a / b; }
int __aeabi_dcmpeq(double a, double b) { return a == b ? 1 : 0; }
int __aeabi_dcmplt(double a, double b) { return a < b ? 1 : 0; }
int __aeabi_dcmple(double a, double b) { return a <= b ? 1 : 0; }
int __aeabi_dcmpgt(double a, double b) { return a > b ? 1 : 0; }
int __aeabi_dcmpge(double a, double b) { return a >= b ? 1 : 0; }

float __aeabi_fadd(float a, float b) { return a + b; }
float __aeabi_fsub(float a, float b) { return a - b; }
float __aeabi_fmul(float a, float b) { return a * b; }
float __aeabi_fdiv(float a, float b) { return a / b; }

double __aeabi_f2d(float a) { return a; }
float __aeabi_d2f(double a) { return static_cast<float>(a); }
double __aeabi_i2d(int a) { return a; }

}
// clang-format on
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
