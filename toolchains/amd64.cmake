# Any x86-64 board or laptop with Debian 12 or a later system. The build runs on Debian 12, with its libraries and its own
# compiler, whichever one is the machine's default.
set(CMAKE_C_COMPILER x86_64-linux-gnu-gcc-12)
set(CMAKE_CXX_COMPILER x86_64-linux-gnu-g++-12)
set(SIGNET_FOR_BOARDS ON CACHE BOOL "")
