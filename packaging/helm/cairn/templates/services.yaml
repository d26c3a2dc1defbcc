# For clients: the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "cairn.name" . }}
  labels: {{- include "cairn.labels" (list . "client") | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- if .Values.service.publishNotReadyAddresses }}
  publishNotReadyAddresses: true
  {{- end }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # Keeps the clients' addresses, by which a node shares its resources.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {{- include "cairn.selector" (list . "node") | nindent 4 }}
  ports:
    - name: {{ include "cairn.scheme" . }}
      port: {{ .Values.service.port }}
      targetPort: http
      appProtocol: {{ include "cairn.scheme" . }}
---
# For peers and Prometheus: a name for every node. A node becomes ready only after it has reached the others.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "cairn.name" . }}-nodes
  labels:
    {{- include "cairn.labels" (list . "node") | nindent 4 }}
    # For the ServiceMonitor. Argo CD may replace a Service's `instance` label with the application's name.
    cairn-metrics: {{ include "cairn.name" . }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "cairn.selector" (list . "node") | nindent 4 }}
  ports:
    - { name: metrics, port: 7801, targetPort: http }
    - { name: peer, port: 7901, targetPort: peer }
