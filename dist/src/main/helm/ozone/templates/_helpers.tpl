{{/* With --reuse-values, the values that an earlier chart lacked are missing. Hence the form (.Values.tls).only. */}}

{{/* A dependency leaves the release's name to its parent, unless its disks or its Secret already have that name. */}}
{{- define "ozone.name" -}}
{{- $name := .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- if .Values.fullnameOverride -}}
{{- $name = .Values.fullnameOverride -}}
{{- else if contains "/charts/" .Template.BasePath -}}
{{- $claim := printf "metadata-%s-%s-0" $name (ternary "node" "scm" (eq .Values.mode "nodes")) -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace $name -}}
{{- $ours := eq (dig "metadata" "labels" "app.kubernetes.io/name" "" $secret) "ozone" -}}
{{- if not (or $ours (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim)) -}}
{{- $name = printf "%s-%s" ($name | trunc 34 | trimSuffix "-") .Chart.Name | lower | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{/* Tells two clusters of one release apart. */}}
{{- define "ozone.instance" -}}
{{- $name := include "ozone.name" . -}}
{{- ternary .Release.Name $name (eq $name (.Release.Name | trunc 40 | trimSuffix "-")) -}}
{{- end -}}

{{- define "ozone.labels" -}}
app.kubernetes.io/name: ozone
app.kubernetes.io/instance: {{ include "ozone.instance" . | quote }}
{{- end -}}

{{- define "ozone.secret" -}}
{{- .Values.existingSecret | default (include "ozone.name" .) -}}
{{- end -}}

{{/* The role whose pods serve S3. */}}
{{- define "ozone.s3Role" -}}
{{- ternary "node" "s3g" (eq .Values.mode "nodes") -}}
{{- end -}}

{{- define "ozone.scheme" -}}
{{- if (.Values.tls).only }}https{{ else }}http{{ end -}}
{{- end -}}

{{/* The port that serves ozone.scheme. Takes the root and the port for HTTP. */}}
{{- define "ozone.port" -}}
{{- if ((index . 0).Values.tls).only }}{{ add1 (index . 1) }}{{ else }}{{ index . 1 }}{{ end -}}
{{- end -}}

{{/* Takes the root, the path and the port for HTTP. Port 9854 never has TLS. */}}
{{- define "ozone.probe" -}}
{{- $root := index . 0 -}}
{{- if and ($root.Values.tls).only (ne (int (index . 2)) 9854) -}}
httpGet: {path: {{ index . 1 }}, port: {{ add1 (index . 2) }}, scheme: HTTPS}
{{- else -}}
httpGet: {path: {{ index . 1 }}, port: {{ index . 2 }}, scheme: HTTP}
{{- end -}}
{{- end -}}

{{/* Each name by which clients reach the Services. A namespace may be a number, which can't end a host name. */}}
{{- define "ozone.sharedNames" -}}
{{- $names := list -}}
{{- range $service := list "s3" "console" -}}
{{- $name := printf "%s-%s" (include "ozone.name" $) $service -}}
{{- $names = append $names $name -}}
{{- range $part := list $.Release.Namespace "svc" $.Values.clusterDomain -}}
{{- $name = printf "%s.%s" $name $part -}}
{{- if not (regexMatch "^[0-9]+$" $part) }}{{ $names = append $names $name }}{{ end -}}
{{- end -}}
{{- end -}}
{{- concat $names ((.Values.tls).names | default list) | uniq | join "," -}}
{{- end -}}

{{/* The name of a pod in the cluster's DNS. Takes the root, the role and the pod's name. */}}
{{- define "ozone.host" -}}
{{- $root := index . 0 -}}
{{ index . 2 }}.{{ include "ozone.name" $root }}-{{ index . 1 }}.{{ $root.Release.Namespace }}.svc.{{ $root.Values.clusterDomain }}
{{- end -}}

{{/* As ozone.host, with the pod's number. */}}
{{- define "ozone.hostAt" -}}
{{- $root := index . 0 -}}
{{- include "ozone.host" (list $root (index . 1) (printf "%s-%s-%d" (include "ozone.name" $root) (index . 1) (index . 2))) -}}
{{- end -}}

{{- define "ozone.disks" -}}
{{- range $i := until (int .Values.disks.count) }}{{ if $i }},{{ end }}/data/disk{{ $i }}{{ end -}}
{{- end -}}

{{/* Each role with its number of pods, the port of its probes, and the ports of its metrics. */}}
{{- define "ozone.roles" -}}
{{- if eq .Values.mode "nodes" }}
{{- if lt (int .Values.replicas) (int .Values.peers) }}{{ fail "replicas must be at least peers" }}{{ end }}
node:
  replicas: {{ .Values.replicas }}
  probe: 9854
  hasDisks: true
  consoles: {scm: 9876, om: 9874, datanode: 9882, s3g: 19878}
{{- else }}
scm: {replicas: {{ .Values.peers }}, probe: 9854, consoles: {scm: 9876}}
om: {replicas: {{ .Values.peers }}, probe: 9874, consoles: {om: 9874}}
datanode: {replicas: {{ .Values.replicas }}, probe: 9882, hasDisks: true, consoles: {datanode: 9882}}
s3g: {replicas: {{ .Values.gateways }}, probe: 19878, consoles: {s3g: 19878}}
{{- if .Values.recon }}
recon: {replicas: 1, probe: 9888, consoles: {}}
{{- end }}
{{- end }}
{{- end -}}

{{/* The arguments of 'ozone'. Takes the root and the role. */}}
{{- define "ozone.arguments" -}}
{{- $root := index . 0 -}}
{{- $role := index . 1 -}}
- {{ $role }}
{{- if eq $role "node" }}
- --peers={{ range $i := until (int $root.Values.peers) }}{{ if $i }},{{ end }}{{ include "ozone.hostAt" (list $root $role $i) }}{{ end }}
- --host={{ include "ozone.host" (list $root $role "$(POD)") }}
- --metadata-dir=/data/metadata/ozone
- --data-dir={{ include "ozone.disks" $root }}
- {{ ternary "--recon" "--no-recon" $root.Values.recon }}
{{- if $root.Values.zones }}
- --zone=$(ZONE)
{{- end }}
{{- if ($root.Values.tls).only }}
- --tls-only
{{- end }}
{{- with ($root.Values.backup).url }}
- {{ printf "--backup-to=%s" . | quote }}
{{- end }}
{{- if ($root.Values.backup).claim }}
- --backup-to=/backup/ozone
{{- end }}
{{- else if eq $role "scm" }}
- --found-or-join
{{- end }}
{{- end -}}

{{/* The settings of separate daemons. A node derives them from its arguments. Takes the root and the role. */}}
{{- define "ozone.roleSettings" -}}
{{- $root := index . 0 -}}
{{- $role := index . 1 -}}
{{- $name := include "ozone.name" $root -}}
{{- $self := include "ozone.host" (list $root $role "$(POD)") -}}
{{- $few := lt (int $root.Values.replicas) 3 -}}
ozone.security.enabled: "true"
ozone.http.policy: {{ if ($root.Values.tls).only }}HTTPS_ONLY{{ else }}HTTP_AND_HTTPS{{ end }}
ozone.administrators: {{ $root.Values.accessKey | quote }}
ozone.bind.host: 0.0.0.0
ozone.metadata.dirs: /data/metadata/ozone
ozone.server.default.replication: {{ ternary "1" "3" $few | quote }}
hdds.scm.safemode.min.datanode: {{ ternary "1" "2" $few | quote }}
{{- range $group := list "om" "scm" }}
ozone.{{ $group }}.service.ids: ozone
ozone.{{ $group }}.nodes.ozone: {{ range $i := until (int $root.Values.peers) }}{{ if $i }},{{ end }}{{ $name }}-{{ $group }}-{{ $i }}{{ end }}
{{- range $i := until (int $root.Values.peers) }}
ozone.{{ $group }}.address.ozone.{{ $name }}-{{ $group }}-{{ $i }}: {{ include "ozone.hostAt" (list $root $group $i) }}
{{- end }}
{{- end }}
{{- if $root.Values.recon }}
ozone.recon.address: {{ include "ozone.hostAt" (list $root "recon" 0) }}
{{- end }}
{{- if has $role (list "om" "scm") }}
ozone.{{ $role }}.node.id: $(POD)
{{- else if eq $role "datanode" }}
hdds.datanode.hostname: {{ $self }}
hdds.datanode.dir: {{ include "ozone.disks" $root }}
{{- else if eq $role "s3g" }}
ozone.s3g.http-address: {{ $self }}
{{- end }}
{{- end -}}

{{/* The settings of both modes that follow from other values. */}}
{{- define "ozone.commonSettings" -}}
{{- if (.Values.tls).secret }}
ssl.server.keystore.location: /run/secrets/ozone-tls
{{- end }}
{{- $s3 := .Values.ingress }}
{{- if and (.Values.consoleIngress).enabled $s3.enabled (not (hasPrefix "*" $s3.host)) }}
ozone.s3g.console.s3.url: {{ if $s3.tlsSecret }}https{{ else }}http{{ end }}://{{ $s3.host }}
{{- end }}
{{- end -}}

{{/* What the containers of a pod share. Takes the root, the role and its description. */}}
{{- define "ozone.container" -}}
{{- $root := index . 0 -}}
{{- $role := index . 1 -}}
{{- $values := $root.Values -}}
{{- $settings := merge (deepCopy $values.settings) (include "ozone.commonSettings" $root | fromYaml) -}}
{{- if ne $role "node" }}
{{- $settings = merge $settings (include "ozone.roleSettings" (list $root $role) | fromYaml) -}}
{{- end -}}
{{- /* A cached image of an earlier release starts with an unknown setting, but not with an unknown option. */ -}}
{{- if eq $role (include "ozone.s3Role" $root) }}
{{- $settings = merge $settings (dict "ozone.s3g.shared.names" (include "ozone.sharedNames" $root)) -}}
{{- end -}}
image: {{ printf "%s:%s" $values.image.repository ($values.image.tag | default $root.Chart.AppVersion) | quote }}
imagePullPolicy: {{ $values.image.pullPolicy }}
env:
  - name: POD
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
  {{- if $values.zones }}
  {{- /* Kubernetes copies the label from the pod's machine. The node refuses an empty value. */}}
  - name: ZONE
    valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
  {{- end }}
  - {name: OZONE_LOG_STDOUT, value: {{ $values.logFormat }}}
  - {name: OZONE_CLUSTER_SECRET_FILE, value: /run/secrets/ozone/cluster-secret}
  {{- if eq $role "node" }}
  - {name: OZONE_S3_ACCESS_KEY, value: {{ $values.accessKey | quote }}}
  - {name: OZONE_S3_SECRET_KEY_FILE, value: /run/secrets/ozone/s3-secret-key}
  {{- else }}
  - {name: OZONE_{{ upper $role }}_OPTS, value: "-Xmx{{ $values.roleHeap }}"}
  {{- end }}
  {{- range $name, $value := $settings }}
  - {name: OZONE-SITE.XML_{{ $name }}, value: {{ $value | quote }}}
  {{- end }}
  {{- with $values.backup }}
  {{- $keys := list }}
  {{- if .url }}{{ $keys = list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}{{ end }}
  {{- if or .url .claim }}{{ $keys = prepend $keys "OZONE_BACKUP_KEY" }}{{ end }}
  {{- range $key := $keys }}
  - name: {{ $key }}
    valueFrom: {secretKeyRef: {name: {{ quote $values.backup.secret }}, key: {{ $key }}}}
  {{- end }}
  {{- end }}
  {{- with $values.apply }}
  - {name: OZONE_APPLY_FILE, value: /run/ozone-apply/apply.yaml}
  {{- /* A changed file restarts the pods, which then apply it. */}}
  - {name: APPLY_CHECKSUM, value: {{ toYaml . | sha256sum | quote }}}
  {{- end }}
  {{- with $values.extraEnv }}{{ toYaml . | nindent 2 }}{{ end }}
{{- with $values.extraEnvFrom }}
envFrom: {{- toYaml . | nindent 2 }}
{{- end }}
resources: {{- toYaml $values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  - {name: secret, mountPath: /run/secrets/ozone, readOnly: true}
  - {name: metadata, mountPath: /data/metadata}
  {{- if (index . 2).hasDisks }}
  {{- range $i := until (int $values.disks.count) }}
  - {name: disk{{ $i }}, mountPath: /data/disk{{ $i }}}
  {{- end }}
  {{- end }}
  {{- if ($values.tls).secret }}
  - {name: ozone-tls, mountPath: /run/secrets/ozone-tls, readOnly: true}
  {{- end }}
  {{- if ($values.backup).claim }}
  - {name: ozone-backup, mountPath: /backup}
  {{- end }}
  {{- if $values.apply }}
  - {name: ozone-apply, mountPath: /run/ozone-apply, readOnly: true}
  {{- end }}
  {{- with $values.extraVolumeMounts }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end -}}

{{/* Takes the claim's name and its values. */}}
{{- define "ozone.claim" -}}
- metadata:
    name: {{ index . 0 }}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (index . 1).storageClass }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources: {requests: {storage: {{ (index . 1).size }}}}
{{- end -}}
