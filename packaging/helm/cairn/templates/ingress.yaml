{{- with .Values.ingress }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "cairn.name" $ }}
  labels: {{- include "cairn.labels" (list $ "client") | nindent 4 }}
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if .tlsSecretName }}
  tls:
    - { hosts: [{{ quote .host }}], secretName: {{ .tlsSecretName }} }
  {{- end }}
  rules:
    - host: {{ required "ingress.host is required" .host | quote }}
      http:
        paths:
          - path: {{ quote .path }}
            pathType: Prefix
            backend:
              service: { name: {{ include "cairn.name" $ }}, port: { number: {{ $.Values.service.port }} } }
{{- end }}
{{- end }}
