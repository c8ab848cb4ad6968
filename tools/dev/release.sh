# shellcheck shell=bash
# ./dev version and ./dev release. Sourced by ./dev, which sets root.
: "${root:?}" "${package_names:?}" "${image_names:?}" "${image_architectures:?}"

# The budget for the size of the stripped agent; a library that is needed may raise it. On x86-64, the agent has the vote
# kernels of three instruction sets.
readonly agent_bytes_max_board=6900000 agent_bytes_max_amd64=8200000

# The version of cmake/SignetVersion.cmake, without a build.
version_of_commit() {
  [[ $(git -C "$root" rev-parse --is-shallow-repository 2>/dev/null) == false ]] ||
    fail "the version counts commits, which needs a clone with its history; in a shallow one, run: git fetch --unshallow"
  say "$(sed -n 's/^set(signet_series \(.*\))$/\1/p' "$root/cmake/SignetVersion.cmake").$(git -C "$root" rev-list --count HEAD)"
}

run_version() {
  (($# == 0)) || fail_usage "./dev version takes no arguments"
  version_of_commit
}

# The paths of a release's files, from build/.
files_of_release() { # VERSION ARCH...
  local arch name
  for arch in "${@:2}"; do
    say "packages/$arch/signet-$1-linux-$arch.tar.gz"
    [[ $arch != armv6 ]] || continue # Debian has no packages for it.
    for name in $package_names; do say "packages/$arch/${name}_$1_$arch.deb"; done
  done
  for name in $image_names; do
    say "images/$name.tar"
    for arch in $image_architectures; do say "images/$name-$arch.tar"; done
  done
  say images/signet-chart.tgz
  say images/compose.yaml
}

collect_release() { # VERSION ARCH...
  local file fresh=$root/build/dist.new sums
  rm -rf "$fresh"
  mkdir -p "$fresh"
  for file in $(files_of_release "$@"); do
    [[ -s $root/build/$file ]] || fail "the release lacks build/$file"
    cp "$root/build/$file" "$fresh/"
  done
  sums=$(cd "$fresh" && sha256sum -- *)
  say "$sums" >"$fresh/SHA256SUMS"
  mv "$fresh" "$root/build/dist"
  say "release $1 is in build/dist/"
}

# The archive for armv6 needs armel, which leaves Debian's mirrors before the other architectures do.
has_armel() {
  local code=0
  need_packages_on_bookworm build boards || exit
  quietly "looking for armel" "$root/build/armel.log" \
    on_bookworm "$root/tools/mksysroot.sh" armel "$root/build/armel" libc6 || code=$?
  rm -rf "$root"/build/armel{,.apt}
  ((code == 0 || code == 3)) || fail "cannot tell whether the mirrors have armel; try again when they answer"
  ((code == 0))
}

# Only a release has this limit, because the size also depends on a user's compiler and libraries. The archive has the same
# program as the package. That of armv6 also contains libm, and has no budget.
check_agent_size() { # VERSION ARCH
  local name=signet-$1-linux-$2 bytes most=$agent_bytes_max_board
  [[ $2 != armv6 ]] || return 0
  if [[ $2 == amd64 ]]; then most=$agent_bytes_max_amd64; fi
  bytes=$(tar -xzOf "$root/build/packages/$2/$name.tar.gz" "$name/libexec/signet-agent" | wc -c) ||
    fail "the archive for $2 has no agent"
  ((bytes <= most)) ||
    fail "the agent for $2 has $bytes bytes, more than its budget of $most; make it smaller, or raise the budget in tools/dev/release.sh"
}

run_release() { # [--no-tests] [TAG]
  local version arch options=() architectures=(amd64 arm64 armhf armv6)
  if [[ ${1:-} == --no-tests ]]; then
    options=("$1")
    shift
  fi
  if (($# > 1)) || [[ ${1:-} == -* ]]; then fail_usage "./dev release takes --no-tests, and then a tag"; fi
  version=$(version_of_commit) || return
  [[ ${1-v$version} == "v$version" ]] || fail "the tag is '$1', but this commit has the version $version; tag it as v$version"
  git -C "$root" diff --quiet HEAD || fail "a release is made from a commit, and this tree has uncommitted changes"
  require_image_builder release
  # shellcheck disable=SC2034  # lay_public_key reads it.
  local publishes_packages=yes
  rm -rf "$root/build/dist"
  if ! has_armel; then
    warn "the mirrors no longer have Debian 12's armel, so this release has no archive for armv6"
    unset 'architectures[-1]'
  fi
  for arch in "${architectures[@]}"; do
    run_cross "$arch" "${options[@]}"
    check_agent_size "$version" "$arch"
  done
  run_image
  collect_release "$version" "${architectures[@]}"
}
