#!/bin/sh
# fleet-role-guards 1
#
# node-entrypoint.sh server|agent [K3S_ARGUMENT]...
#
# Starts Tailscale and then k3s in the node's container, unless a guard prevents it. The guards read the role directory:
# `role` (server or agent), `join-url` (the server to join), `servers` (addresses to probe before a first bootstrap) and
# `cluster` (the cluster this server belongs to). Without `role`, both services may start; the other guards always
# apply. POSIX sh, limited to the tools in the rancher/k3s image.

set -fu

role_dir=/etc/github-runner
server_dir=/var/lib/rancher/k3s/server
config_dir=/etc/rancher/k3s
mesh_state=/var/lib/tailscale/tailscaled.state
resolv_conf=/etc/k3s-resolv.conf

service=${1:-}
join_key=${K3S_VPN_AUTH_JOIN_KEY:-}
login_server=${K3S_VPN_AUTH_CONTROL_SERVER_URL:-}
health_url=${K3S_MESH_SELF_HOSTED_HEALTH_URL:-}
mesh_pid=
k3s_pid=

say() {
  printf 'node-entrypoint: %s\n' "$1" >&2
}

# Sleeps $1 seconds in the background: a signal interrupts `wait`, but not a foreground command.
pause() {
  sleep "$1" &
  wait $!
}

# Signal handler: waits for k3s to shut down. All other processes end with PID 1.
stop() {
  [ -z "$k3s_pid" ] || kill "$k3s_pid" 2>/dev/null
  [ -z "$k3s_pid" ] || wait "$k3s_pid"
  exit 0
}

# Logs the reason and keeps running without k3s and Tailscale, so the restart policy has nothing to restart. Do not use
# `exec sleep`: PID 1 ignores signals that it has no handler for, so `docker stop` would time out.
idle() {
  say "$1; idle until this is resolved and the service is restarted"
  [ -z "$mesh_pid" ] || kill "$mesh_pid" 2>/dev/null
  while :; do
    pause 3600
  done
}

# Logs the reason and exits. The restart policy retries, which reads the files again.
refuse() {
  say "$1"
  exit 1
}

# Prints $1 with its whitespace trimmed and collapsed.
trim() {
  # shellcheck disable=SC2046 # word splitting is intended
  set -- $(printf '%s\n' "$1" | sed 's/[[:space:]]/ /g')
  printf '%s' "$*"
}

# Sets `words` to the trimmed content of file $1, empty if it does not exist. Fails if it exists but cannot be read.
read_words() {
  words=$(cat "$1" 2>/dev/null) || { [ ! -e "$1" ] && [ ! -L "$1" ]; } || return 1
  words=$(trim "$words")
}

# The parent directories prove nothing: k3s creates db/etcd for SQLite too.
has_datastore() {
  [ -d "$server_dir/db/etcd/member/wal" ] || [ -f "$server_dir/db/state.db" ]
}

# Whether this server has been an etcd member: it has an archived datastore, a recorded cluster ID or the record of a
# recovery, whose survivor may not know its cluster ID yet.
was_member() {
  [ ! -e "$role_dir/recovered" ] || return 0
  find "$server_dir" -maxdepth 1 -name 'db.demoted*' 2>/dev/null | grep -q . && return 0
  ! read_words "$role_dir/cluster" || [ -n "$words" ]
}

# Prints the last value of the top-level key $1 in the k3s configuration files.
config_value() (
  set +f
  for file in "$config_dir/config.yaml" "$config_dir"/config.yaml.d/*.yaml "$config_dir"/config.yaml.d/*.yml; do
    sed -n "s/[[:space:]]#.*//; s/^[\"']\{0,1\}$1[\"']\{0,1\}[[:space:]]*://p" "$file" 2>/dev/null && echo
  done | sed "s/[[:space:]\"']//g; /^~\{0,1\}\$/d; /^null\$/d" | sed -n '$p'
)

# Whether k3s would find a non-empty token in its environment or its configuration.
has_token() {
  [ -z "$(trim "${K3S_TOKEN:-}")" ] || return 0
  [ -z "$(config_value token)" ] || return 0
  grep -qs '[^[:space:]]' "${K3S_TOKEN_FILE:-/dev/null}" || grep -qs '[^[:space:]]' "$(config_value token-file)"
}

# Sets `join_url`, empty if there is none. An invalid URL never counts as empty, which could bootstrap a new cluster.
choose_join_url() {
  read_words "$role_dir/join-url" || idle "$role_dir/join-url cannot be read"
  join_url=$words
  if [ -z "$join_url" ] && [ "$service" = server ]; then
    join_url=${K3S_JOIN_SERVER_URL:-}
  elif [ -z "$join_url" ]; then
    join_url=${K3S_URL:-}
  fi
  join_url=$(trim "$join_url")
  [ -n "$join_url" ] || return 0
  pattern='https://([A-Za-z0-9_][A-Za-z0-9._-]*|\[[0-9A-Fa-f:.]+\])(:[1-9][0-9]{0,4})?([/?#][^ ]*)?'
  printf '%s\n' "$join_url" | grep -qxE "$pattern" ||
    idle "the join URL '$join_url' is not an https URL"
}

# Returns only if this service may start. Every call reads the files again, because they can change at any time.
guards() {
  [ -e "$role_dir/role" ] || [ ! -L "$role_dir/role" ] || idle "$role_dir/role is a dangling symbolic link"
  if [ -e "$role_dir/role" ]; then
    read_words "$role_dir/role" || words=
    [ "$words" = "$service" ] || idle "the role file contains '$words', not $service"
  fi
  if [ "$service" = server ] && [ -e "$server_dir/db/etcd/tombstone" ]; then
    idle "a tombstone shows that this server's etcd member was removed"
  fi
  choose_join_url
  if [ "$service" = agent ] || has_datastore; then
    return 0
  fi
  if [ -z "$join_url" ] && was_member; then
    refuse "this former etcd member has no datastore and no server to join: k3s would start a second cluster. Write the URL of a \
server of its cluster to $role_dir/join-url or set K3S_JOIN_SERVER_URL"
  fi
  if [ -n "$join_url" ] && ! has_token; then
    refuse "this server has no token to join $join_url: k3s would start a second cluster. Set K3S_TOKEN"
  fi
}

# Requests path $2 from server $1. kubectl is the only HTTPS client in the image.
get_raw() {
  KUBECONFIG=/dev/null kubectl --server="$1" --insecure-skip-tls-verify --token=none --request-timeout=5s \
    get --raw "$2" </dev/null 2>&1
}

# Before bootstrapping, probes the other servers for an existing cluster. Any response counts, including 401; only a
# connection failure does not. This server is not listening yet, so its own address may be in the list.
ask_before_first_bootstrap() {
  if [ "$service" = agent ] || [ -n "$join_url" ] || has_datastore || ! command -v kubectl >/dev/null; then
    return 0
  fi
  read_words "$role_dir/servers" || words=
  for address in ${words:-${K3S_TLS_SAN_LIST:-}}; do
    case $address in
      *:*) address="[$address]" ;;
    esac
    answer=$(get_raw "https://$address:${K3S_API_PORT:-6443}" /ping) || case $answer in
      *'nable to connect to the server'* | *'he connection to the server'*) continue ;;
    esac
    refuse "a cluster responds at $address and this server has no server to join: k3s would start a second cluster. \
Write the URL of a server of that cluster to $role_dir/join-url or set K3S_JOIN_SERVER_URL"
  done
}

# A joining server exits if the join host does not resolve, and tailnet DNS becomes available some time after the node
# gets its address. Agents retry by themselves, and a server with a datastore does not need the join host.
await_join_host() {
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
    guards
    if [ "$service" = agent ] || [ -z "$join_url" ] || has_datastore; then
      return 0
    fi
    host=${join_url#https://}
    host=${host%%[:/?#]*}
    case $host in
      \[*) return 0 ;;
      *[!0-9.]*) ! nslookup "$host" 2>/dev/null | grep -q '^Name:' || return 0 ;;
      *) return 0 ;;
    esac
    pause 2
  done
}

# Starts tailscaled and waits for an address. Logs in only if the saved state requires it, because a join key may be
# single-use. Without `--reset`, the login fails unless it repeats every setting that k3s has made.
join_mesh() {
  tailscaled --state="$mesh_state" >&2 &
  mesh_pid=$!
  while :; do
    case $(tailscale status --json 2>/dev/null) in
      *'"BackendState": "Running"'*)
        # shellcheck disable=SC2046 # one address per line; the first is used
        set -- $(tailscale ip 2>/dev/null)
        mesh_address=${1:-}
        [ -z "$mesh_address" ] || return 0
        ;;
      *'"BackendState": "NeedsLogin"'* | *'"BackendState": "Stopped"'*)
        [ -n "$join_key" ] || refuse "Tailscale is not logged in and there is no key: set K3S_VPN_AUTH_JOIN_KEY"
        tailscale up --reset --authkey="$join_key" --timeout=30s ${login_server:+--login-server="$login_server"} >&2 &
        wait $!
        ;;
    esac
    kill -0 "$mesh_pid" 2>/dev/null || refuse "tailscaled exited before this node got an address"
    pause 1
    guards
  done
}

# Removes the previous kubeconfig, so that a tool waiting for the file does not read a stale one.
announce() {
  rm -f "${K3S_KUBECONFIG_OUTPUT:-$config_dir/k3s.yaml}" 2>/dev/null
  echo 'Starting k3s'
}

# Starts k3s on the mesh. The arguments added here follow the user's and take precedence. k3s replaces this shell,
# except with self-hosted Headscale: see `start_off_mesh`.
start_on_mesh() {
  printf 'nameserver 100.100.100.100\n' >"$resolv_conf" || refuse "$resolv_conf cannot be written"
  set -- "$@" --node-ip "$mesh_address" --resolv-conf "$resolv_conf"
  if [ -n "$join_key" ]; then
    set -- "$@" --vpn-auth "name=tailscale,joinKey=$join_key${login_server:+,controlServerURL=$login_server}"
  fi
  if [ -n "$join_url" ]; then
    set -- "$@" --server "$join_url"
  elif [ "$service" = server ] && [ "${K3S_DATASTORE:-etcd}" != sqlite ]; then
    set -- "$@" --cluster-init
  fi
  announce
  [ -n "$health_url" ] || exec k3s "$service" "$@"
  k3s "$service" "$@" &
  k3s_pid=$!
  wait "$k3s_pid"
  say "k3s exited with status $?"
  k3s_pid=
}

# Whether there is a join key and Headscale responds. The image's wget lacks HTTPS, so kubectl is the fallback.
mesh_is_ready() {
  [ -n "$join_key" ] || return 1
  wget -q -T 5 -O /dev/null "$health_url" 2>/dev/null && return 0
  address=${health_url#*://}
  address=${address%%/*}
  path=${health_url#*"$address"}
  get_raw "${health_url%%://*}://$address" "${path:-/}" >/dev/null
}

# With cgroup v2, a group that contains processes cannot delegate controllers. k3s handles this only as PID 1.
leave_root_cgroup() {
  if [ "$$" -ne 1 ] || ! [ -f /sys/fs/cgroup/cgroup.subtree_control ]; then
    return 0
  fi
  mkdir -p /sys/fs/cgroup/init
  while read -r process; do
    echo "$process" >/sys/fs/cgroup/init/cgroup.procs
  done </sys/fs/cgroup/cgroup.procs 2>/dev/null
  read -r controllers </sys/fs/cgroup/cgroup.controllers
  for controller in $controllers; do
    echo "+$controller" >/sys/fs/cgroup/cgroup.subtree_control
  done 2>/dev/null
}

# With self-hosted Headscale, the bootstrap server runs k3s off the mesh (on SQLite if it has no datastore) until
# Headscale responds. This shell stays to restart k3s on the mesh. A joining server only waits.
start_off_mesh() {
  leave_root_cgroup
  until mesh_is_ready; do
    guards
    if [ -n "$join_url" ] && ! has_datastore; then
      pause 5
      continue
    fi
    announce
    k3s server "$@" &
    k3s_pid=$!
    ready=
    while [ -z "$ready" ] && kill -0 "$k3s_pid" 2>/dev/null; do
      pause 5
      ! mesh_is_ready || ready=yes
    done
    kill "$k3s_pid" 2>/dev/null
    wait "$k3s_pid"
    say "k3s exited with status $?"
    k3s_pid=
    # Headscale may have been served by the k3s process that just exited.
    [ -z "$ready" ] || return 0
  done
}

case $service in
  server | agent) shift ;;
  *) refuse "usage: node-entrypoint.sh server|agent [K3S_ARGUMENT]..." ;;
esac
# An override that replaces `entrypoint` keeps the `command` of the service, which may repeat the role.
[ "${1:-}" != "$service" ] || shift
trap stop TERM INT

guards
if [ "$service" = server ]; then
  for name in ${K3S_TLS_SAN_LIST:-}; do
    set -- "$@" --tls-san "$name"
  done
  [ -z "$health_url" ] || start_off_mesh "$@"
else
  health_url=
fi
join_mesh
while :; do
  await_join_host
  ask_before_first_bootstrap
  guards
  start_on_mesh "$@"
  pause 5
done
