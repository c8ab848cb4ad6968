{{- $component := list . "agent" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "signet.metadata" $component | nindent 2 }}
data:
  agent.toml: |
    {{- include "signet.agentToml" . | nindent 4 }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  {{- include "signet.metadata" $component | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "signet.selector" $component | nindent 6 }}
  updateStrategy:
    # No surge: two pods on one node would have one key.
    rollingUpdate: {maxUnavailable: {{ toJson .Values.agent.maxUnavailable }}, maxSurge: 0}
  template:
    metadata:
      labels:
        {{- include "signet.selector" $component | nindent 8 }}
      annotations:
        checksum/config: {{ include "signet.agentToml" . | sha256sum | quote }}
    spec:
      {{- include "signet.pod" $component | nindent 6 }}
      initContainers:
        - name: join
          {{- include "signet.container" $component | nindent 10 }}
          command: [sh, -c, {{ .Files.Get "files/join.sh" | toJson }}]
          env:
            - name: NODE_NAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - {name: STATE_PATH, value: {{ quote .Values.agent.statePath }}}
            - {name: TOKEN_SECRET, value: {{ include "signet.tokenSecret" . | quote }}}
          volumeMounts:
            - {name: state, mountPath: /var/lib/signet-agent}
            - {name: data, mountPath: /data, readOnly: true}
            - {name: config, mountPath: /config, readOnly: true}
            - {name: token, mountPath: /token, readOnly: true}
      containers:
        - name: agent
          {{- include "signet.container" $component | nindent 10 }}
          command: [signet-agent, serve, --config, agent.toml]
          env:
            # The kubelet delays restarts after failures, so the program need not.
            - {name: RUNTIME_DIRECTORY, value: ""}
            - {name: SIGNET_STATUS_FILE, value: /tmp/status}
          # The agent is connected to its coordinator.
          readinessProbe:
            exec: {command: [busybox, grep, -qvE, "^(starting|looking for the coordinator)", /tmp/status]}
            timeoutSeconds: 5
          # Its event loop has run in the last minute. A missing coordinator is no reason for a restart.
          livenessProbe:
            exec: {command: [sh, -c, "busybox find /tmp/status -mmin -1 | busybox grep -q ."]}
            periodSeconds: 30
            timeoutSeconds: 10
          volumeMounts:
            - {name: state, mountPath: /var/lib/signet-agent}
            - {name: data, mountPath: /data, readOnly: {{ .Values.agent.dataReadOnly }}}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: state
          hostPath: {path: {{ quote .Values.agent.statePath }}, type: DirectoryOrCreate}
        - name: data
          hostPath: {path: {{ quote .Values.agent.dataPath }}, type: Directory}
        - name: config
          configMap: {name: {{ .Release.Name }}-agent}
        - name: token
          secret: {secretName: {{ include "signet.tokenSecret" . | quote }}, optional: true, defaultMode: 288}  # 0440
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
