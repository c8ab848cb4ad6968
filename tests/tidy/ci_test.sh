#!/usr/bin/env bash
# .ci/run with a ./dev that only says what was asked: the groups, the limit, and the last line.
set -euo pipefail

here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd -P)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir "$folder/.ci" "$folder/build"
cp "$here/../../.ci/run" "$folder/.ci/run"
export HOME=$folder GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org
export GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org
git -C "$folder" init -q
git -C "$folder" commit -q --allow-empty -m first
git -C "$folder" commit -q --allow-empty -m second

cat >"$folder/dev" <<'DEV'
#!/usr/bin/env bash
echo "$*" >>"$(dirname "$0")/asked"
if [[ -n ${FAKE_ENDLESS:-} && $1 =~ ^(lint|test)$ ]]; then
  # Neither bash nor timeout passes a signal on to a child that it is just starting, so both must be past that.
  sleep 120 &
  until grep -q '^State:.S' "/proc/$PPID/status"; do :; done
  : >"$(dirname "$0")/$1 is running"
  wait
fi
case "$*" in
  "${FAKE_FAILING:-none}"*) exit 1 ;;
  "test --complete")
    printf '%b' "${FAKE_TESTS:-}" >build/dev.ctest.log
    [[ ${FAKE_SLOW:-} != test ]] || sleep 60
    echo "12 passed, 0 failed, 1 skipped"
    ;;
  kills*) echo "a round was lost" && exit "${FAKE_KILLS:-0}" ;;
  "${FAKE_SLOW:-none}"*) sleep 60 ;;
esac
DEV
chmod +x "$folder/dev"
mkdir -p "$folder/tests/library"
: >"$folder/tests/library/library_page_test.py"
export PATH=$folder/bin:$PATH
mkdir "$folder/bin"
printf '#!/bin/sh\nexit 1\n' >"$folder/bin/ninja"
printf '#!/bin/sh\n' | tee "$folder"/bin/{cmake,renice} >"$folder/bin/ctest"
printf '#!/bin/sh\nexec "$@"\n' >"$folder/bin/sudo"
chmod +x "$folder"/bin/*

fail() {
  printf 'FAILED: %s\n%s\n' "$1" "$output" >&2
  exit 1
}
run() { # EXPECTED_CODE ARGUMENT...
  local expected=$1 code=0
  shift
  rm -f "$folder/asked"
  output=$("$folder/.ci/run" "$@" 2>&1) || code=$?
  ((code == expected)) || fail "exit code $code of .ci/run $*, expected $expected"
}
has() { grep -qF -- "$1" <<<"$output" || fail "no '$1'"; }
ends_with() { [[ $(tail -n 1 <<<"$output") == "$1" ]] || fail "the last line is not '$1'"; }

run 1 HEAD # the report for Unity cannot be built here, and one failing step is a failure
has 'failed: report for Unity'
ends_with '12 passed, 0 failed, 1 skipped'
grep -qx "lint --since $(git -C "$folder" rev-parse HEAD)" "$folder/asked" || fail 'the revision is not passed on'
grep -qx "check32 --changed $(git -C "$folder" rev-parse HEAD)" "$folder/asked" || fail 'check32 does not get the revision'

printf '#!/bin/sh\nexit 0\n' >"$folder/bin/ninja"
mkdir -p "$folder/build/dev/tests/tidy"
printf '#!/bin/sh\necho OK\n' >"$folder/build/dev/tests/tidy/test_tidy"
mkdir "$folder/build/dev/tests/system"
cp "$folder/bin/ninja" "$folder/build/dev/tests/system/test_system"
chmod +x "$folder/build/dev/tests/tidy/test_tidy"

# Each group is a job of the workflow, runs its whole list, and fails with any of its steps.
declare -A steps=(
  [default]='build dev,test --complete,format --check,lint,check32 --changed,page --check,neon,bench --preset dev quick,kills --preset dev --count 12,faults --preset dev --seconds 1,page test'
  [asan]='test asan -- --label-exclude ^(long|tests/tidy)$'
  [tsan]='test threads'
  [attacks]='test parsers,hostile --preset dev --seconds 1,fuzz --seconds 4'
  [mutants]='sim --mutants'
  [boards]='mca --check,bench --preset dev gradients --only-memory --memory-max 52,bench arm arm64 armhf armv6 --check,neon armhf'
  [nights]='nights'
  [release]='build release,build dev test_system,check32,laptop-test')
asked() { [[ $(sort "$folder/asked") == "$(tr , '\n' <<<"$1" | sort)" ]] || fail "the steps were: $(<"$folder/asked")"; }
jobs=$(sed -n 's/^ *group: \[\(.*\)\]$/\1/p' "$here/../../.github/workflows/test.yml" | tr -d ,)
run 2 no-such-revision
has "[${jobs// /|}]"
for group in $jobs; do
  run 0 "$group" --minutes 1
  asked "${steps[$group]}"
  IFS=, read -ra commands <<<"${steps[$group]}"
  for command in "${commands[@]}"; do FAKE_FAILING=$command run 1 "$group"; done
done
FAKE_FAILING=mca run 1 boards
ends_with '3 passed, 1 failed'

FAKE_KILLS=3 run 1
has 'failed: kills'
tail -n 6 <<<"$output" | grep -qx 'a round was lost' || fail 'the end does not repeat the cause'

asked "${steps[default]}"

# The time ends before any test has run.
FAKE_SLOW='test' run 1 --minutes 0.08
has 'failed: tests (stopped after'
has '== lint: ok' # It does not wait for the tests.
has 'failed: NEON kernels under qemu (not started'
has 'failed: kills (not started'
ends_with '0 passed, 0 failed'

# The tests that have ended by then are counted.
FAKE_TESTS=' 1/3 Test #1: quick ...  Passed  0.1 sec\n 2/3 Test #2: a: b, c ...***Failed 1 sec\n' FAKE_SLOW='test' run 1 --minutes 0.08
has 'failed test: a: b, c'
ends_with '1 passed, 1 failed'

FAKE_SLOW=lint run 1 --minutes 0.1
has 'failed: lint ('
has 'failed: changed sources for 32-bit boards (not started'
has '== kills: ok'
ends_with '12 passed, 0 failed, 1 skipped'

# Stopping the script also stops its steps, in the background too. One that is left keeps the pipe open.
output=''
{
  FAKE_ENDLESS=1 "$folder/.ci/run" 3>&1 &
  until [[ -e "$folder/lint is running" && -e "$folder/test is running" ]]; do sleep 0.05; done
  kill "$!"
} | timeout 60 cat >/dev/null || fail 'a step outlived the script'

run 2 asan tsan
run 2 --minutes soon
run 2 HEAD HEAD^
run 2 --hours 1
echo "the limits of .ci/run hold"
