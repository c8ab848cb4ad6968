# shellcheck shell=bash
# ./dev format, ./dev lint and ./dev check32. Sourced by ./dev, which sets root.
: "${root:?}"

# clang-tidy checks the files that changed since the first revision, mypy those added since the second.
readonly tidy_since=aed1f7c types_since=dc27f01
# The last release has passed clang-tidy, so that only the lines that changed since then are checked.
readonly tidy_passed=d5bcec54
# This revision has passed the whole ./dev check32, so that --changed starts there.
readonly check32_passed=1bdf700d

# Files of the tree with these endings, including new ones, but no ignored ones.
files_named() { # PATTERN...
  run_in_root git ls-files --cached --others --exclude-standard -- "$@" |
    sort -u | while read -r file; do
    if [[ -f $root/$file ]]; then say "$file"; fi
  done
}

need_git() {
  if ! run_in_root git rev-parse --git-dir >/dev/null 2>&1; then
    fail "$1 asks git for the files of this tree, and this is not a git checkout"
  fi
}

run_format() {
  local mode=(-i) text=formatting files
  case ${1:-} in
    '') ;;
    --check) mode=(--dry-run -Werror) text="checking the format" ;;
    *) fail_usage "./dev format takes --check, or nothing" ;;
  esac
  need_git "./dev format"
  need_packages lint
  mapfile -t files < <(files_named '*.cpp' '*.hpp')
  ((${#files[@]} > 0)) || fail "there are no C++ files to format"
  quietly "$text of ${#files[@]} files" "$root/build/format.log" \
    run_in_root clang-format-22 --style=file "${mode[@]}" "${files[@]}"
}

scripts_of_tree() {
  say dev
  files_named '*.sh' '.ci/*' agent/deploy/signet-upgrade
}

run_shellcheck() {
  local scripts
  mapfile -t scripts < <(scripts_of_tree)
  quietly "shellcheck on ${#scripts[@]} scripts" "$root/build/shellcheck.log" \
    run_in_root shellcheck -x "${scripts[@]}"
}

need_revision() { # REVISION
  run_in_root git rev-parse --verify --quiet "$1^{commit}" >/dev/null ||
    fail_usage "git knows no revision '$1'; in a shallow clone, run: git fetch --unshallow"
}

python_files_added() { # REVISION
  run_in_root git diff --name-only -M --diff-filter=A "$1" -- '*.py'
  run_in_root git ls-files --others --exclude-standard -- '*.py'
}

# Each folder is checked separately, because its scripts import each other, and names repeat between folders. Tests and
# examples need no annotations, but those that they have must be right.
check_types() {
  local files folder options code=0
  files=$(python_files_added "$types_since" | grep -vE '^(tests|python/examples)/' || true)
  files+=$'\n'$(python_files_added "$tidy_since" | grep -E '^(tests|python/examples)/' || true)
  for folder in $(xargs -r dirname <<<"$files" | sort -u); do
    # Each set of options has a cache, because mypy discards one that was written with others.
    options=(--cache-dir build/mypy/sources)
    if [[ $folder =~ ^(tests|python/examples) ]]; then
      options=(--cache-dir build/mypy/tests --allow-untyped-defs --allow-incomplete-defs --no-check-untyped-defs)
    fi
    say "$folder:"
    grep -x "$folder/[^/]*" <<<"$files" |
      run_in_root env MYPYPATH=python xargs /usr/bin/mypy "${options[@]}" || code=1
  done
  return "$code"
}

run_flake8() {
  local scripts
  mapfile -t scripts < <(files_named '*.py')
  quietly "flake8 on the Python files" "$root/build/flake8.log" run_in_root flake8 "${scripts[@]}"
}

# A check with findings does not stop the others.
run_lint() {
  local arguments=() since=$tidy_since seconds=0 code=0
  while (($# > 0)); do
    case $1 in
      --since) since=${2:?"./dev lint --since REVISION"} && shift ;;
      --seconds) seconds=${2:?"./dev lint --seconds N"} && shift ;;
      --fresh) arguments=(--fresh "${arguments[@]}") ;;
      -*) fail_usage "unknown option '$1'; ./dev help all lists them" ;;
      *)
        [[ -d $root/$1 ]] || fail_usage "there is no module '$1' (example: core/vote)"
        arguments+=("$(run_in_root realpath --relative-to=. "$1")")
        ;;
    esac
    shift
  done
  require_number --seconds "$seconds" 0 86400
  need_git "./dev lint"
  need_revision "$since"
  need_revision "$types_since"
  need_revision "$tidy_passed"
  need_packages build test bench lint
  # For the headers with which clang-tidy reads the NEON kernels.
  if [[ $(dpkg --print-architecture 2>/dev/null) == amd64 ]]; then need_packages arm64; fi
  build_preset lint signet_schemas_generate # clang-tidy reads generated headers too
  run_shellcheck || code=1
  run_flake8 || code=1
  quietly "mypy on the new Python files" "$root/build/mypy.log" check_types || code=1
  run_in_root /usr/bin/python3 tools/dev/tidy.py --since "$since" --build build/lint --jobs "$(jobs_at_once)" \
    --released "$tidy_passed" --seconds "$seconds" "${arguments[@]}" || code=1
  return "$code"
}

# The compiler for boards lacks a part of C++23, and rejects conversions to sizes of 32 bits that it accepts here.
run_check32() {
  local since=
  case $#:${1:-} in
    0:) ;;
    [12]:--changed) since=${2:-$check32_passed} ;;
    *) fail_usage "./dev check32 takes --changed [REVISION], or nothing" ;;
  esac
  if [[ $(dpkg --print-architecture) != amd64 ]]; then
    say "./dev check32 wants an x86-64 machine; on this one, ./dev build compiles for it"
    return
  fi
  need_git "./dev check32"
  [[ -z $since ]] || need_revision "$since"
  need_packages build dev bench lint
  build_preset lint signet_schemas_generate
  quietly "checking ${since:+changed }sources for 32-bit boards" "$root/build/check32.log" \
    run_in_root /usr/bin/python3 -B tools/dev/check32.py --build build/lint --jobs "$(jobs_at_once)" ${since:+--since "$since"}
}
