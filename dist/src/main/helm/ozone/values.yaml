# docs/operating/kubernetes.md explains these values.

# The names of all objects begin with this. If empty, the release's name, or RELEASE-ozone in another chart.
# It can't change after the installation.
fullnameOverride: ""

image:
  # Build the image from the distribution's Containerfile, and push it to a registry of yours.
  repository: ozone
  # If empty, the chart's version. The image must not be older than the chart.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# "nodes": one StatefulSet of 'ozone node'. "roles": one StatefulSet for each kind of daemon.
# The mode and the disks can't change after the installation.
mode: nodes
# Ozone Managers, and as many Storage Container Managers.
peers: 3
# Nodes or datanodes. Run 'ozone admin node remove' for the last pods before you lower this.
replicas: 3
# Only in the mode "roles"; each node has its own gateway.
gateways: 2
# Only in the mode "roles"; a node takes half of its memory limit.
roleHeap: 2g
recon: true

# For the blocks of each datanode. An empty storage class is the cluster's default.
disks:
  count: 1
  size: 100Gi
  storageClass: ""
# For the stores and Raft logs of each pod. Every write waits for this disk.
metadata:
  size: 20Gi
  storageClass: ""

# A Secret with the keys cluster-secret and s3-secret-key. If empty, the chart creates one with random values.
existingSecret: ""
# The first administrator.
accessKey: admin

tls:
  # Closes the plain ports of S3 and of all consoles.
  only: false
  # More names for the cluster's own certificates, beside those of the Services.
  names: []
  # A Secret of the type kubernetes.io/tls. HTTPS then shows its certificate instead of the cluster's own.
  secret: ""

# Only in the mode "nodes". Give either url or claim.
backup:
  # https://HOST/BUCKET/PREFIX at another S3.
  url: ""
  # A volume claim that all pods can write (ReadWriteMany).
  claim: ""
  # A Secret with the key OZONE_BACKUP_KEY. For a url, it also has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  secret: ""

# Only in the mode "nodes": buckets, users and policies, as in a file for 'ozone apply'. Give the variables that its
# keys name with extraEnv or extraEnvFrom.
apply: {}

# Settings for all daemons. Quote the values, as in: ozone.s3g.region: "eu-central-1"
settings: {}
logFormat: json
clusterDomain: cluster.local

resources:
  requests:
    cpu: "1"
    memory: 4Gi
  limits:
    memory: 4Gi
# "required" keeps pods of one kind on different machines. Use "preferred" only for trials.
antiAffinity: required
# Only in the mode "nodes": puts the peers, and the replicas of all data, into three zones. It needs Kubernetes 1.35,
# and storage classes with volumeBindingMode: WaitForFirstConsumer. See docs/operating/zones.md.
zones: false
nodeSelector: {}
tolerations: []
# Set the ids to null where the platform assigns them.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
podAnnotations: {}
podLabels: {}
# These lists have the form of a pod's env, envFrom, volumes and volumeMounts.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []

# For S3. The console's Service is always of the type ClusterIP, since its port also serves the metrics.
service:
  type: ClusterIP
  annotations: {}
# ingress-nginx refuses uploads above 1 MB, unless an Ingress has the annotation
#   nginx.ingress.kubernetes.io/proxy-body-size: "0"
ingress:
  enabled: false
  className: ""
  host: ""
  tlsSecret: ""
  annotations: {}
consoleIngress:
  enabled: false
  className: ""
  host: ""
  tlsSecret: ""
  annotations: {}
serviceMonitor:
  enabled: false
  labels: {}
  # With tls.only, how Prometheus verifies the pods: ca and serverName.
  tlsConfig: {}
