#!/bin/sh
# Usage: node-entrypoint.sh server|agent. Behaves like the entrypoint of exadev.github_runner 4.29.5.
set -u
role=$1
role_dir=${FLEET_ROLE_DIR:-/etc/github-runner}
server_dir=/var/lib/rancher/k3s/server
kubeconfig=/var/lib/rancher/k3s/admin-kubeconfig.yaml

# Never exits: the restart policy would start it again.
idle() {
  echo "blocked: $1" >&2
  trap 'exit 0' TERM INT
  while :; do
    sleep 3600 &
    wait $!
  done
}

# Copies the admin kubeconfig to the volume that kubeconfig-mirror reads.
publish() {
  to=/var/lib/github-runner-kubeconfig/kubeconfig.yaml
  while sleep 2; do
    [ ! -s $kubeconfig ] || cmp -s $kubeconfig $to || { install -m 644 $kubeconfig $to.new && mv $to.new $to; }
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
  set -- server --write-kubeconfig="$kubeconfig" --disable=traefik --write-kubeconfig-mode=644
  [ "${K3S_NETWORK_POLICY_ENFORCED:-}" = true ] || set -- "$@" --disable-network-policy
  set -- "$@" --kubelet-arg="kube-reserved=cpu=$K3S_KUBE_RESERVED_CPU,memory=$K3S_KUBE_RESERVED_MEMORY"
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
  publish &
else
  set -- agent
fi
for taint in ${K3S_NODE_TAINTS:-}; do set -- "$@" --node-taint "$taint"; done
for label in ${K3S_NODE_LABELS:-}; do set -- "$@" --node-label "$label"; done
exec k3s "$@"
