# shellcheck shell=bash disable=SC2016  # jq expands these
# ./dev helm: the chart and the commands of docs/fleets.md, against a real control plane. Podman runs the pods; helm_pods.sh
# does the kubelet's part. All of it runs in a network namespace of its own. Sourced by ./dev, which sets root.
: "${root:?}" "${fleet_guide:?}" "${image_work?}"

readonly kubernetes_packages='etcd=3.4.16 kubernetes-client=1.34.3 kubernetes-helm=4.2.0 kubernetes-server=1.34.3'
readonly kubernetes_folder=$root/build/kubernetes
cluster_processes=() # the first one holds the network namespace
cluster_prefix=()    # runs a command in it
replaced_pod=        # the place that find_replaced_pod() has found

install_kubernetes() {
  [[ $(cat "$kubernetes_folder/installed" 2>/dev/null) == "$kubernetes_packages" ]] && return
  command -v micromamba >/dev/null ||
    fail "./dev helm needs micromamba, to install these packages of conda-forge: $kubernetes_packages"
  rm -rf "$kubernetes_folder"
  # shellcheck disable=SC2086  # several packages
  quietly "installing Kubernetes and Helm" "$kubernetes_folder.log" \
    micromamba create -y -p "$kubernetes_folder" --override-channels -c conda-forge $kubernetes_packages
  say "$kubernetes_packages" >"$kubernetes_folder/installed"
}

in_cluster() { in_podman "${cluster_prefix[@]}" "$@"; } # COMMAND...
start_in_cluster() { # PROGRAM ARGUMENT...
  "${cluster_prefix[@]}" "$@" >"$image_work/$1.log" 2>&1 </dev/null &
  cluster_processes+=($!)
}

has_own_network() { [[ $(readlink "/proc/$1/ns/net") != "$(readlink /proc/self/ns/net)" ]]; } # PROCESS
silently() { "$@" >/dev/null 2>&1; }

start_cluster() {
  local secret node
  # It must outlast a signal to all processes of the test, so that the pods can be removed.
  unshare -n sh -c 'trap "" INT TERM HUP; exec sleep infinity' &
  cluster_processes=($!)
  eventually 10 has_own_network $! || fail "no network namespace could be created"
  cluster_prefix=(nsenter -t $! -n env HOME="$image_work/signet-test" KUBECONFIG="$image_work/kubeconfig"
    PATH="$image_work/bin:$kubernetes_folder/bin:$PATH")
  in_cluster ip link set lo up
  secret=$(openssl rand -hex 16)
  say "$secret,admin,admin,system:masters" >"$image_work/users.csv"
  openssl genrsa -out "$image_work/accounts.key" 2048 2>/dev/null
  start_in_cluster etcd --data-dir "$image_work/etcd"
  start_in_cluster kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 \
    --advertise-address 127.0.0.1 --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 \
    --cert-dir "$image_work/certificates" --token-auth-file "$image_work/users.csv" --service-account-issuer test \
    --service-account-key-file "$image_work/accounts.key" --service-account-signing-key-file "$image_work/accounts.key" \
    --disable-admission-plugins TaintNodesByCondition
  in_cluster sh -ec '{ kubectl config set-cluster test --server https://127.0.0.1:6443 --certificate-authority "$1"
    kubectl config set-credentials admin --token "$2"
    kubectl config set-context test --cluster test --user admin
    kubectl config use-context test; } >/dev/null' - "$image_work/certificates/apiserver.crt" "$secret"
  eventually 180 api_is_ready || fail "kube-apiserver does not start: $(tail -n 5 "$image_work/kube-apiserver.log")"
  start_in_cluster kube-controller-manager --kubeconfig "$image_work/kubeconfig" --leader-elect=false --secure-port 0 \
    --controllers daemonset,statefulset,serviceaccount,garbagecollector
  # No image fits node-c, so it must get no pod.
  for node in node-a:amd64 node-b:arm64 node-c:arm; do
    jq -n --arg name "${node%:*}" --arg arch "${node#*:}" \
      '{apiVersion: "v1", kind: "Node", metadata: {$name, labels: {"kubernetes.io/arch": $arch}}}' |
      in_cluster kubectl create -f - >/dev/null
  done
}
api_is_ready() { sleep 1 && silently in_cluster kubectl get --raw /readyz; }

end_cluster() {
  local process
  trap - EXIT INT TERM
  if ((${#cluster_processes[@]} > 0)); then silently in_cluster podman pod rm -a -f -t 1 || true; fi
  for process in "${cluster_processes[@]}"; do
    { kill -KILL "$process" && wait "$process"; } 2>/dev/null || true
  done
  umount "$image_work/images/overlay" 2>/dev/null || true
  rm -rf --one-file-system "$image_work"
}

chart_fail() { # TEXT
  local name
  tail -n 20 "$image_work/last.log" >&2 || true
  for name in $(in_cluster podman ps -a --format '{{.Names}}' | grep -v infra); do
    warn "log of $name:"
    in_cluster podman logs --tail 15 "$name" >&2 || true
  done
  fail "Helm chart: $1"
}
check() { # TEXT COMMAND...
  "${@:2}" >"$image_work/last.log" 2>&1 || chart_fail "$1"
}
check_refusal() { # PATTERN COMMAND...
  if "${@:2}" >"$image_work/last.log" 2>&1 || ! grep -qE "$1" "$image_work/last.log"; then chart_fail "no message '$1'"; fi
}
run_guide_commands() { # COMMANDS
  check "these commands of $fleet_guide failed: $1" in_cluster bash -euo pipefail -c "${1:?}"
}

ask_coordinator() { in_cluster kubectl exec signet-coordinator-0 -- signet "$@"; } # ARGUMENT...
status_is() { sleep 0.5 && ask_coordinator status --json | jq -e "$1" >/dev/null; } # CONDITION
agents_are() { sleep 0.5 && ask_coordinator agents --json | jq -e ".agents | $1" >/dev/null; } # CONDITION
check_training() { # TEXT
  local votes
  check "$1: no rounds" eventually 90 status_is '.round > 0'
  votes=$(ask_coordinator agents --json | jq -c '[.agents[].votes]')
  check "$1: not both nodes vote" eventually 90 \
    agents_are 'map(.name) == ["node-a", "node-b"] and ([map(.votes), '"$votes"'] | transpose | all(.[0] > .[1] + 20))'
}

step_chart_install() {
  begin_step "the chart is installed, and its pods are restricted but for their volumes"
  check "helm lint" in_cluster helm lint --strict "$root/deploy/helm/signet" "$root/build/images/signet-chart.tgz"
  check "the chart in the sources does not use latest" \
    grep 'image: "localhost/signet-agent:latest"' <(in_cluster helm template "$root/deploy/helm/signet")
  check "image.tag is ignored" grep 'image: "localhost/signet-agent:mine"' \
    <(in_cluster helm template "$root/build/images/signet-chart.tgz" --set image.tag=mine)
  check "a mistyped data folder would be created" grep -F '{path: "/srv/typo", type: Directory}' \
    <(in_cluster helm template "$root/deploy/helm/signet" --set agent.dataPath=/srv/typo)
  check_refusal 'statepath' in_cluster helm template "$root/deploy/helm/signet" --set agent.statepath=/srv
  check_refusal 'server_key cannot be set' in_cluster helm template "$root/deploy/helm/signet" --set agent.config.server_key=x
  run_guide_commands "$(commands_of "$fleet_guide" chart)"
  check "the controllers do not create a coordinator and two agents" eventually 120 pods_exist
  check "Pod Security" in_cluster kubectl label --dry-run=server namespace default pod-security.kubernetes.io/enforce=restricted
  [[ $(grep '^Warning: signet' "$image_work/last.log" | sed -E 's/-[a-z0-9]{5} / /') == \
  'Warning: signet-agent (and 1 other pod): restricted volume types' ]] || chart_fail "Pod Security has other objections"
  end_step
}

step_chart_join() {
  local node
  begin_step "the nodes join with the token in the Secret, and train"
  check "the coordinator does not start" start_pod coordinator
  check_refusal 'run on node node-a: sudo install -d -o 10001' start_pod node-a
  for node in node-a node-b; do
    run_guide_commands "$(commands_of "$fleet_guide" node | sed "s#^sudo ##; s# /var/lib/# $image_work/$node/var/lib/#")"
  done
  install -o 10001 -m 600 "$root/tests/golden/v3/privacy.ledger" "$(node_state node-a)/privacy.ledger"
  # The first node has to wait for the Secret.
  start_pod node-a >"$image_work/waiting.log" 2>&1 &
  node=$!
  check "the agent does not say that it waits" eventually 60 log_says node-a-join 'waiting for a join token: the Secret signet-token'
  run_guide_commands "$(commands_of "$fleet_guide" secret)"
  fill_volume node-a token
  wait "$node" || chart_fail "node-a does not start: $(cat "$image_work/waiting.log")"
  check "node-b does not start" start_pod node-b
  run_guide_commands "$(commands_of "$fleet_guide" train)"
  check_training "after the installation"
  check "a process runs as root" no_process_of_root
  end_step
}

step_chart_restart() {
  local round
  begin_step "probes; pods restart without a token, and the run continues"
  check "the agent is not alive" probe node-a livenessProbe
  check "the coordinator is not alive" probe coordinator livenessProbe
  signal_agent node-a STOP
  in_cluster podman exec node-a-agent busybox touch -d '2000-01-01 00:00' /tmp/status
  if probe node-a livenessProbe; then chart_fail "an agent that hangs counts as alive"; fi
  check "the token was not used twice" grep -q 'used by 2 of' <(ask_coordinator token --list)
  check "the token cannot be withdrawn" ask_coordinator token --revoke all
  check "the Secret cannot be deleted" in_cluster kubectl delete secret signet-token
  check "node-a does not start again" start_pod node-a
  check_training "after an agent was killed"
  round=$(ask_coordinator status --json | jq .round)
  kill_pod coordinator
  check "an agent without a coordinator counts as ready" eventually 60 is_unready node-b
  check "an agent without a coordinator counts as dead" probe node-b livenessProbe
  # As some storage drivers do for fsGroup.
  chmod -R g+rw "$image_work/coordinator/state"
  check "the coordinator does not start again" start_pod coordinator
  check "rounds were lost" eventually 30 status_is ".round >= $round"
  check_training "after the coordinator was killed"
  end_step
}

replace_pods() { # COUNT
  local count
  for ((count = 0; count < $1; ++count)); do
    check "the controllers replace no pod" eventually 60 find_replaced_pod
    check "the old pod of $replaced_pod does not end with code 0" stop_pod "$replaced_pod"
    check "the new pod of $replaced_pod does not start" start_pod "$replaced_pod"
  done
}

step_chart_settings() {
  local name
  begin_step "new settings replace the agents one by one"
  run_guide_commands "$(commands_of "$fleet_guide" rollout)"
  replace_pods 2
  for name in node-a node-b; do
    check "the setting has not arrived on $name" grep -qx 'training.batch = 16' "$(node_state $name)/agent.toml"
  done
  if find_replaced_pod; then chart_fail "a setting of the agents has replaced the pod of $replaced_pod"; fi
  check "helm upgrade" in_cluster helm upgrade signet "$root/build/images/signet-chart.tgz" --reuse-values \
    --set coordinator.config.writes_gb_per_day=50
  replace_pods 1
  [[ $replaced_pod == coordinator ]] || chart_fail "a setting of the coordinator has replaced the pod of $replaced_pod"
  check_training "after the new settings"
  run_guide_commands "$(commands_of "$fleet_guide" rollout)"
  check "the guide's upgrade drops earlier values" grep -q writes_gb_per_day <(in_cluster helm get values signet)
  end_step
}

step_chart_version() {
  local before name version
  begin_step "the chart of the next version replaces all pods, without a change of values"
  before=$(pod_ids)
  version=$(version_of_images "$(dpkg --print-architecture)")
  for name in ${image_names:?}; do
    check "no image has the version" in_cluster podman tag "localhost/$name:${version/+/_}" "localhost/$name:9.0.0_1"
  done
  make_chart 9.0.0+1 "$image_work/next.tgz"
  check "helm upgrade" in_cluster helm upgrade signet "$image_work/next.tgz" --reuse-values
  replace_pods 3
  [[ -z $(comm -12 <(say "$before") <(pod_ids)) ]] || chart_fail "not all pods were replaced"
  check_training "after the upgrade of the images"
  end_step
}

step_chart_runs() {
  local name
  begin_step "the agents outlast a run; an invalid setting is reported; the volume outlasts the release"
  check "the run does not stop" ask_coordinator stop
  for name in 2 3; do
    check "run $name does not start" ask_coordinator start /usr/share/signet-coordinator/jobs/digits-boards.toml --rounds 20
    check "run $name does not end" eventually 90 status_is '.state == "done"'
  done
  check "the coordinator is not alive after a run" probe coordinator livenessProbe
  check "an agent's container has ended" [ "$(in_cluster podman inspect -f '{{.State.Running}}' node-a-agent)" = true ]
  check "the ledger is lost" test -e "$(node_state node-a)/privacy.ledger"
  check "an invalid setting is not installed" in_cluster helm upgrade signet "$image_work/next.tgz" --reuse-values \
    --set agent.config.training.batsh=1
  check "the controllers replace no pod" eventually 60 find_replaced_pod
  check_refusal 'training.batsh' start_pod "$replaced_pod"
  check "helm uninstall" in_cluster helm uninstall signet
  check "the coordinator's volume is lost" in_cluster kubectl get pvc state-signet-coordinator-0
  end_step
}

run_helm() {
  local started arch name
  (($# == 0)) || fail_usage "./dev helm takes no arguments"
  ((EUID == 0)) || fail "./dev helm runs containers in a network of their own, which needs root: sudo ./dev helm"
  arch=$(dpkg --print-architecture)
  need_packages podman helm
  install_kubernetes
  run_image "$arch"
  make_tables
  started=$(now_ms)
  image_work=$(mktemp -d)
  trap end_cluster EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  mkdir "$image_work"/{signet-test,bin}
  ln -s "$root" "$image_work/signet-test/signet"
  cp "$root/build/digits/train.csv" "$image_work/signet-test/"
  cp "$root/jobs/digits-boards.toml" "$image_work/signet-test/job.toml"
  furnish_podman
  lay_kubectl
  lay_runtime
  start_cluster
  for name in $image_names; do check "no image" in_cluster podman load -i "$root/build/images/$name.tar"; done
  check "no network for pods" in_cluster podman network create --disable-dns --subnet "${pod_network:?}.0/24" pods
  step_chart_install
  step_chart_join
  step_chart_restart
  step_chart_settings
  step_chart_version
  step_chart_runs
  end_cluster
  say "Helm chart: passed in $(seconds_since "$started")"
}
