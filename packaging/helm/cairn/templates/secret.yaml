{{- /* The Secret is not part of the release, so no upgrade, rollback or uninstall touches it. A new installation finds it
       again, as it does the volumes. */}}
{{- $name := include "cairn.name" . }}
{{- if or .Values.secrets.existingSecret (lookup "v1" "Secret" .Release.Namespace $name) }}

{{- /* With access to the cluster, even an empty list is an object. */}}
{{- else if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "cairn.labels" (list . "node") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install
    # The default policy would delete a Secret that has been created since the lookup.
    helm.sh/hook-delete-policy: hook-failed
data:
  admin.token: {{ randAlphaNum 43 | b64enc }}
  backend.token: {{ randAlphaNum 43 | b64enc }}
  {{- range .Values.secrets.clusterKeys }}
  {{ . }}: {{ randBytes 32 | b64enc }}
  {{- end }}

{{- /* A renderer would apply new random values at every sync, so a Job generates them inside the cluster. Its account
       exists only during the sync, and can neither read nor change a Secret. */}}
{{- else }}
{{- $hook := dict "helm.sh/hook" "pre-install" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
                  "argocd.argoproj.io/hook" "PreSync"
                  "argocd.argoproj.io/hook-delete-policy" "BeforeHookCreation,HookSucceeded" }}
{{- $earlier := dict "helm.sh/hook-weight" "-1" "argocd.argoproj.io/sync-wave" "-1" }}
{{- $rules := list (dict "apiGroups" (list "") "resources" (list "secrets") "verbs" (list "create")) }}
{{- $env := dict "SECRET" $name "CLUSTER_KEYS" (join " " .Values.secrets.clusterKeys) }}
{{ include "cairn.apiJob" (dict "root" . "name" "create-secret" "rules" $rules "env" $env "jobAnnotations" $hook
                                "accountAnnotations" (merge $earlier $hook)) }}
{{- end }}
