# shellcheck shell=bash
# Sourced by the trials of the chart. Needs etcd, kube-apiserver, kubectl and openssl.

# start_api_server ADDRESS: keeps its files in the current directory, and exports an administrator's KUBECONFIG.
start_api_server() {
  local token deadline=$((SECONDS + 300))
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >tokens
  openssl genrsa -out key 2048 2>/dev/null
  etcd --data-dir etcd >etcd.log 2>&1 &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address "$1" --advertise-address 192.0.2.1 \
    --cert-dir certificates --token-auth-file tokens --service-cluster-ip-range 10.0.0.0/24 \
    --kubelet-preferred-address-types InternalIP --service-account-issuer test --service-account-key-file key \
    --service-account-signing-key-file key >api.log 2>&1 &
  export KUBECONFIG=$PWD/config KUBECACHEDIR=$PWD/cache
  {
    kubectl config set-cluster test --server "https://$1:6443" --tls-server-name kubernetes \
      --certificate-authority certificates/apiserver.crt
    kubectl config set-credentials admin --token "$token"
    kubectl config set-context test --cluster test --user admin
    kubectl config use-context test
  } >/dev/null
  until kubectl get --raw /readyz >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || { tail api.log && exit 1; }
    sleep 1
  done
}
