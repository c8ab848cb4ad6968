# shellcheck shell=bash
# The Debian packages of a build, and what must hold for them. Sourced by ./dev, which sets root.
: "${root:?}"

readonly package_names='signet-agent signet-coordinator signet'
# Limit of the rating by systemd-analyze security, times ten: 0 is best, 100 worst.
readonly exposure_max=15

# Libraries that packages may depend on: their names are the same in Ubuntu and in every release of Debian named in
# docs/boards.md, and their versions are those of bookworm. dpkg-shlibdeps names the version that a program needs.
readonly allowed_libraries='
libc6        2.36
libcivetweb1 1.15
libexif12    0.6.24
libgcc-s1    12.2.0
libmosquitto1 2.0.11
libqrencode4 4.1.1
libsndfile1  1.2.0
libsodium23  1.0.18
libsoxr0     0.1.3
libsqlite3-0 3.40.1
libstdc++6   12.2.0
libsystemd0  252
libwebp7     1.2.4
libxxhash0   0.8.1
libzmq5      4.3.4
zlib1g       1:1.2.13
'

# Checksum of the contents of all packages, and of the archive.
sum_of_contents() { # ARCH
  {
    find "$root"/build/"$1"/{agent,coordinator,cli} -maxdepth 1 -type f -name 'signet*' -perm -u+x
    find "$root"/{agent,coordinator,cli}/deploy "$root"/{cmake,jobs,python,docs,README.md} -type f
    say "$root/build/$1/CPackConfig.cmake"
    find "$root/build/$1" -maxdepth 1 -name signet.asc
    say "$root/build/$1/core/platform/signet_launcher"
    say "$root/build/sysroot-$1/.packages"
    find "$root"/tools/{archive,cross,dev/archive.sh,dev/package.sh} -type f
  } | sort | xargs -d '\n' sha256sum | sha256sum
}

# Raspberry Pi OS calls ARMv6 armhf, and has no libraries for programs of armel. These boards take the archive.
wants_packages() { [[ $1 != armv6 ]]; } # ARCH

has_packages() { # ARCH
  local name
  [[ -n $(archive_file "$1") ]] || return
  wants_packages "$1" || return 0
  for name in $package_names; do [[ -n $(package_file "$1" "$name") ]] || return; done
}

# Creates and checks the packages and the archive, unless nothing has changed.
package() { # ARCH
  local folder=$root/build/packages/$1 sum version
  sum=$(sum_of_contents "$1")
  if [[ -f $folder/packed && $(<"$folder/packed") == "$sum" ]] && has_packages "$1"; then
    say "build/packages/$1/ is up to date"
    return
  fi
  version=$(package_version "$1")
  mkdir -p "$folder"
  rm -f "$folder"/{*.deb,*.tar.gz,packed}
  if wants_packages "$1"; then
    make_packages "$1" "$version"
    check_packages "$1"
  fi
  make_archive "$1" "$version"
  say "$sum" >"$folder/packed"
}

# Creates and checks the agent's package, and leaves the others as they are.
package_agent() { # ARCH
  local folder=$root/build/packages/$1
  mkdir -p "$folder"
  rm -f "$folder"/{signet-agent_*.deb,packed}
  make_packages "$1" "$(package_version "$1")" -D CPACK_COMPONENTS_ALL=agent
  check_packages "$1" signet-agent
}

# The tree's version grows with each commit; changes that are not committed add the time, so that apt takes them as newer.
package_version() { # ARCH -> 0.5.310, or 0.5.310+20261130192457
  local version
  version=$(sed -n 's/^set(CPACK_PACKAGE_VERSION "\(.*\)")$/\1/p' "$root/build/$1/CPackConfig.cmake")
  if [[ -e $root/.git ]] && ! git -C "$root" diff --quiet HEAD; then version+=+$(date -u +%Y%m%d%H%M%S); fi
  say "$version"
}

make_packages() { # ARCH VERSION [CPACK ARGUMENT...]
  local build=$root/build/$1 version=$2
  rm -f "$build"/packages/deb/*.deb
  quietly "packing $1" "$root/build/$1.cpack.log" run_in "$build" env \
    SIGNET_SYSROOT="$root/build/sysroot-$1" DEB_HOST_ARCH="$1" PATH="$root/tools/cross:$PATH" cpack -R "$version" "${@:3}"
  cp "$build"/packages/deb/*.deb "$root/build/packages/$1/"
}

run_in() (cd "$1" && shift && "$@") # FOLDER COMMAND...

# package_tree, if set, names the sources of another revision.
package_file() { # ARCH NAME -> path
  find "${package_tree:-$root}/build/packages/$1" -name "$2_*_$1.deb" | sort -V | tail -n 1
}

# systemd-analyze wants programs that exist and manual pages that are installed; of an unknown key it
# only speaks.
check_unit() { # UNIT FOLDER
  local name copy said
  name=$(basename "$1")
  copy=$2/${name/@./@job.}
  sed -e "s#^ExecStart=[^ ]*#ExecStart=$(type -P true)#" -e '/^Documentation=/d' "$1" >"$copy"
  said=$(systemd-analyze verify --man=no "$copy" 2>&1) || said+=" (exit code $?)"
  [[ -z $said ]] || fail "$name: systemd-analyze verify says: $said"
  systemd-analyze security --offline=true --threshold=$exposure_max --no-pager "$copy" \
    >"$2/security" 2>&1 || fail "$name: $(tail -n 1 "$2/security"); at most 1.5 is allowed"
  say "  $name: $(tail -n 1 "$2/security" | grep -oE 'exposure.*: [0-9.]+')"
}

# What it is linked against, for people and for the rules below.
describe_package() { # DEB
  printf '  %-20s %5d kB installed; %s\n' "$(dpkg-deb -f "$1" Package)" \
    "$(dpkg-deb -f "$1" Installed-Size)" "$(dpkg-deb -f "$1" Depends)"
}

# A board that is upgraded from the laptop cannot fetch a library. So the agent may never need one that is not in this
# file, or a later version; cmake/SignetDependencies.cmake can compile others in.
check_agent_dependencies() { # DEB
  local frozen=$root/tests/golden/upkeep/depends name relation version most
  while read -r name relation version; do
    grep -qE "^${name//+/[+]}( |\$)" "$frozen" || fail "the agent depends on $name, which boards may lack; see $frozen"
    most=$(awk -v name="$name" '$1 == name { print $2 }' "$frozen")
    if [[ -n $relation ]] && dpkg --compare-versions "${version%%+dfsg*}" gt "${most:-0}"; then
      fail "the agent needs $name $version, but boards may have only ${most:-an earlier one}; see $frozen"
    fi
  done < <(dpkg-deb -f "$1" Depends | tr ',|' '\n' | tr -d '()')
}

check_agent() { # DEB UNPACKED
  say "  signet-agent: program of $(stat -c %s "$2/usr/bin/signet-agent") bytes"
  check_agent_dependencies "$1"
}

# Checks that a package has exactly the expected files: dpkg would install one without its unit.
check_contents() { # NAME UNPACKED
  local file wanted=("usr/bin/$1" "usr/share/man/man1/$1.1.gz" "usr/share/doc/$1/"{copyright,NOTICE.gz,docs/boards.md}
    "usr/share/bash-completion/completions/$1" "usr/share/zsh/vendor-completions/_$1")
  case $1 in
    signet-*) wanted+=("usr/lib/systemd/system/$1.service" "usr/lib/sysusers.d/$1.conf"
      "usr/share/$1/${1#signet-}.toml") ;;
  esac
  if [[ $1 == signet-coordinator ]]; then wanted+=(usr/lib/systemd/system/signet-{serve.service,retrain@.{service,timer}}); fi
  if [[ $1 == signet-agent ]]; then
    wanted+=(usr/lib/systemd/system/signet-{trainer,predict@,record@}.service usr/lib/python3/dist-packages/signet.py)
    wanted+=(usr/libexec/signet-upgrade usr/lib/systemd/system/signet-upgrade.{path,service}
      usr/share/signet-agent/signet-rollback.service)
  fi
  for file in "${wanted[@]}"; do
    [[ -e $2/$file ]] || fail "the package $1 has no $file"
  done
  # dpkg would ask about this file on each board where it was changed.
  [[ -z $(find "$2" -path "$2/etc/*" -type f) ]] || fail "the package $1 has files in /etc; a board's configuration is its own"
}

# The libstdc++ of 32-bit Raspberry Pi OS has another layout of shared_ptr than that of Debian.
check_library_calls() { # PROGRAM
  local calls
  calls=$(readelf -W --dyn-syms "$1" | grep -E ' UND .*(directory_iterator|shared_ptr)' || true)
  [[ -z $calls ]] || fail "$(basename "$1") passes a shared_ptr to libstdc++; use names_in() to list a folder: $calls"
}

# Starts a program with the loader and the libraries of one folder. The loader would also find those of this machine,
# which may be newer than a board's, so its list must have no others.
check_start() { # ARCH LIBRARIES PROGRAM
  local loader said start
  loader=$(readelf -l "$3" | sed -n 's#.*interpreter: .*/\(.*\)\]$#\1#p')
  mapfile -t start < <(emulator_of "$1")
  start+=("$2/$loader" --inhibit-cache --library-path "$2")
  said=$(LD_BIND_NOW=1 "${start[@]}" "$3" --version 2>&1) ||
    fail "${3##*/} does not start with the libraries of Debian 12: $said"
  said=$("${start[@]}" --list "$3" | grep -F ' => ' | grep -vF " => $2/" || true)
  [[ -z $said ]] || fail "${3##*/} needs libraries that Debian 12 may lack: $said"
}

# Packages with other dependencies could not be installed on all supported releases.
check_dependencies() { # DEB
  local name relation version most
  dpkg-deb -f "$1" Depends | grep -q 'libc6 ' ||
    fail "$(basename "$1") does not depend on libc6: dpkg-shlibdeps has not found the libraries of its program"
  while read -r name relation version; do
    case $name in
      systemd | systemd-standalone-sysusers) continue ;;
    esac
    most=$(awk -v name="$name" '$1 == name { print $2 }' <<<"$allowed_libraries")
    [[ -n $most ]] || fail "$(basename "$1") depends on $name, which not every supported release of Debian has" \
      "(tools/dev/package.sh lists the libraries that they share; cmake/SignetDependencies.cmake can compile others in)"
    if [[ -n $relation ]] && dpkg --compare-versions "${version%%+dfsg*}" gt "$most"; then
      fail "$(basename "$1") needs $name $version, and the oldest supported release of Debian has $most:" \
        "make packages on that release"
    fi
  done < <(dpkg-deb -f "$1" Depends | tr ',|' '\n' | tr -d '()')
}

check_packages() { # ARCH [NAME]
  local folder deb name debs=()
  folder=$(mktemp -d)
  # shellcheck disable=SC2064  # the folder of now
  trap "rm -rf '$folder'" RETURN
  say "checking the packages of $1:"
  for name in ${2:-$package_names}; do
    deb=$(package_file "$1" "$name")
    [[ -n $deb ]] || fail "there is no package $name of $1"
    dpkg-deb -x "$deb" "$folder/$name"
    describe_package "$deb"
    check_dependencies "$deb"
    check_contents "$name" "$folder/$name"
    check_library_calls "$folder/$name/usr/bin/$name"
    check_start "$1" "$(libraries_folder "$1")" "$folder/$name/usr/bin/$name"
    if [[ $name != signet ]]; then check_unit "$folder/$name/usr/lib/systemd/system/$name.service" "$folder"; fi
    debs+=("$deb")
  done
  check_agent "$(package_file "$1" signet-agent)" "$folder/signet-agent"
  for name in signet-predict@ signet-record@; do
    check_unit "$folder/signet-agent/usr/lib/systemd/system/$name.service" "$folder"
  done
  quietly "lintian on $1" "$root/build/$1.lintian.log" \
    lintian --fail-on error --allow-root "${debs[@]}"
  say "packages are in build/packages/$1/"
}
