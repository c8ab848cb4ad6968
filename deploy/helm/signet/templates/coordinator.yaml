{{- $component := list . "coordinator" -}}
# A Secret, because the configuration may have the password of a broker.
apiVersion: v1
kind: Secret
metadata:
  {{- include "signet.metadata" $component | nindent 2 }}
data:
  coordinator.toml: {{ include "signet.coordinatorToml" . | b64enc | quote }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "signet.metadata" $component | nindent 2 }}
spec:
  type: {{ .Values.coordinator.service.type }}
  selector:
    {{- include "signet.selector" $component | nindent 4 }}
  ports:
    - {name: agents, port: {{ .Values.coordinator.service.port }}, targetPort: agents}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "signet.metadata" $component | nindent 2 }}
spec:
  replicas: 1
  serviceName: {{ .Release.Name }}-coordinator
  # OrderedReady would not replace a pod that a wrong setting keeps from starting.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "signet.selector" $component | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "signet.selector" $component | nindent 8 }}
      annotations:
        checksum/config: {{ include "signet.coordinatorToml" . | sha256sum | quote }}
    spec:
      {{- include "signet.pod" $component | nindent 6 }}
      containers:
        - name: coordinator
          {{- include "signet.container" $component | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              # Some storage drivers open all files to fsGroup, and the coordinator refuses such keys.
              busybox find . -maxdepth 1 -name 'signet.fleet*' -exec busybox chmod 600 {} +
              exec signet-coordinator serve --config /config/coordinator.toml --progress none
          env:
            # The kubelet delays restarts after failures, so the program need not.
            - {name: RUNTIME_DIRECTORY, value: ""}
          ports:
            - {name: agents, containerPort: 7300}
          # Half an hour to load test data and replay rounds.
          startupProbe:
            exec: {command: [signet, status]}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 360
          readinessProbe:
            tcpSocket: {port: agents}
            timeoutSeconds: 5
          livenessProbe:
            exec: {command: [signet, status, --timeout-s, "20"]}
            periodSeconds: 30
            timeoutSeconds: 30
          volumeMounts:
            - {name: state, mountPath: /var/lib/signet-coordinator}
            - {name: config, mountPath: /config, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          secret: {secretName: {{ .Release.Name }}-coordinator, defaultMode: 288}  # 0440
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.coordinator.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.coordinator.storage.size }}}
