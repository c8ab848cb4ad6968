# shellcheck shell=bash
# The tools that Signet needs in newer versions than Debian has, and ./dev tools. Sourced by ./dev, which sets root.
: "${root:?}"

# ./dev puts the folder bin/ in it at the front of the PATH.
readonly tools_folder=$root/build/tools

# cmake/SignetCompiler.cmake and package.json have the same limits, for builds without ./dev.
declare -rA oldest_version=([GCC]=16 [Clang]=22 [CMake]=4.4 [Node.js]=26)
declare -rA wanted_tool=(
  [compiler]="GCC ${oldest_version[GCC]} or Clang ${oldest_version[Clang]}"
  [cmake]="CMake ${oldest_version[CMake]}"
  [node]="Node.js ${oldest_version[Node.js]}")
declare -rA other_source=(
  [compiler]='If your system has one, name it in CC and CXX, as in CC=clang-22 CXX=clang++-22.'
  [cmake]='Its makers offer it at https://cmake.org/download.'
  [node]='Its makers offer it at https://nodejs.org.')
declare -rA conda_packages=(
  [compiler]="gxx_impl_linux-ARCH=${oldest_version[GCC]}"
  [cmake]="cmake=${oldest_version[CMake]}"
  [node]="nodejs=${oldest_version[Node.js]}")

# Prints the name and the version of the tool that a build would use, as in "GCC 12", or nothing if there is none.
present_tool() { # compiler | cmake | node
  case $1 in
    compiler)
      ${CXX:-c++} -dM -E -x c++ /dev/null |
        awk '$2 == "__clang_major__" { clang = "Clang " $3 } $2 == "__GNUC__" { gcc = "GCC " $3 } END { print clang ? clang : gcc }'
      ;;
    cmake) cmake --version | sed -n 's/^cmake version /CMake /p' ;;
    node) node --version | sed -n 's/^v/Node.js /p' ;;
  esac 2>/dev/null || true
}

is_recent_tool() { # TOOL
  local name version
  read -r name version < <(present_tool "$1") && [[ -n $version ]] &&
    printf '%s\n' "${oldest_version[$name]}" "$version" | sort -C -V
}

require_tool() { # TOOL
  local present
  is_recent_tool "$1" && return
  present=$(present_tool "$1")
  fail "Signet needs ${wanted_tool[$1]}, and this machine has ${present:-none}." \
    "'./dev tools' installs it in build/tools. ${other_source[$1]}"
}

# The compiler of conda-forge would use a C library of its own, and does not know Debian's folders for each architecture.
# Its programs need its libstdc++.
write_compiler_command() { # FOLDER NAME
  local triplet
  triplet=$(uname -m)-linux-gnu
  cat >"$1/bin/$2" <<SCRIPT
#!/bin/sh
home=\$(dirname "\$(dirname "\$0")")/compiler
exec "\$home/bin/$(uname -m)-conda-linux-gnu-$2" --sysroot=/ -idirafter /usr/include/$triplet -B/usr/lib/$triplet \\
  -Wl,-rpath,"\$home/lib",-rpath-link,/usr/lib/$triplet "\$@"
SCRIPT
  chmod +x "$1/bin/$2"
}

# Each tool has a folder of its own, and only its commands are in bin/, so that it hides nothing else of the system.
install_tool() { # FOLDER TOOL
  local folder=$1 tool=$2 name arch packages
  arch=$(uname -m)
  packages=${conda_packages[$tool]/ARCH/${arch/x86_64/64}}
  [[ $(cat "$folder/$tool/installed" 2>/dev/null) != "$packages" ]] || return 0
  command -v micromamba >/dev/null ||
    fail "./dev installs ${wanted_tool[$tool]% or *} from conda-forge with micromamba, which is missing;" \
      "see https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html"
  rm -rf "${folder:?}/$tool"
  # With links, the files would belong to micromamba's cache, which other systems in build/ cannot see.
  quietly "installing ${wanted_tool[$tool]% or *} in ${folder#"$root"/}" "$root/build/tools.log" \
    micromamba create -y -p "$folder/$tool" --always-copy --override-channels -c conda-forge "$packages" || exit
  mkdir -p "$folder/bin"
  case $tool in
    compiler) for name in cc gcc c++ g++; do write_compiler_command "$folder" $name; done ;;
    cmake) ln -sf ../cmake/bin/{cmake,ctest,cpack} "$folder/bin/" ;;
    node) ln -sf ../node/bin/{node,npm,npx} "$folder/bin/" ;;
  esac
  say "$packages" >"$folder/$tool/installed"
}

run_tools() {
  local tool
  (($# == 0)) || fail_usage "./dev tools takes nothing"
  for tool in compiler cmake node; do
    is_recent_tool $tool || install_tool "$tools_folder" $tool
    hash -r
    is_recent_tool $tool || fail "CXX names $(present_tool $tool); unset CC and CXX to use the compiler in build/tools"
    present_tool $tool
  done
}
