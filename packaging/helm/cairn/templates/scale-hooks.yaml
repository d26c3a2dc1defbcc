{{- /* Surplus nodes are drained before the StatefulSet shrinks. Only a stopped node can be removed, so that follows
       afterwards. Both Jobs do nothing if the members already match `replicas`.

       The first Job waits for the cluster only if the count falls, since an installation has none yet and an upgrade
       may be repairing it. The Job finds that out for itself: a renderer such as Argo CD runs it before every sync, and
       a rollback runs that of an earlier revision. `lookup` merely saves starting it. */}}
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
    # By its manual, Argo CD ignores Helm's hooks in a chart that has one of its own, as the repair Job is.
    argocd.argoproj.io/hook: {{ eq $step "prepare" | ternary "PreSync" "PostSync" }}
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation,HookSucceeded
spec:
  activeDeadlineSeconds: {{ $.Values.scaleTimeoutSeconds | int }}
  # cairnctl retries what may pass, so its failure is final. Only an evicted pod is replaced.
  podFailurePolicy:
    rules:
      - { action: FailJob, onExitCodes: { operator: In, values: [1, 2] } }
  template:
    metadata: {{- include "cairn.jobPodMetadata" (list $ "scale") | nindent 6 }}
    spec:
      {{- include "cairn.pod" $ | nindent 6 }}
      restartPolicy: Never
      # As process 1, cairnctl ignores SIGTERM. It may be killed at any point.
      terminationGracePeriodSeconds: 1
      containers:
        - name: cairnctl
          {{- include "cairn.container" $ | nindent 10 }}
          {{- if eq $step "prepare" }}
          # The name of the first surplus pod also reveals a count that `kubectl scale` has raised.
          command:
            - /bin/sh
            - -c
            - |
              count={{ $.Values.replicas }}
              if [ "${APPLIED_REPLICAS:-0}" -le $count ] &&
                ! getent hosts {{ $name }}-$count.{{ include "cairn.domain" $ }} >/dev/null; then
                echo "the count does not fall"
              elif [ "${APPLIED_ADDRESS:-$CAIRN_NODE}" != "$CAIRN_NODE" ]; then
                echo "cannot drain through $CAIRN_NODE, since the nodes still serve at $APPLIED_ADDRESS:" \
                  "lower replicas in one upgrade, and change tls or service.port in another" >&2
                exit 1
              else
                exec cairnctl scale prepare --wait {{ $name }} $count
              fi
          {{- else }}
          command: [cairnctl, scale, finish, --wait, {{ $name }}, "{{ $.Values.replicas }}"]
          {{- end }}
          resources: {{- toYaml $.Values.toolResources | nindent 12 }}
          env:
            {{- include "cairn.clientEnv" $ | nindent 12 }}
            {{- include "cairn.appliedEnv" $ | nindent 12 }}
          volumeMounts:
            - { name: client, mountPath: /etc/cairn/client, readOnly: true }
      volumes: {{- include "cairn.clientVolume" (list $ "optional" "admin.token") | nindent 8 }}
{{- end }}
