apiVersion: v1
kind: Service
metadata:
  name: {{ include "longboat.fullname" . }}
  labels:
    {{- include "longboat.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "longboat.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 50051, targetPort: client}
    - {name: https, port: 8080, targetPort: https}
    {{- if .Values.etcd.enabled }}
    - {name: etcd, port: 2379, targetPort: etcd}
    {{- end }}
---
# Gives each pod its DNS name. Nodes need each other's names in order to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "longboat.fullname" . }}-peers
  labels:
    {{- include "longboat.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "longboat.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 50051, targetPort: client}
    - {name: peer, port: 7001, targetPort: peer}
