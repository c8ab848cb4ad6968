#!/usr/bin/env bash
# ./dev release in a small repository. The builds are replaced by commands that write their files.
set -euo pipefail

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
root=$scratch/signet caller_folder=$scratch fleet_guide=docs/fleets.md
export HOME=$scratch LC_ALL=C.UTF-8
# shellcheck source=tools/dev/common.sh
source "$tree/tools/dev/common.sh"
# shellcheck source=tools/dev/package.sh
source "$tree/tools/dev/package.sh"
# shellcheck source=tools/dev/image.sh
source "$tree/tools/dev/image.sh"
# shellcheck source=tools/dev/release.sh
source "$tree/tools/dev/release.sh"

mkdir -p "$root/build/images"
cp -r "$tree/cmake" "$tree/deploy" "$root/"
git -C "$root" init -q
git -C "$root" add cmake deploy
for number in 1 2 3; do
  git -C "$root" -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m "$number"
done
cat >"$scratch/version.cmake" <<END
include($root/cmake/SignetVersion.cmake)
signet_find_version($root version history)
message(\${version})
END
built=$(cmake -P "$scratch/version.cmake" 2>&1)

require_image_builder() { :; }
need_packages_on_bookworm() { :; }
# With $apt_update, mksysroot.sh runs with an apt-get that prints this text, and knows no package.
on_bookworm() { [[ -z ${apt_update:-} ]] || PATH=$scratch/bin:$PATH "$tree/tools/mksysroot.sh" "${@:2}"; }
mkdir "$scratch/bin"
cat >"$scratch/bin/apt-get" <<'END'
#!/usr/bin/env bash
printf '%b\n' "$apt_update"
[[ ${!#} == update && $apt_update != *404* ]]
END
chmod +x "$scratch/bin/apt-get"
ln -s apt-get "$scratch/bin/dpkg-deb"
declare -A agent_bytes=([amd64]=100 [arm64]=100 [armhf]=100 [armv6]=100)
run_cross() {
  local name=signet-$built-linux-$1
  say "step: cross $*"
  mkdir -p "$root/build/packages/$1" "$scratch/$name/libexec"
  truncate -s "${agent_bytes[$1]}" "$scratch/$name/libexec/signet-agent"
  tar -czf "$root/build/packages/$1/$name.tar.gz" -C "$scratch" "$name"
  [[ $1 == armv6 ]] || say "$1" | tee "$root/build/packages/$1"/signet{,-agent,-coordinator}"_${built}_$1.deb" >/dev/null
}
run_image() {
  say image | tee "$root"/build/images/{compose.yaml,signet-{agent,coordinator}{,-amd64,-arm64}.tar} >/dev/null
  make_chart "$built" "$root/build/images/signet-chart.tgz"
}

expect() { # TEXT EXPECTED ACTUAL
  [[ $2 == "$3" ]] || fail "$1: '$3', expected '$2'"
}
expect_refusal() { # PATTERN COMMAND...
  local said
  if said=$("${@:2}" 2>&1); then fail "'${*:2}' was not refused: $said"; fi
  [[ $said =~ $1 && $said != *step:* ]] || fail "'${*:2}' was not refused at once with '$1': $said"
}

expect "the version" "$built" "$(version_of_commit)"
said=$(run_release "v$built")
expect "the builds" "amd64 arm64 armhf armv6" "$(sed -n 's/^step: cross //p' <<<"$said" | xargs)"
files=(compose.yaml signet-chart.tgz signet-{agent,coordinator}{,-amd64,-arm64}.tar
  "signet-$built-linux-"{amd64,arm64,armhf,armv6}.tar.gz signet{,-agent,-coordinator}"_${built}_"{amd64,arm64,armhf}.deb)
expect "the checksums" "$(printf '%s: OK\n' "${files[@]}" | sort)" "$(run_in "$root/build/dist" sha256sum -c SHA256SUMS | sort)"
expect "the number of files" $((${#files[@]} + 1)) "$(find "$root/build/dist" -type f | wc -l)"
expect "the chart's versions" "version: \"$built\""$'\n'"appVersion: \"$built\"" \
  "$(tar -xOf "$root/build/dist/signet-chart.tgz" signet/Chart.yaml | grep -E '^(version|appVersion):')"
expect "builds without tests" 4 "$(run_release --no-tests | grep -c '^step: cross .* --no-tests$')"

for answer in 'Hit:1 InRelease' 'Get:1 InRelease\nErr:2 armel Packages\n  404  Not Found'; do
  said=$(apt_update=$answer run_release 2>&1)
  expect "the builds without armel" "amd64 arm64 armhf" "$(sed -n 's/^step: cross //p' <<<"$said" | xargs)"
  expect "warnings without armel" 1 "$(grep -c 'no archive for armv6' <<<"$said")"
  expect "the number of files without armel" ${#files[@]} "$(find "$root/build/dist" -type f | wc -l)"
done
apt_update='Hit:1 InRelease\nErr:2 armel Packages\n  Connection failed' expect_refusal 'is the network there' run_release

agent_bytes=([amd64]=$agent_bytes_max_amd64 [arm64]=$agent_bytes_max_board [armhf]=100 [armv6]=9000000)
run_release >/dev/null
for arch in amd64 arm64; do
  bytes=$((++agent_bytes[$arch]))
  if said=$(run_release --no-tests 2>&1); then fail "an agent of $bytes bytes was released for $arch"; fi
  expect "refusals of the size" 1 "$(grep -c "agent for $arch has $bytes bytes, more than its budget of $((bytes - 1))" <<<"$said")"
  [[ ! -e $root/build/dist ]] || fail "a refused release has left build/dist"
  agent_bytes[$arch]=100
done
mkdir -p "$scratch/unpacked/usr/bin"
truncate -s 9000000 "$scratch/unpacked/usr/bin/signet-agent"
check_agent_dependencies() { :; } # There is no real package.
said=$(PATH=$scratch/bin:$PATH apt_update='' check_agent agent.deb "$scratch/unpacked")
expect "what ./dev cross says of a large agent" "  signet-agent: program of 9000000 bytes" "$said"

expect_refusal "the tag is 'v9.9.9', .* tag it as v$built" run_release v9.9.9
expect_refusal "the tag is ''" run_release ''
expect_refusal 'takes --no-tests, and then a tag' run_release --tests
expect_refusal 'lacks build/packages/amd64/signet-9.9.9-linux-amd64.tar.gz' collect_release 9.9.9 amd64
expect_refusal 'takes a registry' run_push
expect_refusal 'takes a registry' run_push https://registry.example.org
rm "$root/build/images/signet-agent.tar"
expect_refusal 'no build/images/signet-agent.tar' run_push registry.example.org
say >>"$root/cmake/SignetVersion.cmake"
expect_refusal 'uncommitted changes' run_release
git clone -q --depth 1 "file://$root" "$scratch/shallow"
root=$scratch/shallow
expect_refusal 'git fetch --unshallow' run_release

commands=$(grep -ohE '\./dev [a-z-]+' "$tree"/.github/workflows/*.yml | cut -d ' ' -f 2)
for command in $commands; do
  grep -q "^  $command) " "$tree/dev" || fail "a workflow calls ./dev $command, which does not exist"
done
