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

{{/* The pods' service account; empty for the default one. Values reused from an older chart lack this section. */}}
{{- define "longboat.serviceAccount" -}}
{{- $account := .Values.serviceAccount | default dict -}}
{{- $account.name | default (empty $account.create | ternary "" (include "longboat.fullname" .)) -}}
{{- end -}}

{{/*
Kubernetes begins an update with the last pod, even if another one is down. So only the last may be unready, as it is
after a wrong setting. Forcing names one revision, so that --reuse-values does not force the next upgrade too.
*/}}
{{- define "longboat.requireReadyPods" -}}
{{- $name := include "longboat.fullname" . -}}
{{- $replicas := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "replicas" 0 -}}
{{- $unready := list -}}
{{- range sub $replicas 1 | max 0 | int | until -}}
{{- $podName := printf "%s-%d" $name . -}}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace $podName -}}
{{- $ready := false -}}
{{- range dig "status" "conditions" list $pod -}}
{{- $ready = or $ready (and (eq .type "Ready") (eq .status "True")) -}}
{{- end -}}
{{- if or (not $ready) (dig "metadata" "deletionTimestamp" "" $pod) -}}
{{- $unready = append $unready $podName -}}
{{- end -}}
{{- end -}}
{{- if and $unready (ne (int .Values.forceRevision) .Release.Revision) -}}
{{- fail (printf "not ready: %s. An upgrade restarts another pod, which can take the majority away. Repair that first, or add --set forceRevision=%d" (join ", " $unready) .Release.Revision) -}}
{{- end -}}
{{- end -}}
