{{- range $role, $kind := include "ozone.roles" . | fromYaml }}
{{- $name := printf "%s-%s" (include "ozone.name" $) $role }}
{{- $labels := printf "%s\napp.kubernetes.io/component: %s" (include "ozone.labels" $) $role }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  # The pods become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector: {{- $labels | nindent 4 }}
  ports:
    {{- range $daemon, $port := $kind.consoles }}
    - {name: {{ $daemon }}, port: {{ include "ozone.port" (list $ $port) }}}
    {{- else }}
    - {name: {{ include "ozone.scheme" $ }}, port: {{ include "ozone.port" (list $ $kind.probe) }}}
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $labels | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ $kind.replicas }}
  # No pod is ready alone.
  podManagementPolicy: Parallel
  # Time for a restarted member to catch up before the next one stops.
  minReadySeconds: 30
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (fromYaml $labels) ($.Values.podLabels | default dict) | toYaml | nindent 8 }}
      {{- with $.Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      # Their variables would begin with OZONE_ for a release of that name.
      enableServiceLinks: false
      # A node's time includes its preStop hook.
      terminationGracePeriodSeconds: {{ ternary 210 60 (eq $role "node") }}
      securityContext: {{- toYaml $.Values.podSecurityContext | nindent 8 }}
      imagePullSecrets: {{- toYaml $.Values.image.pullSecrets | nindent 8 }}
      nodeSelector: {{- toYaml $.Values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml $.Values.tolerations | nindent 8 }}
      affinity:
        podAntiAffinity:
          {{- if eq $.Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- $labels | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- $labels | nindent 20 }}
          {{- end }}
      {{- if $.Values.zones }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          # A failed zone must not count as an empty one, which would keep pods from restarting beside two peers.
          nodeTaintsPolicy: Honor
          {{- if eq (int $.Values.peers) 3 }}
          minDomains: 3
          {{- end }}
          labelSelector:
            matchLabels: {{- $labels | nindent 14 }}
            matchExpressions:
              - {key: apps.kubernetes.io/pod-index, operator: In, values: {{ until (int $.Values.peers) | toStrings | toJson }}}
        # Only a preference, since other pods could otherwise fill the only zone that is left for a peer.
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- $labels | nindent 14 }}
      {{- end }}
      {{- if eq $role "om" }}
      initContainers:
        - name: init
          args: [om, --init]
          {{- include "ozone.container" (list $ $role $kind) | nindent 10 }}
      {{- end }}
      containers:
        - name: ozone
          args: {{- include "ozone.arguments" (list $ $role) | nindent 12 }}
          {{- include "ozone.container" (list $ $role $kind) | nindent 10 }}
          {{- if eq $role "node" }}
          lifecycle:
            preStop:
              exec: {command: [ozone, admin, node, may-stop, --timeout, 2m, --accept-outage]}
          {{- end }}
          startupProbe:
            {{- include "ozone.probe" (list $ "/health" $kind.probe) | nindent 12 }}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          livenessProbe:
            {{- include "ozone.probe" (list $ "/health" $kind.probe) | nindent 12 }}
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            {{- include "ozone.probe" (list $ "/ready" $kind.probe) | nindent 12 }}
            periodSeconds: 5
            timeoutSeconds: 5
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: secret
          secret: {secretName: {{ include "ozone.secret" $ }}, defaultMode: 0440}
        {{- with ($.Values.tls).secret }}
        - name: ozone-tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with ($.Values.backup).claim }}
        - name: ozone-backup
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
        {{- if $.Values.apply }}
        - name: ozone-apply
          configMap: {name: {{ include "ozone.name" $ }}-apply}
        {{- end }}
        {{- with $.Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    {{- include "ozone.claim" (list "metadata" $.Values.metadata) | nindent 4 }}
    {{- if $kind.hasDisks }}
    {{- range $i := until (int $.Values.disks.count) }}
    {{- include "ozone.claim" (list (printf "disk%d" $i) $.Values.disks) | nindent 4 }}
    {{- end }}
    {{- end }}
{{- end }}
