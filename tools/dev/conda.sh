# shellcheck shell=bash
# ./dev conda: the quick suite with the newest compiler and libraries, as on Fedora or Arch. Sourced by ./dev, which sets root.
: "${root:?}"

readonly conda_home=$root/build/conda-forge
readonly conda_packages=(gxx gcc cmake 'eigen>=5' 'catch2>=3' cli11 cppzmq flatbuffers fmt 'spdlog>=1.15' nlohmann_json tomlplusplus
  zeromq libsodium libsqlite zlib libjpeg-turbo libpng libwebp-base libexif libsndfile soxr libutf8proc xxhash)

# The remaining libraries are this system's, whose folders the compiler of conda-forge does not search.
link_system_libraries() {
  local name
  ln -sfn /usr/include/{civetweb.h,mosquitto*,mqtt_protocol.h,protozero,qrencode.h,systemd} "$conda_home/include/"
  for name in civetweb mosquitto qrencode systemd; do
    ln -sf "/usr/lib/$(g++ -print-multiarch)/lib$name.so" "$conda_home/lib/"
    printf '%s\n' "Name: $name" 'Description: of the system' 'Version: 0' "Libs: -L$conda_home/lib -l$name" \
      >"$conda_home/lib/pkgconfig/lib$name.pc"
  done
}

run_conda() {
  local targets
  (($# == 0)) || fail_usage "./dev conda takes nothing"
  command -v micromamba >/dev/null || fail "./dev conda needs micromamba: https://mamba.readthedocs.io"
  need_packages build test
  # The C library that programs are linked against must not be newer than the one that they run with.
  [[ -x $conda_home/bin/g++ ]] || quietly "packages of conda-forge" "$conda_home.log" \
    micromamba create -y -p "$conda_home" --override-channels -c conda-forge "${conda_packages[@]}" 'sysroot_linux-64<=2.36'
  link_system_libraries
  micromamba list -p "$conda_home" | awk '$1 ~ /^(gxx|cmake|eigen|catch2|fmt|flatbuffers|cli11)$/ { print " ", $1, $2 }'
  # shellcheck disable=SC2317  # for the functions of build.sh; on the PATH, conda would hide programs that tests use
  cmake() { "$conda_home/bin/cmake" "$@"; }
  configure_preset conda
  mapfile -t targets < <(awk '$2 == "quick"' "$root/build/conda/tests/suites.list" | targets_of_suites)
  build_preset conda "${targets[@]}"
  run_ctest conda -L '^quick$'
}
