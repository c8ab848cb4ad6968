# Raspberry Pi 1, Zero and Zero W: an ARM1176JZF-S, which has VFPv2 and no NEON.
# Debian's armhf libraries need ARMv7, so the libraries are those of armel. "softfp" computes floats in hardware, and
# passes them as armel does. With "armv6kz", atomics of 64 bits need no lock.
set(SIGNET_TRIPLET arm-linux-gnueabi)
set(SIGNET_PROCESSOR armv6l)
set(SIGNET_ARCH armv6)
set(SIGNET_QEMU qemu-arm)
set(SIGNET_QEMU_OPTIONS -cpu arm1176)
set(CMAKE_C_FLAGS_INIT "-march=armv6kz+fp -mtune=arm1176jzf-s -mfloat-abi=softfp -marm")
# -Wno-psabi: a note about a calling convention that changed in gcc 7; all of a board's code is newer.
set(CMAKE_CXX_FLAGS_INIT "${CMAKE_C_FLAGS_INIT} -Wno-psabi")
include(${CMAKE_CURRENT_LIST_DIR}/debian-cross.cmake)
