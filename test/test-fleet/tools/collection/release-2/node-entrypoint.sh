#!/bin/sh
# Usage: node-entrypoint.sh server|agent. Behaves like the entrypoint of exadev.github_runner 2.34 or later.
set -u
role=$1
role_dir=/etc/github-runner
server_dir=/var/lib/rancher/k3s/server

# Never exits: the restart policy would start it again.
idle() {
  echo "blocked: $1" >&2
  trap 'exit 0' TERM INT
  while :; do
    sleep 3600 &
    wait $!
  done
}

if [ -e "$role_dir/role" ] && [ "$(cat "$role_dir/role")" != "$role" ]; then
  idle 'role mismatch'
fi
if [ "$role" = server ] && [ -e "$server_dir/db/etcd/tombstone" ]; then
  idle 'etcd tombstone'
fi
if [ "$role" = server ]; then
  url=$(cat "$role_dir/join-url" 2>/dev/null)
  url=${url:-${K3S_JOIN_SERVER_URL:-}}
  if [ -z "$url" ] && [ ! -e "$server_dir/db" ] && [ -e "$server_dir/db.demoted" ]; then
    echo 'blocked: demoted datastore without a join URL' >&2
    exit 1
  fi
else
  # Agents ignore the join-url file.
  url=$K3S_URL
fi

tailscaled --state=/var/lib/tailscale/tailscaled.state &
address=$(tailscale ip -4)
if [ -n "$url" ]; then
  host=${url#https://}
  # The host of the URL, and no other server that the node may know of.
  until nslookup "${host%%:*}" >/dev/null 2>&1; do sleep 1; done
fi

if [ "$role" = server ]; then
  set -- server --disable=traefik --disable-network-policy --write-kubeconfig-mode=644
  set -- "$@" --node-ip="${K3S_ETCD_PEER_ADDRESS:-$address}"
  if [ -n "$url" ]; then
    set -- "$@" --server "$url"
  elif [ "$K3S_DATASTORE" != sqlite ]; then
    set -- "$@" --cluster-init
  fi
  level=$(head -n 1 /var/lib/rancher/k3s/regrade-level 2>/dev/null) || level=full
  echo "$level" >/run/regrade-level
  if [ "$level" = etcd-only ]; then
    set -- "$@" --disable-apiserver --disable-controller-manager --disable-scheduler --disable-agent
  fi
  for name in $K3S_TLS_SAN_LIST ${K3S_ETCD_LAN_ADDRESS:-}; do set -- "$@" --tls-san "$name"; done
else
  set -- agent
fi
for taint in ${K3S_NODE_TAINTS:-}; do set -- "$@" --node-taint "$taint"; done
exec k3s "$@"
