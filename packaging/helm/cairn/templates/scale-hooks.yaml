{{- /* Surplus nodes are drained before the StatefulSet shrinks. Only a stopped node can be removed, so that follows
       afterwards. Both Jobs do nothing if the members already match `replicas`.

       An upgrade that repairs a broken cluster must not wait for that cluster, so it skips the first Job if the count
       is known not to fall. A rollback runs the hooks of an earlier revision, which could not know. */}}
{{- $name := include "cairn.name" . }}
{{- $current := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $mayFall := or (not $current) (gt (dig "spec" "replicas" 0 $current | int) (int .Values.replicas)) }}
{{- $hooks := dict "prepare" (ternary "pre-upgrade,pre-rollback" "pre-rollback" $mayFall) }}
{{- if not .Values.maintenance }}
{{- $_ := set $hooks "finish" "post-upgrade,post-rollback" }}
{{- end }}
{{- range $step, $events := $hooks }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-scale-{{ $step }}
  labels: {{- include "cairn.labels" (list $ "scale") | nindent 4 }}
  annotations:
    helm.sh/hook: {{ $events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  activeDeadlineSeconds: {{ $.Values.scaleTimeoutSeconds | int }}
  # cairnctl retries what may pass, so its failure is final. Only an evicted pod is replaced.
  podFailurePolicy:
    rules:
      - { action: FailJob, onExitCodes: { operator: In, values: [1, 2] } }
  template:
    metadata:
      labels: {{- include "cairn.selector" (list $ "scale") | nindent 8 }}
    spec:
      {{- include "cairn.pod" $ | nindent 6 }}
      restartPolicy: Never
      # As process 1, cairnctl ignores SIGTERM. It may be killed at any point.
      terminationGracePeriodSeconds: 1
      containers:
        - name: cairnctl
          {{- include "cairn.container" $ | nindent 10 }}
          command: [cairnctl, scale, {{ $step }}, --wait, {{ $name }}, "{{ $.Values.replicas }}"]
          resources: {{- toYaml $.Values.toolResources | nindent 12 }}
          env: {{- include "cairn.clientEnv" $ | nindent 12 }}
          volumeMounts:
            - { name: client, mountPath: /etc/cairn/client, readOnly: true }
      volumes: {{- include "cairn.clientVolume" (list $ "admin.token") | nindent 8 }}
{{- end }}
