{{- if .Values.podMonitor.enabled }}
{{- $secret := required "podMonitor.secret must name a Secret with the keys token and ca.crt" .Values.podMonitor.secret -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "longboat.fullname" . }}
  labels:
    {{- include "longboat.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "longboat.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: https
      scheme: https
      interval: {{ .Values.podMonitor.interval }}
      authorization:
        credentials: {name: {{ quote $secret }}, key: token}
      tlsConfig:
        serverName: {{ include "longboat.host" . }}
        ca:
          secret: {name: {{ quote $secret }}, key: ca.crt}
      # The alerts expect one job for each cluster, with "longboat" in its name.
      relabelings:
        - {action: replace, targetLabel: job, replacement: longboat/{{ .Release.Namespace }}/{{ .Release.Name }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
