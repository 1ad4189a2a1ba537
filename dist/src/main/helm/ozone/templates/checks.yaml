{{- /* Refuses values that contradict each other, and creates nothing. */}}
{{- $tls := .Values.tls | default dict }}
{{- $backup := .Values.backup | default dict }}
{{- $console := .Values.consoleIngress | default dict }}
{{- $nodes := eq .Values.mode "nodes" }}

{{- $policy := upper (get .Values.settings "ozone.http.policy") }}
{{- if or (eq $policy "HTTPS_ONLY") (and $policy $tls.only) }}
{{- fail "Leave ozone.http.policy out of the settings. tls.only=true closes the plain ports, and adapts the probes" }}
{{- end }}
{{- if and $tls.names $tls.secret }}
{{- fail "tls.names has no effect beside tls.secret. Put the names into that Secret's certificate instead" }}
{{- end }}
{{- if and $tls.only .Values.serviceMonitor.enabled (not .Values.serviceMonitor.tlsConfig) }}
{{- fail "With tls.only, Prometheus must verify the pods. Give ca and serverName in serviceMonitor.tlsConfig" }}
{{- end }}

{{- if or $backup.url $backup.claim $backup.secret }}
{{- if not $nodes }}
{{- fail "The chart runs backups only in the mode 'nodes'. Run 'ozone backup' as docs/operating/backups.md describes" }}
{{- else if eq (empty $backup.url) (empty $backup.claim) }}
{{- fail "Give either backup.url or backup.claim" }}
{{- else if not $backup.secret }}
{{- fail "backup.secret must name a Secret with the key OZONE_BACKUP_KEY; see docs/operating/kubernetes.md#backups" }}
{{- end }}
{{- end }}

{{- if and .Values.zones (not $nodes) }}
{{- fail "The chart takes 'zones' only in the mode 'nodes'. Leave it out, or install with mode=nodes" }}
{{- end }}
{{- if and .Values.zones (lt (int .Values.peers) 3) }}
{{- fail "With 'zones', each of three zones needs a peer. Set peers to 3 or 5" }}
{{- end }}

{{- if and .Values.apply (not $nodes) }}
{{- fail "The chart takes 'apply' only in the mode 'nodes'. Run 'ozone apply' in a pod of OM" }}
{{- end }}

{{- if and .Values.ingress.enabled (not .Values.ingress.host) }}
{{- fail "ingress.host must name the host of S3" }}
{{- end }}
{{- if and $console.enabled (not $console.host) }}
{{- fail "consoleIngress.host must name the host of the console" }}
{{- end }}
{{- if and $console.enabled .Values.ingress.enabled (eq $console.host .Values.ingress.host) }}
{{- fail "consoleIngress.host must differ from ingress.host. Web pages in buckets could otherwise use the console's sessions" }}
{{- end }}
