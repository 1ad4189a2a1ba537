{{- /* The console's port also has metrics and pages for operators, which its Ingress leaves out. */}}
{{- $s3 := dict "port" 9878 "path" "/" "service" .Values.service "ingress" .Values.ingress }}
{{- $console := dict "port" 19878 "path" "/console" "service" (dict "type" "ClusterIP") "ingress" .Values.consoleIngress }}
{{- range $kind, $endpoint := dict "s3" $s3 "console" $console }}
{{- $name := printf "%s-%s" (include "ozone.name" $) $kind }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "ozone.labels" $ | nindent 4 }}
  {{- with $endpoint.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $endpoint.service.type }}
  selector: {{- include "ozone.labels" $ | nindent 4 }}
    app.kubernetes.io/component: {{ include "ozone.s3Role" $ }}
  ports:
    {{- if not ($.Values.tls).only }}
    - {name: http, port: {{ $endpoint.port }}}
    {{- end }}
    - {name: https, port: {{ add1 $endpoint.port }}}
{{- $ingress := $endpoint.ingress | default dict }}
{{- if $ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "ozone.labels" $ | nindent 4 }}
  {{- with $ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - {secretName: {{ quote . }}, hosts: [{{ quote $ingress.host }}]}
  {{- end }}
  rules:
    - host: {{ quote $ingress.host }}
      http:
        paths:
          - path: {{ $endpoint.path }}
            pathType: Prefix
            backend: {service: {name: {{ $name }}, port: {name: {{ include "ozone.scheme" $ }}}}}
{{- end }}
{{- end }}
