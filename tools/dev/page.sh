# shellcheck shell=bash
# ./dev page: the sources of the page, and its tests in a browser and with Prometheus. Sourced by ./dev, which sets root.
: "${root:?}"

readonly page_sources=$root/coordinator/page/web
# npm's packages and all that is made lie there, so that the tree holds sources alone.
readonly page_folder=$root/build/page

prepare_page_folder() {
  mkdir -p "$page_folder"
  cp "$page_sources"/{package.json,tsconfig.json,eslint.config.js} "$page_folder"
  rm -rf "$page_folder/src" "$page_folder/built" "$page_folder/tests"
  cp -r "$page_sources/src" "$page_folder"
  cp -r "$root/tests/page" "$page_folder/tests"
  cmp -s "$page_sources/package-lock.json" "$page_folder/package-lock.json" && return
  cp "$page_sources/package-lock.json" "$page_folder"
  if ! (cd "$page_folder" && quietly "npm's packages" "$root/build/page.npm.log" npm ci --engine-strict --no-audit --no-fund); then
    rm "$page_folder/package-lock.json"
    return 1
  fi
}

check_page_sources() {
  (cd "$page_folder" && quietly "eslint on the page and its tests" "$root/build/page.eslint.log" \
    npx --no-install eslint src tests)
}

make_page_scripts() {
  (cd "$page_folder" && quietly "tsc on the page" "$root/build/page.tsc.log" npx --no-install tsc)
}

# In a browser and with Prometheus, beside real runs.
test_page() { # NAME...
  local name tests=() preset=dev
  (($# > 0)) || set -- alerts browser prometheus
  need_packages_of_preset "$preset"
  for name in "$@"; do
    case $name in
      alerts | prometheus) need_packages metrics ;;
      browser) need_packages browser ;;
      *) fail_usage "./dev page test takes alerts, browser and prometheus; not '$name'" ;;
    esac
    [[ $name == alerts ]] || tests+=("$root/tests/page/${name}_test.mjs")
  done
  if [[ " $* " == *" alerts "* ]]; then
    mkdir -p "$page_folder"
    cp "$root"/tests/page/alerts*_test.yml "$root/coordinator/deploy/monitoring/signet-alerts.yml" "$page_folder"
    quietly "alerts" "$root/build/page.alerts.log" promtool test rules "$page_folder"/alerts*_test.yml
  fi
  ((${#tests[@]} > 0)) || return 0
  build_preset "$preset" signet signet-coordinator signet-agent test_page
  NODE_PATH=$page_folder/node_modules SIGNET_CHROMIUM=$(command -v chromium || true) \
    SIGNET_PROGRAMS=$root/build/$preset \
    SIGNET_MANY_BOARDS=$root/build/$preset/tests/coordinator/page/test_page \
    node --test "${tests[@]}"
}

run_page() {
  local mode=${1:-}
  case $mode in
    '' | --check) (($# <= 1)) || fail_usage "./dev page takes --check, or test and their names" ;;
    test) shift ;;
    *) fail_usage "./dev page takes --check or test, not '$mode'" ;;
  esac
  require_tool node
  prepare_page_folder
  if [[ $mode == test ]]; then
    test_page "$@"
    return
  fi
  check_page_sources
  make_page_scripts
  if [[ $mode == --check ]]; then
    diff -r "$page_folder/built" "$page_sources/built" ||
      fail "coordinator/page/web/built is not what its sources give; run ./dev page and commit both"
    return
  fi
  rm -rf "$page_sources/built"
  cp -r "$page_folder/built" "$page_sources"
}
