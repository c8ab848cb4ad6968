{{/* The labels that select the pods of a component. Takes (list $ COMPONENT), like the next three. */}}
{{- define "signet.selector" -}}
app.kubernetes.io/name: signet
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "signet.metadata" -}}
name: {{ (first .).Release.Name }}-{{ last . }}
labels:
  {{- include "signet.selector" . | nindent 2 }}
{{- end }}

{{/* Settings of all pods. */}}
{{- define "signet.pod" -}}
{{- $values := (first .).Values -}}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: 60
securityContext:
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
imagePullSecrets: {{ toJson $values.image.pullSecrets }}
nodeSelector: {{ toJson (get $values (last .)).nodeSelector }}
tolerations: {{ toJson (get $values (last .)).tolerations }}
{{- with $values.image.architectures }}
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/arch, operator: In, values: {{ toJson . }}}
{{- end }}
{{- end }}

{{/* Settings of all containers. 10001 is the user of the images. */}}
{{- define "signet.container" -}}
{{- $values := (first .).Values -}}
{{- $tag := $values.image.tag | default ((first .).Chart.AppVersion | replace "+" "_") -}}
image: {{ printf "%s/signet-%s:%s" $values.image.repository (last .) $tag | quote }}
imagePullPolicy: {{ $values.image.pullPolicy }}
resources: {{ toJson (get $values (last .)).resources }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* A map as TOML with dotted keys. Takes (list PREFIX MAP). toToml would write 16 as 16.0. */}}
{{- define "signet.toml" -}}
{{- range $key, $value := last . }}
{{- $name := print (first $) (regexMatch "^[A-Za-z0-9_-]+$" $key | ternary $key (toJson $key)) }}
{{- if kindIs "map" $value }}
{{- include "signet.toml" (list (print $name ".") $value) }}
{{- else if not (kindIs "invalid" $value) }}
{{ $name }} = {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "signet.address" -}}
tcp://{{ .Release.Name }}-coordinator:{{ .Values.coordinator.service.port }}
{{- end }}

{{- define "signet.tokenSecret" -}}
{{ .Values.agent.tokenSecret | default (print .Release.Name "-token") }}
{{- end }}

{{- define "signet.coordinatorToml" -}}
{{- if hasKey .Values.coordinator.config "listen" }}
{{- fail "coordinator.config.listen cannot be set; use coordinator.service" }}
{{- end -}}
listen = "tcp://0.0.0.0:7300"
{{- include "signet.toml" (list "" .Values.coordinator.config) }}
{{- end }}

{{- define "signet.agentToml" -}}
{{- if hasKey .Values.agent.config "server_key" }}
{{- fail "agent.config.server_key cannot be set; each agent takes it from its token" }}
{{- end }}
{{- $defaults := dict "coordinator" (include "signet.address" .) "key_file" "agent.key" "data" (dict "path" "/data") }}
{{- include "signet.toml" (list "" (mergeOverwrite $defaults .Values.agent.config)) | trim }}
{{- end }}
