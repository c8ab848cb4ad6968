# shellcheck shell=bash
# ./dev image and ./dev push: OCI images of the Debian packages, and their Helm chart. Sourced by ./dev, which sets root.
: "${root:?}" "${fleet_guide:?}"

readonly image_names='signet-coordinator signet-agent' image_architectures='amd64 arm64'

require_image_builder() { # COMMAND
  require_packaging_system
  ((EUID == 0)) || fail "./dev $1 makes files of other users, which needs root: sudo ./dev $1"
}

make_image() { # NAME ARCH
  local file=$root/build/images/$1-$2.tar debs libraries
  debs=("$(package_file "$2" "$1")")
  if [[ $1 == signet-coordinator ]]; then debs+=("$(package_file "$2" signet)"); fi
  libraries=$(dependencies_of_packages "${debs[@]}" | grep -v '^systemd$' | paste -sd ,)
  quietly "image of $1 for $2" "$root/build/images/$1-$2.log" \
    on_bookworm "$root/tools/mkimage.sh" "$2" "$file" "$libraries" "${debs[@]}"
  tail -n 1 "$root/build/images/$1-$2.log"
}

# The latest one, because uncommitted changes add the time of each build.
version_of_images() { # ARCH...
  local arch
  for arch in "$@"; do dpkg-deb -f "$(package_file "$arch" signet-agent)" Version; done | sort -V | tail -n 1
}

# A tag cannot contain "+". The chart's _helpers.tpl replaces it in the same way.
merge_images() { # NAME VERSION ARCH...
  local arch files=()
  for arch in "${@:3}"; do files+=("$root/build/images/$1-$arch.tar"); done
  on_bookworm "$root/tools/merge-images.sh" "$root/build/images/$1.tar" "localhost/$1:${2/+/_}" "${files[@]}"
}

# The archive that `helm package --version VERSION --app-version VERSION` would make.
make_chart() { # VERSION FILE
  local copy=$2.new
  rm -rf "$copy"
  mkdir "$copy"
  cp -r "$root/deploy/helm/signet" "$copy/"
  sed -i -E "/^#/d; s/^(version|appVersion): .*/\1: \"$1\"/" "$copy/signet/Chart.yaml"
  tar -C "$copy" --owner=0 --group=0 --numeric-owner -czf "$2" signet
  rm -rf "$copy"
}

run_image() { # [--test] [ARCH...]
  local arch name version test=no
  if [[ ${1:-} == --test ]]; then
    test=yes
    shift
  fi
  # shellcheck disable=SC2086  # several architectures
  (($# > 0)) || set -- $image_architectures
  for arch in "$@"; do
    [[ $arch =~ ^(${image_architectures// /|})$ ]] || fail_usage "./dev image takes --test, amd64 and arm64, not '$arch'"
  done
  require_image_builder image
  need_packages_on_bookworm image
  mkdir -p "$root/build/images"
  for arch in "$@"; do
    run_cross "$arch" --no-tests
    for name in $image_names; do make_image "$name" "$arch"; done
  done
  version=$(version_of_images "$@")
  for name in $image_names; do merge_images "$name" "$version" "$@"; done
  make_chart "$version" "$root/build/images/signet-chart.tgz"
  cp "$root/coordinator/deploy/compose.yaml" "$root/build/images/"
  say "the images, compose.yaml and signet-chart.tgz are in build/images/"
  if [[ $test == yes ]]; then
    for arch in "$@"; do test_images "$arch"; done
  fi
}

run_push() { # REGISTRY
  local name file tag
  if (($# != 1)) || [[ ! $1 =~ ^[a-z0-9][a-z0-9.-]*(:[0-9]+)?(/[a-z0-9._-]+)*$ ]]; then
    fail_usage "./dev push takes a registry in lower case, such as registry.example.org/team"
  fi
  for name in $image_names; do
    [[ -f $root/build/images/$name.tar ]] || fail "there is no build/images/$name.tar; run: sudo ./dev image"
  done
  need_packages push
  for name in $image_names; do
    file=$root/build/images/$name.tar
    tag=$(tar -xO -f "$file" ./index.json | jq -r '.manifests[0].annotations["io.containerd.image.name"] | split(":")[1]')
    quietly "pushing $1/$name:$tag" "$root/build/images/$name.push.log" \
      skopeo copy --all --retry-times 3 "oci-archive:$file" "docker://$1/$name:$tag"
  done
}

image_work= # folder of a test, with all that podman keeps

# Podman with images, networks and settings of its own; nothing of the machine's podman is touched. Limits are those
# that a root without CAP_SYS_RESOURCE may set.
furnish_podman() {
  local unified=
  printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "%s"\n' "$image_work/images" "$image_work/run" \
    >"$image_work/storage.conf"
  if [[ -d /sys/fs/cgroup/unified ]]; then unified='runtime = "runc"'; fi  # crun refuses control groups of both versions
  cat >"$image_work/containers.conf" <<END
[containers]
default_ulimits = ["nofile=1024:4096", "nproc=1024:4096"]
[network]
network_backend = "netavark"
network_config_dir = "$image_work/networks"
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
$unified
END
}
in_podman() { # COMMAND...
  (cd "$image_work/signet-test" && exec env CONTAINERS_CONF="$image_work/containers.conf" \
    CONTAINERS_STORAGE_CONF="$image_work/storage.conf" "$@")
}
compose() { in_podman podman-compose "$@" >>"$image_work/compose.log" 2>&1; }
# A command of docs/fleets.md, where the images and compose.yaml are.
image_line() { # NUMBER [IMAGE]
  local command
  command=$(commands_of "$fleet_guide" containers | sed -n "$1{s# signet-coordinator-# ${2:-}-#; p}")
  in_podman bash -euc "$command" >>"$image_work/compose.log" 2>&1
}
container() { printf 'signet-test_%s_1' "$1"; } # SERVICE

end_images() {
  trap - EXIT INT TERM
  [[ -n $image_work ]] || return 0
  compose down -v -t 1 || true
  umount "$image_work/images/overlay" 2>/dev/null || true
  rm -rf --one-file-system "$image_work"
  image_work=
  forget_emulator
}
image_fail() { # ARCH TEXT
  local service
  for service in coordinator token agent; do in_podman podman logs --tail 20 "$(container $service)" >&2 || true; done
  fail "images of $1: $2; $(tail -n 3 "$image_work/compose.log")"
}

image_round() {
  in_podman podman exec "$(container coordinator)" signet status --json 2>/dev/null | jq -r .round 2>/dev/null || say 0
}
image_votes() { (($(image_round) > $1)); } # ROUND

# Another board joins over the one port that is published.
join_from_outside() {
  local port
  port=$(in_podman podman port "$(container coordinator)" 7300/tcp | sed 's/.*://')
  in_podman podman exec "$(container coordinator)" signet token --address "tcp://127.0.0.1:$port" >"$image_work/token" &&
    in_podman podman run --rm -i --network host localhost/signet-agent join - <"$image_work/token"
}

# `signet init` finds the label only if the image can convert its name.
image_converts() {
  LC_ALL=C awk 'BEGIN { print "co2,Ger\344t"; for (i = 0; i < 100; i++) print 450 + i % 2 * 400 + i % 7 * 10 "," (i % 2 ? "on" : "off") }' \
    >"$image_work/western.csv"
  chmod 644 "$image_work/western.csv"
  in_podman podman run --rm --network none -v "$image_work/western.csv:/western.csv:ro" --entrypoint signet \
    localhost/signet-coordinator init /western.csv --label Gerät --encoding windows-1252
}

stop_of() { # SERVICE -> its exit code
  in_podman podman stop -t 60 "$(container "$1")" >/dev/null
  in_podman podman inspect --format '{{.State.ExitCode}}' "$(container "$1")"
}

logs_say() { in_podman podman logs "$(container "$1")" 2>&1 | grep -E "$2" >/dev/null; } # SERVICE PATTERN

in_coordinator() { in_podman podman exec -i "$(container coordinator)" "$@"; } # COMMAND...
image_has() { in_coordinator signet "$1" --json | jq -e "$2" >/dev/null; } # QUESTION CONDITION

pump_rows() { # FIRST COUNT FLOW
  awk -v first="$1" -v count="$2" -v flow="$3" 'BEGIN { srand(first)
    for (i = first; i < first + count; i++) printf "%d,%.2f,%.2f\n", 1750000000 + 60 * i, flow + rand(), 3 + rand() }'
}

# The agent's log becomes that of a pump, and nothing but its job is started.
image_raises_alarm() {
  local log=$image_work/signet-test/train.csv
  in_coordinator signet stop && rm "$image_work/signet-test/test.csv" || return
  { say time,flow,bar && pump_rows 0 3000 40; } >"$log"
  in_coordinator signet init data/train.csv --anomalies --agents 1 --name pump >"$image_work/signet-test/pump.toml" &&
    in_coordinator signet start data/pump.toml --wait &&
    eventually 60 image_has models 'any(.boards[].models[]; .is_watched)' || return
  pump_rows 3000 30 20 >>"$log"
  eventually 30 image_has alarms 'any(.boards[]; .unanswered > 0)'
}

# compose.yaml as it stands, but for its name and port: the agent joins by itself, both end when they are told to,
# and a second start goes on with the run.
test_images() { # ARCH
  local started name code
  started=$(now_ms)
  need_packages podman push
  make_tables
  image_work=$(mktemp -d)
  trap end_images EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  if [[ $1 != "$(dpkg --print-architecture)" ]]; then
    # For eventually() of tests/device/device.sh.
    # shellcheck disable=SC2034
    device_slow=4
    register_emulator "$1"
  fi
  mkdir "$image_work/signet-test"
  furnish_podman
  for name in $image_names; do
    [[ $(skopeo --override-arch "$1" inspect "oci-archive:$root/build/images/$name.tar" | jq -c '[.Architecture, .Layers]') == \
    "$(skopeo inspect "oci-archive:$root/build/images/$name-$1.tar" | jq -c --arg arch "$1" '[$arch, .Layers]')" ]] ||
      fail "build/images/$name.tar lacks the image for $1"
    ln -s "$root/build/images/$name-$1.tar" "$image_work/signet-test/$name-amd64.tar"
    image_line 2 "$name" || image_fail "$1" "they cannot be loaded"
  done
  image_converts >>"$image_work/compose.log" 2>&1 || image_fail "$1" "a log in Windows-1252 cannot be read"
  sed 's/"7300:7300"/"127.0.0.1::7300"/; s/^name: .*/name: signet-test/' "$root/build/images/compose.yaml" \
    >"$image_work/signet-test/compose.yaml"
  cp "$root"/build/digits/{train,test}.csv "$image_work/signet-test/"
  image_line 3 || image_fail "$1" "they do not start"
  eventually 60 image_line 4 || image_fail "$1" "signet gives no status"
  image_line 5 || image_fail "$1" "the job does not start"
  eventually 120 image_votes 20 || image_fail "$1" "no rounds"
  join_from_outside >>"$image_work/compose.log" 2>&1 || image_fail "$1" "no board can join from outside"
  for name in agent coordinator; do
    code=$(stop_of $name)
    ((code == 0)) || image_fail "$1" "the $name ended with $code"
  done
  compose down || image_fail "$1" "they cannot be removed"
  compose up -d || image_fail "$1" "they do not start again"
  eventually 120 image_votes 20 || image_fail "$1" "no rounds after a second start"
  logs_say coordinator 'resuming run' || image_fail "$1" "the run began anew"
  image_raises_alarm >>"$image_work/compose.log" 2>&1 || image_fail "$1" "no alarm reaches the coordinator"
  end_images
  say "images of $1: an agent joined, voted, went on after a restart and raised an alarm, in $(seconds_since "$started")"
}
