{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "ozone.name" . }}
  labels: {{- merge (include "ozone.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "ozone.labels" . | nindent 6 }}
  endpoints:
    {{- range $daemon := list "scm" "om" "datanode" "s3g" }}
    - port: {{ $daemon }}
      path: /prom
      {{- if ($.Values.tls).only }}
      scheme: https
      tlsConfig: {{- toYaml $.Values.serviceMonitor.tlsConfig | nindent 8 }}
      {{- end }}
      {{- if and (eq $.Values.mode "nodes") (has $daemon (list "scm" "om")) }}
      # Only the peers run this daemon.
      relabelings:
        - {action: keep, sourceLabels: [__meta_kubernetes_pod_name], regex: ".*-[0-{{ sub $.Values.peers 1 }}]"}
      {{- end }}
    {{- end }}
{{- end }}
