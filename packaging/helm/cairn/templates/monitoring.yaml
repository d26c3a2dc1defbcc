{{- if .Values.monitoring.enabled }}
{{- $name := include "cairn.name" . }}
{{- /* The alerts aggregate by job, so each cluster needs its own. */}}
{{- $job := printf "%s/%s" .Release.Namespace $name }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels:
    {{- include "cairn.labels" (list . "monitoring") | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: { cairn-metrics: {{ $name }} }
  endpoints:
    - port: metrics
      scheme: {{ include "cairn.scheme" . }}
      interval: {{ .Values.monitoring.interval }}
      {{- if .Values.tls.secretName }}
      tlsConfig:
        serverName: {{ include "cairn.host" . }}
        {{- with .Values.tls.caKey }}
        ca: { secret: { name: {{ $.Values.tls.secretName }}, key: {{ . }} } }
        {{- end }}
      {{- end }}
      relabelings:
        - { action: replace, targetLabel: job, replacement: {{ $job }} }
        - { action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels:
    {{- include "cairn.labels" (list . "monitoring") | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- /* Restrict every selector to this cluster, or each release would raise the alerts of all. */}}
  {{- $rules := .Files.Get "files/alerts.yaml" | fromYaml }}
  {{- range $rules.groups }}
  {{- range .rules }}
  {{- $expr := .expr | replace "up{job=\"cairn\"}" "up" }}
  {{- $expr = regexReplaceAll "\\b(up|cairn_\\w+)\\b" $expr (printf "${1}{job=%q}" $job) | replace "}{" "," }}
  {{- $_ := set . "expr" $expr }}
  {{- end }}
  {{- end }}
  {{- toYaml $rules | nindent 2 }}
{{- end }}
