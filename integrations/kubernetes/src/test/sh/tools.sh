#!/bin/bash
# tools.sh DIRECTORY: puts the programs of cluster.sh there, unless they are. It installs nothing on the machine.
set -euo pipefail
mkdir -p "$1"
cd "$1"
if [ ! -x conda/bin/coredns ]; then
  micromamba create --yes --quiet --prefix "$PWD/conda" --override-channels --channel conda-forge \
    kubernetes-server=1.34 kubernetes-client=1.34 etcd coredns
fi
if [ ! -d debian ]; then
  apt-get download containerd containernetworking-plugins
  for package in *.deb; do dpkg --extract "$package" unpacking; done
  mv unpacking debian
  rm ./*.deb
fi
