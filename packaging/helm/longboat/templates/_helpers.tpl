{{/* Kubernetes adds 11 characters to the name of a StatefulSet in a label, which has 63 at most. */}}
{{- define "longboat.fullname" -}}
{{- $name := contains "longboat" .Release.Name | ternary .Release.Name (printf "%s-longboat" .Release.Name) -}}
{{- .Values.fullnameOverride | default $name | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "longboat.selector" -}}
app.kubernetes.io/name: longboat
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "longboat.labels" -}}
{{ include "longboat.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end -}}

{{- define "longboat.secret" -}}
{{- .Values.existingSecret | default (include "longboat.fullname" .) -}}
{{- end -}}

{{/* The name of the client service that holds in every namespace. */}}
{{- define "longboat.host" -}}
{{- include "longboat.fullname" . }}.{{ .Release.Namespace }}.svc
{{- end -}}

{{/* What follows the name of a pod in its DNS name. */}}
{{- define "longboat.podDomain" -}}
{{- include "longboat.fullname" . }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* Where a pod has the certificate that clients must trust. */}}
{{- define "longboat.caFile" -}}
{{- .Values.tls.existingSecret | empty | ternary "/data/store/tls/authority.crt" "/tls/ca.crt" -}}
{{- end -}}

{{/* The variables for .Values.settings. Helm reads every number as a float, and would print 1e+06. */}}
{{- define "longboat.settings" -}}
{{- $reserved := list "config" "data" "listen" "port" "http-port" "etcd-port" "public-name" "node" "cluster" "join" "ticket" "front"
  "peer-address" "peer-listen" "secure" "insecure" "tls-cert" "tls-key" "cluster-secret-file" "root-password-file" -}}
{{- range $name, $value := .Values.settings }}
{{- if has $name $reserved }}
{{- fail (printf "settings.%s is not allowed, because the chart decides it; values.yaml lists what you can choose" $name) }}
{{- end }}
- name: LB_{{ $name | upper | replace "-" "_" }}
  value: {{ kindIs "float64" $value | ternary (int64 $value) $value | quote }}
{{- end }}
{{- end -}}
