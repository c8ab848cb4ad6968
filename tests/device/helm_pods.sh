# shellcheck shell=bash disable=SC2016  # jq expands these
# The kubelet's part in ./dev helm: runs a pod of the API server with `podman kube play`, and reports when it is ready. A PLACE
# is "coordinator", or the name of a node for its agent. Sourced by ./dev, which sets root.
: "${image_work?}" "${kubernetes_folder:?}"

readonly pod_places=(coordinator node-a node-b)
# In place of its Service, the coordinator has a fixed address in /etc/hosts.
readonly pod_network=10.244.0

# `kubectl exec` needs a kubelet. All other commands go to the real program.
lay_kubectl() {
  cat >"$image_work/bin/kubectl" <<END
#!/bin/sh
[ "\$1" = exec ] || exec '$kubernetes_folder/bin/kubectl' "\$@"
shift
[ "\$1" != -i ] || { input=-i && shift; }
[ "\$1 \$2" = 'signet-coordinator-0 --' ] || exit 2
shift 2
exec podman exec \$input signet-coordinator-coordinator "\$@"
END
  chmod 755 "$image_work/bin/kubectl"
}

# `podman kube play` ignores default_ulimits, and asks for limits that need CAP_SYS_RESOURCE. With this runtime, containers
# keep the limits of the test.
lay_runtime() {
  cat >"$image_work/bin/runc" <<END
#!/bin/sh
for word; do
  case \$before in --bundle) file=\$word/config.json ;; --process) file=\$word ;; *) file= ;; esac
  if [ -n "\$file" ]; then
    '$(type -P jq)' 'del(.process.rlimits, .rlimits)' "\$file" >"\$file.new" && /bin/mv "\$file.new" "\$file"
  fi
  before=\$word
done
exec '$(type -P runc)' "\$@"
END
  chmod 755 "$image_work/bin/runc"
  sed -i '/^runtime = /d' "$image_work/containers.conf"
  printf 'runtime = "runc"\n[engine.runtimes]\nrunc = ["%s"]\n' "$image_work/bin/runc" >>"$image_work/containers.conf"
}

podman_pod() { if [[ $1 == coordinator ]]; then say signet-coordinator; else say "$1"; fi; } # PLACE
main_container() { say "$(podman_pod "$1")-$(jq -r '.spec.containers[0].name' "$image_work/$1.json")"; } # PLACE
node_state() { say "$image_work/$1/var/lib/signet/state"; } # NODE

# Without a scheduler, the node of a DaemonSet's pod is only in its affinity.
pod_at() { # PLACE
  in_cluster kubectl get pods -o json | jq -e --arg place "$1" '.items[] |
    select(([.spec.affinity.nodeAffinity | .. | .matchFields? | arrays][0][0].values[0] // "coordinator") == $place)'
}
pod_ids() { in_cluster kubectl get pods -o json | jq -r '.items[].metadata.uid' | sort; }
pods_exist() { sleep 0.5 && (($(pod_ids | wc -l) == ${#pod_places[@]})); }

find_replaced_pod() {
  local id
  for replaced_pod in "${pod_places[@]}"; do
    id=$(pod_at "$replaced_pod" | jq -r .metadata.uid)
    if [[ -n $id && $id != "$(jq -r .metadata.uid "$image_work/$replaced_pod.json")" ]]; then return 0; fi
  done
  return 1
}

# Writes the files of a ConfigMap or Secret, with the owner and mode that the kubelet gives them.
fill_volume() { # PLACE VOLUME
  local kind name mode key content folder=$image_work/$1/$2
  read -r kind name mode < <(jq -r --arg name "$2" '.spec.volumes[] | select(.name == $name) |
    (.configMap // empty | "configmap \(.name) \(.defaultMode)"), (.secret // empty | "secret \(.secretName) \(.defaultMode)")' \
    "$image_work/$1.json") || return 0
  in_cluster kubectl get "$kind" "$name" --ignore-not-found -o json |
    jq -r '.kind as $kind | .data | to_entries[] | "\(.key) \(if $kind == "Secret" then .value else .value | @base64 end)"' |
    while read -r key content; do
      base64 -d <<<"$content" | install -m "$(printf %o "$mode")" /dev/stdin "$folder/.new"
      chgrp --reference "$folder" "$folder/.new"
      mv "$folder/.new" "$folder/$key"
    done
}

# All volumes become folders of the place. Only those of the node and of claims outlast a pod.
make_volumes() { # PLACE
  local name path claim group
  group=$(jq .spec.securityContext.fsGroup "$image_work/$1.json")
  while read -r name path claim; do
    if [[ $path != null ]]; then
      mkdir -p "$image_work/$1$path"
      continue
    fi
    [[ $claim != null ]] || rm -rf "${image_work:?}/$1/$name"
    install -d -g "$group" -m 2775 "$image_work/$1/$name"
    fill_volume "$1" "$name"
  done < <(jq -r '.spec.volumes[] | "\(.name) \(.hostPath.path) \(.persistentVolumeClaim.claimName)"' "$image_work/$1.json")
}

# Podman 4.3 lacks spec.nodeName, and runs probes only under systemd. The annotation keeps the init container and its log.
# Unlike the kubelet, Podman would restart that container endlessly under the policy Always.
pod_for_podman() { # PLACE
  jq --arg name "$(podman_pod "$1")" --arg place "$1" --arg folder "$image_work/$1" --arg ip $pod_network.200 '
    def container: del(.livenessProbe, .ports, .resources) |
      .env |= map(if .valueFrom.fieldRef.fieldPath == "spec.nodeName" then {name, value: $place} else . end);
    {apiVersion, kind, metadata: {$name, annotations: {"io.podman.annotations.init.container.type": "always"}},
    spec: (.spec | .restartPolicy = "Never" | .hostAliases = [{$ip, hostnames: ["signet-coordinator"]}] |
      .volumes |= map({name, hostPath: {path: ($folder + (.hostPath.path // "/" + .name))}}) |
      .containers |= map(container) | .initContainers |= (. // [] | map(container)))}' "$image_work/$1.json"
}

# Runs the command of a probe. A probe of a port is replaced by a connection from inside the pod.
probe() { # PLACE PROBE
  local words
  mapfile -t words < <(jq -r --arg probe "$2" '.spec.containers[0] | . as $container | .[$probe] | .exec.command[]?,
    (.tcpSocket.port // empty | . as $port | $container.ports[] | select(.name == $port) |
      "sh", "-c", "busybox nc 127.0.0.1 \(.containerPort) -e busybox true")' "$image_work/$1.json")
  ((${#words[@]} == 0)) || in_cluster podman exec "$(main_container "$1")" "${words[@]}"
}
is_ready() { sleep 0.5 && probe "$1" startupProbe && probe "$1" readinessProbe; } # PLACE
is_unready() { ! is_ready "$1"; }                                                 # PLACE

kill_pod() { in_cluster podman pod rm --ignore -f -t 0 "$(podman_pod "$1")" >/dev/null; } # PLACE
stop_pod() {                                                                              # PLACE
  in_cluster podman stop -t 60 "$(main_container "$1")" &&
    [[ $(in_cluster podman inspect -f '{{.State.ExitCode}}' "$(main_container "$1")") == 0 ]]
}

# Kills the place's pod, starts that of the API server, and waits until it is ready. Prints the log of a failed init container.
start_pod() { # PLACE
  local options=(--network pods --log-driver k8s-file)
  if [[ $1 == coordinator ]]; then options+=(--ip "$pod_network.200"); fi
  kill_pod "$1"
  pod_at "$1" >"$image_work/$1.json" || return
  make_volumes "$1"
  pod_for_podman "$1" >"$image_work/$1.yaml"
  if ! in_cluster timeout 300 podman kube play "${options[@]}" "$image_work/$1.yaml"; then
    in_cluster podman logs "$1-join"
    return 1
  fi
  eventually 90 is_ready "$1" || return
  in_cluster kubectl patch pod "$(jq -r .metadata.name "$image_work/$1.json")" --subresource status --type merge \
    -p '{"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}'
}

log_says() { sleep 0.5 && in_cluster podman logs "$1" 2>&1 | grep -E "$2" >/dev/null; } # CONTAINER PATTERN
# The agent is the first process of its container, which ignores a STOP that is sent from inside.
signal_agent() { kill "-$2" "$(in_cluster podman inspect -f '{{.State.Pid}}' "$1-agent")"; } # NODE SIGNAL

no_process_of_root() {
  local place
  for place in "${pod_places[@]}"; do
    [[ $(in_cluster podman top "$(main_container "$place")" huser | sed 1d | sort -u | xargs) == 10001 ]] || return 1
  done
}
