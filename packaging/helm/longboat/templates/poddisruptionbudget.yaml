{{- if gt (int .Values.replicas) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "longboat.fullname" . }}
  labels:
    {{- include "longboat.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "longboat.selector" . | nindent 6 }}
{{- end }}
