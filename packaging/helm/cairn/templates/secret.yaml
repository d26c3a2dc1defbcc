{{- /* A hook is not part of the release, so no upgrade, rollback or uninstall touches the Secret. A new installation
       finds it again, as it does the volumes. */}}
{{- if not (or .Values.secrets.existingSecret (lookup "v1" "Secret" .Release.Namespace (include "cairn.name" .))) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "cairn.name" . }}
  labels: {{- include "cairn.labels" (list . "node") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install
    # The default policy deletes an existing Secret, which a renderer without `lookup` cannot see.
    helm.sh/hook-delete-policy: hook-failed
data:
  admin.token: {{ randAlphaNum 43 | b64enc }}
  backend.token: {{ randAlphaNum 43 | b64enc }}
  {{- range .Values.secrets.clusterKeys }}
  {{ . }}: {{ randBytes 32 | b64enc }}
  {{- end }}
{{- end }}
