# docs/fleets.md describes this chart.

# The images of `./dev image`: REPOSITORY/signet-coordinator:TAG and REPOSITORY/signet-agent:TAG.
image:
  repository: localhost
  tag: ""  # "" is the chart's appVersion
  architectures: [amd64, arm64]  # pods run only on such nodes; [] allows all
  pullPolicy: IfNotPresent
  pullSecrets: []  # such as [{name: registry}]

coordinator:
  # Any keys of coordinator.toml but `listen`. They are stored in a Secret.
  config: {}
  # The volume with the fleet, its key, the runs and the models. It outlasts `helm uninstall`.
  storage:
    size: 5Gi
    className: ""  # "" is the cluster's default
  service:
    type: ClusterIP  # NodePort or LoadBalancer also admit boards outside the cluster
    port: 7300
  resources:
    requests: {cpu: 100m, memory: 64Mi}
  nodeSelector: {}
  tolerations: []

agent:
  # Any keys of agent.toml but `server_key`, such as {data: {keep: 90 days}}.
  config: {}
  # The Secret with the join token under the key `token`; "" is RELEASE-token. Only nodes that have not joined need it.
  tokenSecret: ""
  # The folder on each node for the agent's key, models and privacy ledger. It must belong to the user 10001.
  # Two releases on one node need different folders.
  statePath: /var/lib/signet/state
  # The folder on each node with its training data. Pods see it as /data, and do not start if it is missing.
  # Leave out nodes without data with nodeSelector.
  dataPath: /var/lib/signet/data
  dataReadOnly: true  # false for data.delete_old
  # Ready agents that an upgrade replaces at a time. The others go on training. Unready agents are all replaced at once.
  maxUnavailable: 10%
  resources:
    requests: {cpu: 100m, memory: 64Mi}
  nodeSelector: {}
  tolerations: []
