# shellcheck shell=bash
# ./dev paper: the studies of docs/results.md, made again. Sourced by ./dev, which sets root.
: "${root:?}"

# Files that arguments name are the caller's: the studies run elsewhere.
with_absolute_paths() { # ARGUMENT... -> one a line
  local previous='' argument
  for argument in "$@"; do
    case $previous in --json | --data | --beside | replay) argument=$(absolute_path "$argument") ;; esac
    printf '%s\n' "$argument"
    previous=$argument
  done
}

run_paper() { # STUDY [ARGUMENT...]
  local arguments=() targets=(signet) preset=release
  if (($# > 0)); then mapfile -t arguments < <(with_absolute_paths "$@"); fi
  case ${1:-} in
    fig1)
      targets=(signet-figure-1)
      need_packages build paper
      ;;
    fig2 | batches | liars | absence | distribution | traffic | switch)
      need_packages build paper demo
      ;;
    sets | nights)
      targets=(signet signet-agent signet-coordinator)
      need_packages build paper digits
      ;;
    shuttle)
      preset=dev # which the demo has built
      targets=(signet signet-agent signet-coordinator)
      need_packages build dev paper digits shuttle
      ;;
    fleets)
      preset=dev
      targets=(signet signet-agent signet-coordinator)
      need_packages build dev paper digits
      ;;
    replay)
      targets=(signet signet-agent signet-coordinator)
      need_packages build paper
      ;;
    models)
      preset=dev # the trainers do the work
      need_packages build dev paper demo torch texts
      ;;
    own-nights)
      preset=dev
      targets=(signet signet-agent signet-coordinator)
      need_packages build dev paper demo torch
      ;;
    curves) need_packages build paper ;;
    grid | smoothness | estimates) need_packages build paper demo digits ;;
    *)
      fail_usage "./dev paper takes one of fig1, fig2, grid, batches," \
        "smoothness, estimates, liars, absence, distribution, traffic, models, switch, sets, shuttle, fleets," \
        "nights, replay, own-nights, curves"
      ;;
  esac
  build_preset "$preset" "${targets[@]}"
  # Debian's own Python: its packages are not another one's.
  PYTHONDONTWRITEBYTECODE=1 run_in_root /usr/bin/python3 tools/paper/main.py --root "$root" \
    --binaries "$root/build/$preset" "${arguments[@]}"
}
