apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "cairn.name" . }}
  labels: {{- include "cairn.labels" (list . "node") | nindent 4 }}
data:
  cairnd.yaml: | {{- toYaml .Values.config | nindent 4 }}
  {{- if .Values.maintenance }}
  maintenance: ""
  {{- end }}
