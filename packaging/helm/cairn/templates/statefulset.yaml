{{- if or (lt (int .Values.replicas) 3) (gt (int .Values.replicas) 64) }}
{{- fail "replicas must be from 3 to 64: fewer than three nodes do not survive a failure" }}
{{- end }}
{{- if lt (int .Values.replicas) (dig "cluster" "replicas" 3 .Values.config | int) }}
{{- fail "replicas must be at least config.cluster.replicas" }}
{{- end }}
{{- range $key := list "found" "expect" }}
{{- if dig "cluster" $key "" $.Values.config }}
{{- fail (printf "remove config.cluster.%s: the chart decides which pods found the cluster" $key) }}
{{- end }}
{{- end }}
{{- /* `helm upgrade --reuse-values` from an earlier chart has no `photos`. */}}
{{- $photos := .Values.photos | default dict }}
{{- if and $photos.url $photos.existingClaim }}
{{- fail "set either photos.url or photos.existingClaim: a cluster has one photo store" }}
{{- end }}
{{- if and $photos.url (not $photos.secretName) }}
{{- fail "photos.url needs photos.secretName, a Secret whose key photos.key holds ID:SECRET" }}
{{- end }}
{{- if and (or $photos.secretName $photos.region) (not $photos.url) }}
{{- fail "photos.secretName and photos.region need photos.url" }}
{{- end }}
{{- if and (or $photos.url $photos.existingClaim) (dig "photos" "store" "" .Values.config) }}
{{- fail "remove config.photos.store: photos.url or photos.existingClaim sets it" }}
{{- end }}

{{- /* The environment and mounts of a node, which the maintenance container needs too. */}}
{{- define "cairn.node" }}
{{- $name := include "cairn.name" . }}
{{- $domain := include "cairn.domain" . }}
{{- $photos := .Values.photos | default dict }}
{{- include "cairn.container" . }}
resources: {{- toYaml .Values.resources | nindent 2 }}
env:
  - name: CAIRN_NODE_NAME
    valueFrom: { fieldRef: { fieldPath: metadata.name } }
  - name: CAIRN_NODE_ZONE
    valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
  - name: POD_IP
    valueFrom: { fieldRef: { fieldPath: status.podIP } }
  # Below the mount point, which the node does not own and which may have a lost+found.
  - { name: CAIRN_NODE_DATA, value: /var/lib/cairn/node }
  - { name: CAIRN_HTTP_LISTEN, value: "0.0.0.0:7801" }
  - { name: CAIRN_HTTP_ADMIN_TOKEN_FILE, value: /etc/cairn/secrets/admin.token }
  - { name: CAIRN_HTTP_BACKEND_TOKEN_FILE, value: /etc/cairn/secrets/backend.token }
  - { name: CAIRN_HTTP_SHUTDOWN_DELAY_MS, value: "{{ mul .Values.shutdownDelaySeconds 1000 }}" }
  {{- if and .Values.ingress.enabled (ne .Values.ingress.path "/") }}
  - { name: CAIRN_HTTP_PATH_PREFIX, value: {{ quote .Values.ingress.path }} }
  {{- end }}
  {{- if .Values.tls.secretName }}
  - { name: CAIRN_HTTP_TLS_CERT, value: /etc/cairn/tls/tls.crt }
  - { name: CAIRN_HTTP_TLS_KEY, value: /etc/cairn/tls/tls.key }
  {{- end }}
  - { name: CAIRN_PEER_ADVERTISE, value: "tcp://$(CAIRN_NODE_NAME).{{ $domain }}:7901" }
  - { name: CAIRN_PEER_LISTEN, value: "tcp://0.0.0.0:7901" }
  - name: CAIRN_PEER_KEYS
    value: /etc/cairn/secrets/{{ join ",/etc/cairn/secrets/" .Values.secrets.clusterKeys }}
  # The first three pods always exist, so scaling changes no pod's spec and restarts none.
  - name: CAIRN_CLUSTER_JOIN
    value: {{ range $i := until 3 }}{{ if $i }},{{ end }}tcp://{{ $name }}-{{ $i }}.{{ $domain }}:7901{{ end }}
  - { name: CAIRN_CLUSTER_REJOIN, value: "true" }
  {{- if $photos.url }}
  - { name: CAIRN_PHOTOS_STORE, value: {{ quote $photos.url }} }
  - { name: CAIRN_PHOTOS_KEY_FILE, value: /etc/cairn/photos/photos.key }
  {{- else if $photos.existingClaim }}
  - { name: CAIRN_PHOTOS_STORE, value: /var/lib/cairn-photos }
  {{- end }}
  {{- with $photos.region }}
  - { name: CAIRN_PHOTOS_REGION, value: {{ quote . }} }
  {{- end }}
  # For cairnctl in `kubectl exec`.
  - name: CAIRN_NODE
    value: {{ empty .Values.tls.secretName | ternary "http://localhost:7801" (printf "https://$(CAIRN_NODE_NAME).%s:7801" $domain) }}
  - { name: CAIRN_TOKEN_FILE, value: /etc/cairn/secrets/admin.token }
  {{- if and .Values.tls.secretName .Values.tls.caKey }}
  - { name: CAIRN_CA, value: /etc/cairn/tls/{{ .Values.tls.caKey }} }
  {{- end }}
  {{- with .Values.extraEnv }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
volumeMounts:
  - { name: data, mountPath: /var/lib/cairn }
  - { name: config, mountPath: /etc/cairn/config, readOnly: true }
  - { name: secrets, mountPath: /etc/cairn/secrets, readOnly: true }
  {{- if .Values.tls.secretName }}
  - { name: tls, mountPath: /etc/cairn/tls, readOnly: true }
  {{- end }}
  {{- if $photos.url }}
  - { name: photo-key, mountPath: /etc/cairn/photos, readOnly: true }
  {{- else if $photos.existingClaim }}
  - { name: photos, mountPath: /var/lib/cairn-photos }
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "cairn.name" . }}
  labels: {{- include "cairn.labels" (list . "node") | nindent 4 }}
spec:
  serviceName: {{ include "cairn.name" . }}-nodes
  replicas: {{ .Values.replicas }}
  # A node is not ready without a quorum, so the pods must start together. Updates still take one at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "cairn.selector" (list . "node") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "cairn.selector" (list . "node") | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: cairnd
        checksum/config: {{ toYaml .Values.config | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "cairn.pod" . | nindent 6 }}
      # After the delay, a node takes up to ten seconds to stop.
      terminationGracePeriodSeconds: {{ add .Values.shutdownDelaySeconds 20 }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key, $rule := dict "topology.kubernetes.io/zone" .Values.spread.zones "kubernetes.io/hostname" .Values.spread.machines }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ $rule }}
          labelSelector:
            matchLabels: {{- include "cairn.selector" (list $ "node") | nindent 14 }}
        {{- end }}
      initContainers:
        - name: maintenance
          command:
            - /bin/sh
            - -c
            - |
              trap 'exit 1' TERM
              while [ -e /etc/cairn/config/maintenance ]; do sleep 1; done
          {{- include "cairn.node" . | nindent 10 }}
      containers:
        - name: cairnd
          # Only the first three pods may found a cluster, and only when all three have empty volumes.
          command:
            - /bin/sh
            - -c
            - |
              case $CAIRN_NODE_NAME in *-[012]) export CAIRN_CLUSTER_EXPECT=3 ;; esac
              case $POD_IP in *:*) export CAIRN_HTTP_LISTEN='[::]:7801' CAIRN_PEER_LISTEN='tcp://[::]:7901' ;; esac
              exec cairnd --config /etc/cairn/config/cairnd.yaml "$@"
            - cairnd
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          {{- include "cairn.node" . | nindent 10 }}
          ports:
            - { name: http, containerPort: 7801 }
            - { name: peer, containerPort: 7901 }
          {{- $scheme := include "cairn.scheme" . | upper }}
          # A node does not respond while it loads its snapshots.
          startupProbe:
            httpGet: { path: /healthz, port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet: { path: /healthz, port: http, scheme: {{ $scheme }} }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A group without a quorum does not keep the surviving pods out of the Service, even if they restart.
          readinessProbe:
            httpGet: { path: "/readyz?scope=traffic", port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
      volumes:
        - name: config
          configMap: { name: {{ include "cairn.name" . }} }
        - name: secrets
          secret: { secretName: {{ include "cairn.secretName" . }}, defaultMode: 288 } # 0440
        {{- with .Values.tls.secretName }}
        - name: tls
          secret: { secretName: {{ . }}, defaultMode: 288 } # 0440
        {{- end }}
        {{- with $photos.secretName }}
        - name: photo-key
          secret: { secretName: {{ quote . }}, defaultMode: 288 } # 0440
        {{- end }}
        {{- with $photos.existingClaim }}
        - name: photos
          persistentVolumeClaim: { claimName: {{ quote . }} }
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec: {{- include "cairn.claim" .Values.storage | nindent 8 }}
