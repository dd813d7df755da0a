{{- if not .Values.existingSecret }}
{{- $installed := lookup "v1" "Secret" .Release.Namespace (include "longboat.secret" .) -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "longboat.secret" . }}
  labels:
    {{- include "longboat.labels" . | nindent 4 }}
  annotations:
    # The volumes outlast the release, and the store in them has this password.
    helm.sh/resource-policy: keep
data:
  cluster-secret: {{ dig "data" "cluster-secret" (randAlphaNum 48 | b64enc) $installed | quote }}
  root-password: {{ dig "data" "root-password" (randAlphaNum 24 | b64enc) $installed | quote }}
{{- end }}
