# shellcheck shell=bash
# Sourced by check-kubernetes: makes machines into a Kubernetes cluster, with DNS and local volumes. It has no
# kube-proxy, so clients need the address of a pod.
# shellcheck source=testing/packages/machines.sh
. "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
# shellcheck source=testing/packages/api-server.sh
. "$(dirname "${BASH_SOURCE[0]}")/api-server.sh"

start_control_plane() {
  mkdir "$work/control"
  cd "$work/control" || exit
  start_api_server "$outside"
  kubectl config view --flatten >"$work/shared/kubeconfig"
  kube-controller-manager --kubeconfig config --leader-elect=false --secure-port 0 \
    --service-account-private-key-file key --root-ca-file certificates/apiserver.crt >controllers.log 2>&1 &
  kube-scheduler --kubeconfig config --leader-elect=false --secure-port 0 >scheduler.log 2>&1 &
  printf '. {\n bind %s\n kubernetes cluster.local {\n kubeconfig config test\n }\n}\n' "$outside" >Corefile
  coredns >dns.log 2>&1 &
  kubectl apply --filename - <<'END'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
}

# The pods of hostN have the addresses 10.215.N.*.
pods_of() { echo "10.215.${1#host}.0/24"; }

# start_kubelet HOST
start_kubelet() {
  local root=$work/$1 host
  ip route add "$(pods_of "$1")" via "$subnet.1${1#host}"
  for host in "${!init[@]}"; do
    [ "$host" = "$1" ] || on "$1" "ip route add $(pods_of "$host") via $subnet.1${host#host}"
  done
  cp "$(command -v kubelet)" "$root/usr/local/bin"
  mkdir -p "$root/etc/cni/net.d"
  cat >"$root/etc/cni/net.d/pods.conflist" <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "isDefaultGateway": true,
  "ipam": {"type": "host-local", "subnet": "$(pods_of "$1")"}}]}
END
  cat >"$root/etc/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [$outside]
clusterDomain: cluster.local
cgroupsPerQOS: false
enforceNodeAllocatable: []
evictionHard: {memory.available: 0%}
imageGCHighThresholdPercent: 100
failCgroupV1: false
failSwapOn: false
protectKernelDefaults: true
END
  on "$1" <<'END'
# The kubelet demands these values, which belong to the real machine. It gets plain files with them.
for setting in vm/overcommit_memory:1 vm/panic_on_oom:0 kernel/panic:10 kernel/panic_on_oops:1 \
  kernel/keys/root_maxkeys:1000000 kernel/keys/root_maxbytes:25000000; do
  file=$(mktemp)
  echo "${setting#*:}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%:*}"
done
ln -s /dev/null /dev/kmsg
cat >/etc/containerd/config.toml <<'END_OF_FILE'
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/library/pause:1"
restrict_oom_score_adj = true
cni.bin_dir = "/usr/lib/cni"
END_OF_FILE
systemctl restart containerd
# No registry is in reach. The image that holds a pod's namespaces only has to wait.
systemctl start docker
tar -cP /bin /lib /lib64 /usr/lib64 /usr/lib/*/{ld-linux*,libc.so.6} /usr/bin/sleep |
  docker import --change 'ENTRYPOINT ["/bin/sleep", "infinity"]' - pause:1
docker save pause:1 | ctr --namespace k8s.io images import -
iptables --policy FORWARD ACCEPT
systemd-run --unit kubelet kubelet --config /etc/kubelet.yaml --kubeconfig /shared/kubeconfig \
  --node-ip "$(getent hosts "$HOSTNAME" | cut -d' ' -f1)"
END
}

# add_volume HOST NAME SIZE
add_volume() {
  mkdir "$work/$1/srv/$2"
  kubectl apply --filename - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1-$2}
spec:
  storageClassName: local
  accessModes: [ReadWriteOnce]
  capacity: {storage: $3}
  local: {path: /srv/$2}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$1]}]}]}
END
}
