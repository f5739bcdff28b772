#!/bin/bash
# podman.sh DIRECTORY ARGUMENT...: "podman run" on the store that image.sh made there. The container shares this
# network, and gets no cgroup, so that nothing of the machine changes.
set -euo pipefail
[ -n "${INSIDE:-}" ] || exec unshare --mount env INSIDE=1 bash "$0" "$@"
mount -t tmpfs none /run
mount -t tmpfs none /var/lib
# crun 1.8 refuses a machine that has both versions of cgroups.
! mountpoint -q /sys/fs/cgroup/unified || umount /sys/fs/cgroup/unified
exec podman --root "$1/store" --runroot /run/store --storage-driver overlay --runtime crun --cgroup-manager cgroupfs \
  --events-backend none run --rm --pull=never --cgroups=disabled --network=host --ulimit=nofile=4096:4096 \
  --ulimit=nproc=4096:4096 "${@:2}"
