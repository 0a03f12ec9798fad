#!/bin/sh
# node-facts.sh DATA_DIR
#
# Prints what k3s recorded at its last start. Runs where k3s runs: on the host or in its container.

# Prints the certificates of a PEM file, one per line, or only the first if `$3` is `leaf`. A file may also hold a
# private key, so any other block is skipped. Only built-ins are used, because this runs for many files.
print_certificates() {
  [ -f "$1/$2" ] || return 0
  pem=
  while read -r pem_line || [ -n "$pem_line" ]; do
    case $pem_line in
      '-----BEGIN CERTIFICATE-----'*) pem="certificate $2 " ;;
      '-----END CERTIFICATE-----'*)
        [ -z "$pem" ] || printf '%s\n' "$pem"
        [ "$3" != leaf ] || break
        pem=
        ;;
      *-----*) pem= ;;
      *) pem=${pem:+$pem$pem_line} ;;
    esac
  done <"$1/$2"
}

{
  for certificate in $LEAF_CERTIFICATES; do print_certificates "$1" "$certificate" leaf || true; done
  for certificate in "$TRUSTED_CA" "$SERVER_CA"; do print_certificates "$1" "$certificate" all || true; done
  sha256sum <"$1/$TRUSTED_CA" | sed 's/^/trusted-ca /'
  sha256sum <"$1/$SERVER_CA" | sed 's/^/server-ca /'
  # A token has the form K10CAHASH::USER:PASSWORD. Without a separate agent token, k3s links the two files.
  if read -r server_token <"$1/server/token" && read -r agent_token <"$1/server/agent-token"; then
    if [ "${server_token#*::*:}" = "${agent_token#*::*:}" ]; then echo 'agent-login shared'; else echo 'agent-login own'; fi
  fi
  # Any other address may be an operator's edit that names a load balancer.
  sed -nE 's,.*server"?: *"?https://(127\.0\.0\.1|\[::1\]):([0-9]+).*,api-port \2,p' \
    "${K3S_KUBECONFIG_OUTPUT:-/etc/rancher/k3s/k3s.yaml}"
  date '+time %s'
  sed 's/^/uptime /' /proc/uptime
} 2>/dev/null || true
