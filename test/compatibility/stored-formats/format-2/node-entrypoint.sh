#!/bin/sh
# node-entrypoint.sh server|agent [K3S_ARGUMENT]...
#
# Starts Tailscale in the node's own container, then k3s, unless a guard says that this node must not start. The role
# directory decides: `role` holds server or agent, `join-url` the server that this node joins through, `servers` whom to
# ask whether there is a cluster already. Without `role` both services start; the other guards hold whatever it says.
# POSIX sh, with only what the image rancher/k3s has.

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

# Waits $1 seconds. In the background, because a shell runs its traps only between commands and `wait` ends at once.
pause() {
  sleep "$1" &
  wait $!
}

# Asked to stop: k3s gets its time. Everything else ends with the first process of the container.
stop() {
  [ -z "$k3s_pid" ] || kill "$k3s_pid" 2>/dev/null
  [ -z "$k3s_pid" ] || wait "$k3s_pid"
  exit 0
}

# Says why and stays up without k3s and Tailscale, so that no restart policy brings this service back. Never `exec
# sleep`: PID 1 gets only the signals that it handles, so `docker stop` would run into its timeout and kill it.
idle() {
  say "$1; idle until that changes and the service is restarted"
  [ -z "$mesh_pid" ] || kill "$mesh_pid" 2>/dev/null
  while :; do
    pause 3600
  done
}

# Says why and ends: the restart policy tries again, which reads the files again.
refuse() {
  say "$1"
  exit 1
}

# Sets `words` to those of file $1 with one space between them, to nothing without a file. Fails when it cannot be read.
read_words() {
  words=$(cat "$1" 2>/dev/null) || [ ! -e "$1" ] || return 1
  # shellcheck disable=SC2046 # splitting is what it is for
  set -- $(printf '%s\n' "$words" | sed 's/[[:space:]]/ /g')
  words=$*
}

# What k3s would start from. The directories around it prove nothing: k3s makes db/etcd for SQLite too.
has_datastore() {
  [ -d "$server_dir/db/etcd/member/wal" ] || [ -f "$server_dir/db/state.db" ]
}

# Whether this server was a member: a datastore was set aside, or fleet-role wrote down the cluster that it saw it in.
was_member() {
  find "$server_dir" -maxdepth 1 -name 'db.demoted*' 2>/dev/null | grep -q . && return 0
  ! read_words "$role_dir/cluster" || [ -n "$words" ]
}

# Whether k3s would find a token. An empty one is none.
has_token() {
  [ -z "${K3S_TOKEN:-}" ] || return 0
  [ ! -s "${K3S_TOKEN_FILE:-}" ] || return 0
  grep -rqsE "^[\"']?token(-file)?[\"']?:[[:space:]]*[\"']?[^\"'#[:space:]]" "$config_dir/config.yaml" "$config_dir/config.yaml.d"
}

# Sets `join_url`, empty for none. A bad one is never taken as none: this node has one to join.
choose_join_url() {
  read_words "$role_dir/join-url" || idle "$role_dir/join-url cannot be read"
  join_url=$words
  if [ -z "$join_url" ] && [ "$service" = server ]; then
    join_url=${K3S_JOIN_SERVER_URL:-}
  elif [ -z "$join_url" ]; then
    join_url=${K3S_URL:-}
  fi
  [ -n "$join_url" ] || return 0
  printf '%s\n' "$join_url" | grep -qxE 'https://([A-Za-z0-9][A-Za-z0-9._-]*|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?/?' ||
    idle "the join URL '$join_url' is no https URL"
}

# Returns only when this service may start. Nothing is remembered between two calls: the files may change in between.
guards() {
  if [ -e "$role_dir/role" ]; then
    read_words "$role_dir/role" || words=
    [ "$words" = "$service" ] || idle "role names '$words', not $service"
  fi
  if [ "$service" = server ] && [ -e "$server_dir/db/etcd/tombstone" ]; then
    idle "tombstone says this server's etcd member was removed"
  fi
  choose_join_url
  if [ "$service" = agent ] || has_datastore; then
    return 0
  fi
  if [ -z "$join_url" ] && was_member; then
    refuse "this server was a member and has no server to join: k3s would start a second cluster. Write the URL of a \
server of its cluster to $role_dir/join-url or set K3S_JOIN_SERVER_URL"
  fi
  if [ -n "$join_url" ] && ! has_token; then
    refuse "this server is to join $join_url and has no token: k3s would start a cluster of its own. Set K3S_TOKEN"
  fi
}

# kubectl as a plain HTTP client, for the image has no other that speaks https: asks server $1 for path $2.
get_raw() {
  KUBECONFIG=/dev/null kubectl --server="$1" --insecure-skip-tls-verify --token=none --request-timeout=5s \
    get --raw "$2" </dev/null 2>&1
}

# A server that would bootstrap asks the others first whether there is a cluster. Its own address does not answer yet.
# A refusal (401 and the like) is an answer; only what kubectl calls no connection is none.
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
    refuse "a cluster answers at $address and this server has no server to join: k3s would start a second cluster. \
Write the URL of a server of that cluster to $role_dir/join-url or set K3S_JOIN_SERVER_URL"
  done
}

# k3s gives up at once where the name of the server that it joins has no address, and a tailnet's names come a while
# after the address of this node. An agent asks again by itself, and a server with a datastore is a member already.
await_join_host() {
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
    guards
    if [ "$service" = agent ] || [ -z "$join_url" ] || has_datastore; then
      return 0
    fi
    host=${join_url#https://}
    host=${host%%[:/]*}
    case $host in
      \[*) return 0 ;;
      *[!0-9.]*) ! nslookup "$host" 2>/dev/null | grep -q '^Name:' || return 0 ;;
      *) return 0 ;;
    esac
    pause 2
  done
}

# Starts tailscaled and waits for an address. Logs in only when the state on disk does not: a join key may be for one
# use. `--reset`: the login fails when it does not name every setting that k3s has made.
join_mesh() {
  tailscaled --state="$mesh_state" >&2 &
  mesh_pid=$!
  while :; do
    case $(tailscale status --json 2>/dev/null) in
      *'"BackendState": "Running"'*)
        # shellcheck disable=SC2046 # the first of the addresses, one a line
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
    kill -0 "$mesh_pid" 2>/dev/null || refuse "tailscaled has ended and left this node without an address"
    pause 1
    guards
  done
}

# Whoever waits for the kubeconfig must not be given the one of the last start.
announce() {
  rm -f "${K3S_KUBECONFIG_OUTPUT:-$config_dir/k3s.yaml}" 2>/dev/null
  echo 'Starting k3s'
}

# Starts k3s on the mesh with the user's arguments and then ours, which win. This process becomes k3s, except where it
# has to stay: see `start_off_mesh`.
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
  say "k3s has ended with status $?"
  k3s_pid=
}

# Whether the mesh can be joined: a key is there and Headscale answers. wget has no https in this image, kubectl has.
mesh_is_ready() {
  [ -n "$join_key" ] || return 1
  wget -q -T 5 -O /dev/null "$health_url" 2>/dev/null && return 0
  address=${health_url#*://}
  address=${address%%/*}
  path=${health_url#*"$address"}
  get_raw "${health_url%%://*}://$address" "${path:-/}" >/dev/null
}

# With cgroup v2 a group that has processes of its own cannot hand out controllers. k3s sees to that only as PID 1.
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

# The bootstrap server of a cluster that runs its own Headscale starts k3s off the mesh, on SQLite where there is no
# datastore yet, until Headscale answers. The container stays up with it, so this shell does too. A server that is to
# join others starts nothing of its own before.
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
    say "k3s has ended with status $?"
    k3s_pid=
    # Headscale may have been served by the k3s that has just ended.
    [ -z "$ready" ] || return 0
  done
}

case $service in
  server | agent) shift ;;
  *) refuse "usage: node-entrypoint.sh server|agent [K3S_ARGUMENT]..." ;;
esac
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
