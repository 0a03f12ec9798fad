#!/bin/sh
# node-facts.sh DATA_DIR
#
# Prints what k3s recorded at its last start. Runs where k3s runs: on the host or in its container.

{
  sha256sum <"$1/agent/server-ca.crt" | sed 's/^/trusted-ca /'
  sha256sum <"$1/server/tls/server-ca.crt" | sed 's/^/server-ca /'
  # Any other address may be an operator's edit that names a load balancer.
  sed -nE 's,.*server"?: *"?https://(127\.0\.0\.1|\[::1\]):([0-9]+).*,api-port \2,p' \
    "${K3S_KUBECONFIG_OUTPUT:-/etc/rancher/k3s/k3s.yaml}"
  sed 's/^/uptime /' /proc/uptime
} 2>/dev/null || true
