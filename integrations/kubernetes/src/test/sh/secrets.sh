#!/bin/sh
# secrets.sh IMAGE NAMESPACE: makes the secrets of docs/kubernetes.md in secrets/, and a client's files in client/.
set -eu
key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
# shellcheck disable=SC2086 # options are words
certificate() { # SECRET ALTERNATIVE_NAMES
  mkdir -p "secrets/$1"
  openssl req -x509 $key -days 30 -subj "/CN=$1-authority" -keyout "$1.key" -out "$1.pem"
  echo "subjectAltName=$2" >"$1.ext"
  openssl req -new $key -subj "/CN=$1" -keyout "secrets/$1/tls.key" |
    openssl x509 -req -CA "$1.pem" -CAkey "$1.key" -CAcreateserial -days 30 -extfile "$1.ext" -out "secrets/$1/tls.crt"
}
certificate registrar-log DNS:member-1,DNS:member-2,DNS:member-3
certificate registrar-http "DNS:registrar.$2.svc,DNS:*.registrar-pods.$2.svc"
mkdir secrets/registrar-logins client
cp registrar-log.pem secrets/registrar-log/ca.crt
cp registrar-http.pem client/ca.crt
env -u HOME -u XDG_CACHE_HOME "$1/bin/registrar" credential --file=secrets/registrar-logins/credentials \
  --role=administrator alice >client/credential
