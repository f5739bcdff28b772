#!/bin/bash
# terminal.sh CLUSTER COMMANDS: runs the commands in the unpacked archive, as in an operator's terminal, until one fails.
# CLUSTER is the directory of cluster.sh and image.sh. Variables and functions last from one call to the next.
set -euo pipefail
cluster=$1
export PATH=$TOOLS/conda/bin:$TOOLS/debian/usr/bin:$PATH HOME=$cluster KUBECONFIG=$cluster/kubeconfig
cd "$cluster/archive"

# There is no registry, so a push hands the image to each node.
docker() {
  local buildah=(buildah --root "$cluster/store" --runroot /run/store --storage-driver overlay)
  case $1 in
    build) "${buildah[@]}" build --pull-never --isolation=chroot "${@:2}" ;;
    push)
      "${buildah[@]}" push --quiet "$2" "docker-archive:/run/image.tar:$2"
      for node in "$cluster"/node-?.sock; do ctr --address="$node" --namespace=k8s.io images import /run/image.tar; done
      rm /run/image.tar
      ;;
    *) return 2 ;;
  esac
}

touch "$cluster/session"
# shellcheck source=/dev/null
. "$cluster/session"
set -a
eval "$2"
{ export -p; declare -f; } >"$cluster/session"
