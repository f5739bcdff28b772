#!/bin/bash
# node.sh NUMBER PAUSE_IMAGE: containerd, a kubelet and kube-proxy. cluster.sh starts it in the node's namespaces.
set -euo pipefail
n=$1
export CONTAINERD_ADDRESS=$PWD/node-$n.sock
logs=$PWD/logs
start() { "$@" >"$logs/$1-$n.log" 2>&1 & }
hostname "node-$n"
mount --make-rshared /
for private in /run /var/lib /var/log /usr/libexec; do mount -t tmpfs none $private; done
mkdir -p "$logs/pods-$n" /var/log/pods /run/node/cni
mount --bind "$logs/pods-$n" /var/log/pods
cd /run/node

# Nothing of the machine may change, so cgroups and sysctls are read-only, and no limit of a pod is enforced.
if mountpoint -q /sys/fs/cgroup/unified; then umount /sys/fs/cgroup/unified; fi # crun 1.8 refuses the hybrid layout
findmnt --submounts --list --noheadings --output TARGET /sys | xargs -n1 mount -o remount,bind,ro
mount --bind -o ro /proc/sys /proc/sys
# The kubelet insists on these values; it is shown plain files.
for setting in vm/overcommit_memory=1 kernel/panic=10 kernel/panic_on_oops=1; do
  shown=$(mktemp -p .)
  echo "${setting#*=}" >"$shown"
  mount --bind "$shown" "/proc/sys/${setting%=*}"
done
echo 'nameserver 10.0.0.100' >resolv.conf
mount --bind resolv.conf /etc/resolv.conf

printf '#!/bin/sh\nexec %s --cgroup-manager=disabled "$@"\n' "$(command -v crun)" >runtime
chmod +x runtime
cat >cni/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "isDefaultGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "10.1.$n.0/24"}}]}
END
cat >containerd.toml <<END
version = 2
grpc.address = "$CONTAINERD_ADDRESS"
disabled_plugins = ["io.containerd.monitor.v1.cgroups", "io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:1"
  disable_cgroup = true
  disable_apparmor = true
  restrict_oom_score_adj = true
  cni = { bin_dir = "$TOOLS/debian/usr/lib/cni", conf_dir = "$PWD/cni" }
  containerd.runtimes.runc = { runtime_type = "io.containerd.runc.v2", options = { BinaryName = "$PWD/runtime" } }
END
start containerd --config=containerd.toml
timeout 60 sh -c 'until ctr version >/dev/null 2>&1; do sleep 1; done'
ctr --namespace=k8s.io images import "$2"

cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$CONTAINERD_ADDRESS
clusterDNS: [10.0.0.100]
clusterDomain: cluster.local
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
featureGates: {KubeletInUserNamespace: true}
cgroupsPerQOS: false
failCgroupV1: false
failSwapOn: false
enforceNodeAllocatable: []
localStorageCapacityIsolation: false
evictionHard: {}
imageGCHighThresholdPercent: 100
oomScoreAdj: 0
maxOpenFiles: 4096
END
start kubelet --config=kubelet.yaml --kubeconfig="$KUBECONFIG" --node-ip="10.0.0.$n" --cert-dir=pki
start kube-proxy --kubeconfig="$KUBECONFIG" --cluster-cidr=10.1.0.0/16 --oom-score-adj=0 --iptables-localhost-nodeports=false \
  --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
wait
