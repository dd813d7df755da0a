{{- $name := include "longboat.fullname" . }}
{{- $host := include "longboat.host" . }}
{{- $domain := include "longboat.podDomain" . }}
{{- /* An upgrade with --reuse-values may lack these. */}}
{{- $follow := .Values.follow | default dict }}
{{- if and (or $follow.existingSecret $follow.write) (not $follow.url) }}
{{- fail "follow.existingSecret and follow.write need follow.url" }}
{{- end }}

{{- /* The first three pods found the cluster, and later ones join it. So a change of replicas restarts no pod. */}}
{{- $founders := min 3 .Values.replicas | int }}
{{- $members := list }}
{{- $addresses := list }}
{{- range until $founders }}
{{- $address := printf "%s-%d.%s:7001" $name . $domain }}
{{- $addresses = append $addresses $address }}
{{- $members = append $members (printf "%s-%d=%s" $name . $address) }}
{{- end }}
{{- include "longboat.requireReadyPods" . }}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "metadata" "annotations" "longboat/founders" "" }}
{{- if and $installed (ne $installed (toString $founders)) }}
{{- fail "replicas cannot change between 1 and more. Install another release, and bring the data over as docs/containers.md says" }}
{{- end -}}

apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "longboat.labels" . | nindent 4 }}
  annotations:
    longboat/founders: {{ $founders | quote }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-peers
  # No node is ready before it has found the others.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "longboat.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "longboat.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- with include "longboat.serviceAccount" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      # A service named lb or lb-http would add variables that look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range list "imagePullSecrets" "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
      {{- if get $.Values . }}
      {{- pick $.Values . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else if eq .Values.antiAffinity "required" }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "longboat.selector" . | nindent 18 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "longboat.selector" . | nindent 20 }}
        {{- end }}
      containers:
        - name: longboat
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - sh
            - -c
            - |
              if [ "${LB_NODE##*-}" -lt {{ $founders }} ]; then
                exec lbserver --cluster {{ join "," $members }}
              else
                exec lbserver --join {{ join "," $addresses }} --peer-address "$LB_NODE.{{ $domain }}:7001"
              fi
          env:
            - name: LB_NODE
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: LB_PORT, value: "50051"}
            - {name: LB_PEER_LISTEN, value: "0.0.0.0:7001"}
            - {name: LB_CLUSTER_SECRET_FILE, value: /secrets/cluster-secret}
            - {name: LB_ROOT_PASSWORD_FILE, value: /secrets/root-password}
            - name: LB_PUBLIC_NAME
              {{- $names := list $name (printf "%s.%s" $name .Release.Namespace) $host (printf "%s.%s" $host .Values.clusterDomain) }}
              value: {{ concat $names .Values.publicNames | join "," | quote }}
            {{- if .Values.tls.existingSecret }}
            - {name: LB_SECURE, value: "false"}
            - {name: LB_TLS_CERT, value: /tls/tls.crt}
            - {name: LB_TLS_KEY, value: /tls/tls.key}
            - {name: LONGBOAT_CA, value: {{ include "longboat.caFile" . }}}
            - {name: LONGBOAT_URL, value: "longboat://root@$(LB_NODE).{{ $domain }}:50051"}
            {{- end }}
            {{- if .Values.etcd.enabled }}
            - {name: LB_ETCD_PORT, value: "2379"}
            {{- end }}
            {{- with $follow.url }}
            - {name: LB_FOLLOW, value: {{ quote . }}}
            {{- end }}
            {{- if $follow.existingSecret }}
            - {name: LB_FOLLOW_CERTS, value: /follow}
            {{- end }}
            {{- if $follow.write }}
            - {name: LB_FOLLOW_WRITE, value: "true"}
            {{- end }}
            {{- with include "longboat.settings" . | trim }}
            {{- . | nindent 12 }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: client, containerPort: 50051}
            - {name: https, containerPort: 8080}
            - {name: peer, containerPort: 7001}
            {{- if .Values.etcd.enabled }}
            - {name: etcd, containerPort: 2379}
            {{- end }}
          # A node is live while it opens its store or waits for the others, so neither gets it restarted.
          startupProbe:
            httpGet: {scheme: HTTPS, port: https, path: /health/live}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /health/live}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /health/ready}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            # The service stops sending new connections a moment after the pod is told to end.
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            {{- if .Values.tls.existingSecret }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if $follow.existingSecret }}
            - {name: follow, mountPath: /follow, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      # The files of a Secret belong to root and to the group fsGroup; 288 is the mode 0440.
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: secrets
          secret:
            secretName: {{ include "longboat.secret" . | quote }}
            defaultMode: 288
            items:
              - {key: cluster-secret, path: cluster-secret}
              - {key: root-password, path: root-password}
        {{- with .Values.tls.existingSecret }}
        - name: tls
          secret: {secretName: {{ quote . }}, defaultMode: 288}
        {{- end }}
        {{- with $follow.existingSecret }}
        - name: follow
          secret: {secretName: {{ quote . }}, defaultMode: 288}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  # This part cannot change in an upgrade, so it has no label with a version.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
