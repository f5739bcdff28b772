#!/bin/bash
# image.sh ARCHIVE DIRECTORY: builds the archive's Dockerfile with buildah, into the image store DIRECTORY/store.
# No registry is asked: the base image is made of the Java in JAVA_HOME and this machine's POSIX tools.
# Also leaves DIRECTORY/registrar.tar, and DIRECTORY/pause.tar for a pod's sandbox, unless STORE_ONLY is set.
set -euo pipefail
[ -n "${INSIDE:-}" ] || exec unshare --net --mount env INSIDE=1 bash "$0" "$@"
archive=$(readlink -f "$1")
java=${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")}
mkdir -p "$2"
cd "$2"
# buildah keeps caches in these, whatever its options say.
mount -t tmpfs none /run
mount -t tmpfs none /var/lib
store=(--root "$PWD/store" --runroot /run/store --storage-driver overlay)

mkdir -p base/{opt/java/bin,usr/bin,tmp,etc} archive
chmod 1777 base/tmp
ln -sfn usr/bin base/bin
cp "$java/bin/java" base/opt/java/bin
# Debian's Java has links that lead nowhere.
(cd "$java" && find -L lib conf -type f ! -name src.zip ! -name ct.sym -exec cp --parents -t "$OLDPWD/base/opt/java" {} +)
for tool in sh basename cat cksum dirname env find id install ls mkdir mv nice readlink rm sleep; do
  cp -L "$(type -P $tool)" base/usr/bin
done
ldd base/usr/bin/* "$java"/lib/server/libjvm.so "$java"/lib/lib{zip,net,nio}.so |
  grep -o '[[:space:]]/\(usr/\)\?lib[^ :]*\.so[^ :]*' | grep -v /jvm/ | sort -u | xargs cp -L --parents -t base

tar xzf "$archive" -C archive --strip-components=1
base=$(buildah "${store[@]}" from scratch)
buildah "${store[@]}" copy --quiet "$base" base /
buildah "${store[@]}" config --env JAVA_HOME=/opt/java --env PATH=/opt/java/bin:/usr/bin "$base"
buildah "${store[@]}" commit --quiet "$base" "$(sed -n 's/^FROM //p' archive/share/kubernetes/Dockerfile)"
(cd archive && buildah "${store[@]}" build --pull-never --isolation=chroot -f share/kubernetes/Dockerfile -t registrar .)

[ -z "${STORE_ONLY:-}" ] || exit 0
buildah "${store[@]}" config --entrypoint '["sleep","infinity"]' "$base"
buildah "${store[@]}" commit --quiet "$base" localhost/pause:1
for image in registrar:latest pause:1; do
  rm -f "${image%:*}.tar"
  buildah "${store[@]}" push --quiet "localhost/$image" "docker-archive:${image%:*}.tar:localhost/$image"
done
