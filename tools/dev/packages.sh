# shellcheck shell=bash
# The Debian packages each command needs, and how they come onto the machine. Sourced by ./dev, which sets root.
: "${root:?}"

# group, package, why
readonly package_table='
build libc6-dev                the C library
build binutils                 makes static libraries
build ninja-build              runs the build
build ccache                   compiles nothing twice
build pkg-config               finds libraries for CMake
build flatbuffers-compiler     turns schemas/ into C++
build libflatbuffers-dev       messages
build libeigen3-dev            linear algebra
build libzmq3-dev              messaging
build cppzmq-dev               messaging from C++
build libcli11-dev             command lines
build libspdlog-dev            logs
build libfmt-dev               text formatting, which the logs use
build libtomlplusplus-dev      job files and configuration
build libsodium-dev            hashes of the secrets in join tokens
build libsqlite3-dev           the state of a run
build zlib1g-dev               compressed data sets
build libjpeg-dev              pictures: JPEG
build libpng-dev               pictures: PNG
build libwebp-dev              pictures: WebP
build libexif-dev              their orientation
build libsndfile1-dev          sound files
build libsoxr-dev              their sample rates
build libutf8proc-dev          names whose letters have separate accents
build libxxhash-dev            digests of replicas
build nlohmann-json3-dev       JSON reports
build libprotozero-dev         ONNX files
build libsystemd-dev           a service tells its manager how it does
build libcivetweb-dev          the page that shows a run in a browser
build libqrencode-dev          its link for a phone
build libmosquitto-dev         reports runs and predictions to Home Assistant
boards g++-12                  the compiler of Debian 12, whose programs run there
dev   lld                      links the programs quickly
dev   catch2                   the build that the demo shares with the tests looks for it
dev   python3                  the same
test  catch2                   tests
test  mosquitto                MQTT broker for tests
test  mosquitto-clients        publishes and reads its messages
test  openssl                  makes its certificates
test  python3                  runs the tests of the studies
test  python3-numpy            runs the example of a trainer
test  python3-jinja2           runs the templates for Home Assistant
test  iproute2                 gives a coordinator a new address
test  libfaketime              moves the date of running programs
test  tzdata                   time zones of weather downloads
test  zsh                      runs its completion scripts
test  groff-base               formats the manual pages
test  python3-yaml             reads them
pip   python3-venv             virtual environments for the test of pip
pip   python3-wheel-whl        builds the Python package there without PyPI
pip   git                      installs it from a URL
readers python3-numpy          compares what other programs make of exported models
readers python3-pandas         resamples logs for comparison
readers python3-onnx           checks exported models
readers python3-opencv         applies exported models
readers libopencv-dnn-dev      the same in C++
gaps  python3-onnxruntime      applies those that fill in missing values; no part of bookworm
demo  dataset-fashion-mnist    what the demo trains on: 70,000 images
bench libbenchmark-dev         benchmarks
rounds python3                 starts the processes of the benchmark of rounds
tables python3-pandas          reads the table of a benchmark for comparison
features python3-pil           writes the photos of a benchmark, and reads them for comparison
broker mosquitto               the benchmark of predictions publishes there
broker mosquitto-clients       receives its messages
peer  python3-zmq              the vote that the benchmark of rounds is compared with
peer  python3-numpy            the same
torch python3-torch            tests of PyTorch models, and gradients to compare ours with
torch libopenblas0-pthread     its matrix products: without it, it is several times slower
paper python3                  runs the studies
paper python3-numpy            the same
paper python3-pandas           cuts and spoils the logs that they replay
paper python3-matplotlib       their plots
texts fortunes                 the texts on which the study of own models trains
digits python3-sklearn         ships a data set: 1,797 digits of 8x8 pixels
shuttle python3-rdata          reads the Shuttle data from an R package
faults python3                 starts the processes that the fault commands break
faults util-linux              setpriv: they die with the command
netfaults iproute2             network namespaces
mdns  iproute2                 network namespaces
mdns  avahi-daemon             announces coordinators
mdns  avahi-utils              finds them
mdns  dbus                     how the one asks the other
lint  g++-12                   checks that the code for boards compiles
lint  clang-format-22          layout of the C++ files
lint  clang-tidy-22            static checks of the C++ files
lint  shellcheck               static checks of the scripts
lint  flake8                   static checks of the Python files
lint  python3                  runs clang-tidy
lint  mypy                     checks the types of the Python files
browser chromium               opens the page
metrics prometheus             reads its metrics, and checks the alerts
helm  openssl                  makes the keys of a Kubernetes for the test of the chart
helm  catatonit                is the first process of its pods
helm  iproute2                 sets up its network
asan  clang-22                 the compiler with the sanitizers
asan  libclang-rt-22-dev       the sanitizers themselves
asan  llvm-22                  names the functions in their reports
asan  lld-22                   links the programs quickly
arm64 g++-aarch64-linux-gnu    compiler for 64-bit boards
armhf g++-arm-linux-gnueabihf  compiler for 32-bit boards
armv6 g++-arm-linux-gnueabi    compiler for the Raspberry Pi 1 and Zero
qemu  qemu-user-static         runs the programs of the boards here
plugin qemu-user               counts their instructions; the static one takes no plugins
device mmdebstrap              makes small Debian systems for builds and tests
device systemd-container       boots it
device python3                 serves the packages that it installs
archive iproute2               network of the empty system in which an archive is tested
archive mosquitto              its MQTT broker
archive openssl                makes the certificate of that broker
image mmdebstrap               fetches the libraries of the images
image umoci                    puts them into layers
image jq                       names the images
push  skopeo                   copies the images to a registry
push  jq                       reads their version
podman podman                  runs the images
podman jq                      reads the status of their coordinator
podman podman-compose          runs them as compose.yaml says
podman runc                    starts containers also where control groups are of both versions
podman netavark                the network between them
podman aardvark-dns            their names in it
podman iptables                the port that leads to one
bookworm mmdebstrap            makes the Debian 12 in which packages are built
bookworm debian-archive-keyring  verifies packages from Debian
bookworm gpg                   reads the keyring of Debian
trixie debian-archive-keyring  verifies packages from Debian
trixie mmdebstrap              makes the system that trixie is
trixie util-linux              unshare: enters it
package lintian                checks the packages
package systemd                checks the units
repository apt-utils           lists packages as apt reads them
repository gpg                 signs the lists
repository gpg-agent           keeps the key for gpg
emulator arch-test             tells whether foreign programs start like native ones
mca   g++-aarch64-linux-gnu    compiler for 64-bit boards
mca   llvm-19                  llvm-mca, which counts cycles of the boards
'

packages_of() { # GROUP... -> one name a line
  local group
  for group in "$@"; do
    # Debian 12 has no cross compiler for the machine's own architecture.
    if [[ $group == "$(dpkg --print-architecture 2>/dev/null)" ]]; then continue; fi
    awk -v group="$group" '$1 == group { print $2 }' <<<"$package_table"
  done
}
reason_for() { # PACKAGE
  awk -v package="$1" '$2 == package { $1 = $2 = ""; sub(/^ +/, ""); print; exit }' \
    <<<"$package_table"
}

system_field() { # NAME, of os-release(5)
  local value
  value=$(sed -n "s/^$1=//p" /etc/os-release 2>/dev/null || true)
  say "${value//\"/}"
}
has_apt() { command -v dpkg-query >/dev/null && command -v apt-get >/dev/null; }

missing_of() { # PACKAGE... -> those that are not installed, one a line
  local installed package
  installed=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$@" 2>/dev/null || true)
  for package in "$@"; do
    grep -qxF "installed $package" <<<"$installed" || say "$package"
  done
}

# As root; the environment that sudo would drop is named.
as_root() {
  if ((EUID == 0)); then
    env DEBIAN_FRONTEND=noninteractive "$@"
  else
    sudo env DEBIAN_FRONTEND=noninteractive "$@"
  fi
}

# A foreign architecture's index may be broken; the host's packages do not need it.
update_package_lists() {
  as_root apt-get -q update ||
    as_root apt-get -q -o APT::Architectures="$(dpkg --print-architecture)" update
}
install_packages() {
  update_package_lists || echo "the package lists did not load; trying with those that are here"
  as_root apt-get -q -y --no-install-recommends -o DPkg::Lock::Timeout=300 install "$@"
}

# The version of the C library tells the age of all derived systems, whatever their names: Debian 12 has 2.36, Ubuntu
# 22.04 has 2.35. Older systems lack some libraries.
require_recent_system() {
  local library
  library=$(getconf GNU_LIBC_VERSION)
  dpkg --compare-versions "${library#glibc }" ge 2.36 ||
    fail "$(system_field PRETTY_NAME) is too old to build Signet, which needs Debian 12, Ubuntu 24.04 or later." \
      "The Containerfile builds packages on any system: see docs/building.md, Building for boards in a container."
}

# Asks for the password now, because quietly() would hide the question.
require_sudo() { # REMEDY
  ((EUID != 0)) || return 0
  command -v sudo >/dev/null || fail "you are not root and there is no sudo; $1"
  sudo true || fail "sudo was refused; $1"
}

# Makes sure that the packages of these groups are there. Touches the network only if one is not. The group `build` also
# needs the tools that no package has, except that `boards` brings its own compiler.
need_packages() { # GROUP...
  local packages missing package
  [[ ${SIGNET_PACKAGES:-} == skip ]] && return
  if [[ " $* " == *" build "* ]]; then
    require_tool cmake
    [[ " $* " == *" boards "* ]] || require_tool compiler
  fi
  mapfile -t packages < <(packages_of "$@" | awk '!seen[$0]++')
  if ! has_apt; then
    fail "$(system_field PRETTY_NAME) is not Debian, Ubuntu or a system derived from them. Install the equivalents of" \
      "these Debian packages (docs/building.md, Plain CMake), then run again with SIGNET_PACKAGES=skip: ${packages[*]}"
  fi
  if [[ " $* " == *" build "* ]]; then require_recent_system; fi
  mapfile -t missing < <(missing_of "${packages[@]}")
  ((${#missing[@]} == 0)) && return

  say "./dev needs ${#missing[@]} Debian package$( ((${#missing[@]} == 1)) || printf s):"
  for package in "${missing[@]}"; do printf '  %-24s %s\n' "$package" "$(reason_for "$package")"; done
  require_sudo "as root: apt-get install ${missing[*]}"
  # Commands that run at the same time take turns, because they share the log and apt's lists.
  {
    flock 9
    quietly "installing them" "$root/build/packages.log" install_packages "${missing[@]}" 9<&-
  } 9<"$root"
}
