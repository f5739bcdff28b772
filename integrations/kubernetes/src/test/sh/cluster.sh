#!/bin/bash
# cluster.sh TOOLS PAUSE_IMAGE: runs a cluster of three nodes, with its files in the current directory, until its input
# ends. It must be the first process of new namespaces, which have no route out and take everything with them:
#   unshare --net --mount --pid --fork --mount-proc cluster.sh ...
set -euo pipefail
[ $$ = 1 ] || { echo "cluster.sh must be started in namespaces of its own: see its head" >&2; exit 2; }
here=$(dirname "$(readlink -f "$0")")
export TOOLS=$1 PATH=$1/conda/bin:$1/debian/usr/bin:$PATH HOME=$PWD KUBECONFIG=$PWD/kubeconfig
mkdir -p logs
start() { "$@" >"logs/$1.log" 2>&1 & }

# The control plane is 10.0.0.100, node N is 10.0.0.N, its pods are in 10.1.N.0/24, and services in 10.2.0.0/24.
for private in /run /var/lib; do mount -t tmpfs none $private; done
ip link set lo up
ip link add nodes up type bridge
ip address add 10.0.0.100/24 dev nodes
for n in 1 2 3; do
  ip netns add node-$n
  ip link add node-$n up master nodes type veth peer name eth0 netns node-$n
  ip netns exec node-$n sh -ec "
    echo 1 >/proc/sys/net/ipv4/ip_forward
    ip link set lo up; ip link set eth0 up; ip address add 10.0.0.$n/24 dev eth0
    ip route add 10.2.0.0/24 dev eth0
    for other in 1 2 3; do [ \$other = $n ] || ip route add 10.1.\$other.0/24 via 10.0.0.\$other; done"
  ip route add 10.1.$n.0/24 via 10.0.0.$n
done
mount --bind -o ro /proc/sys /proc/sys

openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api -addext subjectAltName=IP:10.0.0.100 -keyout api.key -out api.crt
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >tokens
kubectl config set-cluster test --server=https://10.0.0.100:6443 --certificate-authority=api.crt
kubectl config set-credentials admin --token="$token"
kubectl config set-context test --cluster=test --user=admin
kubectl config use-context test

start etcd --data-dir=/run/etcd
start kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=10.0.0.100 \
  --tls-cert-file=api.crt --tls-private-key-file=api.key --token-auth-file=tokens --authorization-mode=RBAC \
  --service-cluster-ip-range=10.2.0.0/24 --kubelet-preferred-address-types=InternalIP \
  --service-account-issuer=https://10.0.0.100 --service-account-key-file=api.key --service-account-signing-key-file=api.key
timeout 180 sh -c 'until kubectl get --raw /readyz 2>/dev/null; do sleep 1; done'
start kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false \
  --root-ca-file=api.crt --flex-volume-plugin-dir=/run/flex
start kube-scheduler --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false
# With the usual cache: for 30 s a name may stay unknown, or keep a pod's last address.
cat >Corefile <<END
. {
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG test
    ttl 30
  }
  cache 30
}
END
start coredns

# In place of a provisioner: a claim takes one of these on its pod's node, and none is used twice.
kubectl apply -f - <<END
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/no-provisioner,
 metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}},
 volumeBindingMode: WaitForFirstConsumer}
END
for volume in {1,2,3}-{a,b,c,d,e}; do
  mkdir -p "volumes/$volume/lost+found"
  cat <<END
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: volume-$volume}, spec: {
 storageClassName: local, capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], local: {path: "$PWD/volumes/$volume"},
 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
   {key: kubernetes.io/hostname, operator: In, values: [node-${volume%-*}]}]}]}}}}
END
done | kubectl apply -f -

for n in 1 2 3; do
  nsenter --net=/run/netns/node-$n unshare --mount --uts --pid --fork --mount-proc "$here/node.sh" $n "$2" \
    >logs/node-$n.log 2>&1 &
done
for n in 1 2 3; do
  kubectl wait --for=create --timeout=180s node/node-$n
  kubectl wait --for=condition=Ready --timeout=180s node/node-$n
done
touch ready
cat >/dev/null
