#!/bin/sh
# container.sh POD IMAGE JAVA_HOME [SOURCE:PATH:ro|rw]... -- COMMAND...
# Run in new mount, process and host name namespaces. Builds a read-only root in the directory POD, with this machine's
# /usr and Java in place of the base image, and becomes the command there.
set -eu
pod=$1
hostname "$(basename "$pod")"
mount --bind "$pod" "$pod"
bind() {
  mkdir -p "$pod$2"
  mount --bind -o "$3" "$1" "$pod$2"
}
for folder in /usr /bin /sbin /lib /lib64 "$3"; do
  [ ! -d "$folder" ] || bind "$folder" "$folder" ro
done
# Debian keeps a part of Java there.
for folder in /etc/java* /etc/ssl/certs/java; do
  [ ! -d "$folder" ] || bind "$folder" "$folder" ro
done
bind "$2" /opt/registrar ro
mkdir -p "$pod/proc" "$pod/dev"
mount -t proc proc "$pod/proc"
mount --rbind /dev "$pod/dev"
echo 'hosts: files' >"$pod/etc/nsswitch.conf"
shift 3
while [ "$1" != -- ]; do
  path=${1#*:}
  bind "${1%%:*}" "${path%:*}" "${1##*:}"
  shift
done
shift
mount -o remount,bind,ro "$pod"
exec chroot "$pod" "$@"
