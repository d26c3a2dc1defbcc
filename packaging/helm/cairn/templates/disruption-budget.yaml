# However many nodes there are, any two of them may be the quorum of a range.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "cairn.name" . }}
  labels: {{- include "cairn.labels" (list . "node") | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "cairn.selector" (list . "node") | nindent 6 }}
