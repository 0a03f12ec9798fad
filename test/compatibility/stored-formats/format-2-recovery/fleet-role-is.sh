#!/bin/sh
# fleet-role-guards 1
#
# fleet-role-is.sh UNIT DATA_DIR
# fleet-role-is.sh server|agent ROLE_FILE [SERVER_DIR [JOIN_URL_FILE]]
#
# The ExecCondition of every systemd unit that can start k3s. The first form reads the role from the unit's ExecStart.
# The second form is used by format 1 drop-ins and by custom units and entrypoints. POSIX sh.
#
# Exit 0: start. Exit 1: skip the start; systemd neither marks the unit failed nor restarts it.
# Exit 255 (first form only): the check failed, and `Restart=always` retries it.

set -fu

role_dir=/etc/github-runner
config_dir=/etc/rancher/k3s

skip() {
  printf 'fleet-role: %s; not started\n' "$1" >&2
  exit 1
}

# True for a dangling symbolic link too.
is_there() {
  [ -e "$1" ] || [ -L "$1" ]
}

# Prints $1 with its whitespace trimmed and collapsed.
trim() {
  # shellcheck disable=SC2046 # word splitting is intended
  set -- $(printf '%s\n' "$1" | sed 's/[[:space:]]/ /g')
  printf '%s' "$*"
}

# Prints the trimmed content of file $1, or nothing if it does not exist. Fails if it exists but cannot be read.
read_file() {
  content=$(cat "$1" 2>/dev/null) || ! is_there "$1" || return 1
  trim "$content"
}

# The parent directories prove nothing: k3s creates db/etcd for SQLite too.
has_datastore() {
  [ -d "$server_dir/db/etcd/member/wal" ] || [ -f "$server_dir/db/state.db" ]
}

# Sets `role` from the unit's command line. Its name is not reliable: some tools use k3s.service for both roles.
read_unit_role() {
  command_line=$(systemctl show --property=ExecStart --value "$unit")
  if [ -z "$command_line" ]; then
    printf 'fleet-role: systemd reports no ExecStart for %s; not started\n' "$unit" >&2
    exit 255
  fi
  role=
  for word in ${command_line#*argv\[\]=}; do
    case $role:$word in
      :k3s | :*/k3s) role=unknown ;;
      unknown:-*) ;;
      unknown:*)
        role=$word
        break
        ;;
    esac
  done
}

# The checks that both forms share; $1 is the role file. Returns only for a server that passes them.
check_role_and_tombstone() {
  if is_there "$1"; then
    # An unreadable file allows neither role.
    named=$(read_file "$1")
    [ "$named" = "$role" ] || skip "the role of this host is '$named', and $unit starts k3s $role"
  fi
  [ "$role" = server ] || exit 0
  if is_there "$server_dir/db/etcd/tombstone"; then
    skip 'this server was removed from its cluster (etcd tombstone), and its datastore must not be used again'
  fi
}

skip_second_cluster() {
  skip "this server belongs to a cluster and has no datastore: k3s would start a second cluster. Mount its disk, or run \
fleet-role with mode: rejoin for this host. If k3s was reinstalled for a new cluster, remove fleet-role's files"
}

# First form. Without a datastore, k3s joins only if it has both a URL and a token; otherwise it creates a new cluster.
check_join_env() {
  ! has_datastore || return 0
  case $(cat "$role_dir/join.env" 2>/dev/null) in
    *K3S_URL=https://*K3S_TOKEN=?*) exit 0 ;;
  esac
  # The survivor of a recovery may not know its cluster ID yet.
  ! is_there "$role_dir/recovered" || skip_second_cluster
  if is_there "$role_dir/join.env" || is_there "$role_dir/cluster" || is_there "$server_dir/db.demoted"; then
    skip_second_cluster
  fi
}

# Prints the last value of the top-level key $1 in the k3s configuration files.
config_value() (
  set +f
  for file in "$config_dir/config.yaml" "$config_dir"/config.yaml.d/*.yaml "$config_dir"/config.yaml.d/*.yml; do
    sed -n "s/[[:space:]]#.*//; s/^[\"']\{0,1\}$1[\"']\{0,1\}[[:space:]]*://p" "$file" 2>/dev/null && echo
  done | sed "s/[[:space:]\"']//g; /^~\{0,1\}\$/d; /^null\$/d" | sed -n '$p'
)

# Whether k3s would find a non-empty token in its environment, its configuration or its command line.
has_token() {
  [ -z "$(trim "${K3S_TOKEN:-}")$(read_file "${K3S_TOKEN_FILE:-}")" ] || return 0
  [ -z "$(config_value token)$(read_file "$(config_value token-file)")" ] || return 0
  # systemd ends the command line with " ;".
  case $(systemctl show --property=ExecStart --value "${FLEET_ROLE_UNIT:-k3s.service}" 2>/dev/null) in
    *' --token='[!\ ]* | *' --token '[!\;]* | *' -t '[!\;]*) return 0 ;;
    *' --token-file='[!\ ]* | *' --token-file '[!\;]*) return 0 ;;
  esac
  return 1
}

# Second form. The join URL comes from file $1, or else from K3S_URL in the unit's environment.
check_join_url_file() {
  join_url=$(read_file "$1") || skip "$1 cannot be read"
  join_url=${join_url:-$(trim "${K3S_URL:-}")}
  pattern='https://([A-Za-z0-9_][A-Za-z0-9._-]*|\[[0-9A-Fa-f:.]+\])(:[1-9][0-9]{0,4})?([/?#][^ ]*)?'
  if [ -n "$join_url" ] && ! printf '%s\n' "$join_url" | grep -qxE "$pattern"; then
    skip "the join URL '$join_url' is not an https URL. Correct $1 or K3S_URL"
  fi
  ! has_datastore || return 0
  if [ -z "$join_url" ]; then
    cluster=$(read_file "${1%/*}/cluster") || cluster=unreadable
    [ -z "$cluster$(find "$server_dir/" -maxdepth 1 -name 'db.demoted*')" ] || skip_second_cluster
  elif [ -n "${FLEET_ROLE_UNIT:-}" ] && [ -z "${K3S_URL:-}" ]; then
    skip "$1 has a URL, but $unit has no K3S_URL: k3s would start a second cluster. Set K3S_URL in ${1%/*}/k3s.env"
  elif ! has_token; then
    skip "this server has no token to join $join_url: k3s would start a second cluster. Set K3S_TOKEN or \
K3S_TOKEN_FILE, or token in $config_dir/config.yaml"
  fi
}

[ -n "${2:-}" ] ||
  skip 'usage: fleet-role-is.sh server|agent ROLE_FILE [SERVER_DIR [JOIN_URL_FILE]], or fleet-role-is.sh UNIT DATA_DIR'

case $1 in
  server | agent)
    role=$1
    unit=${FLEET_ROLE_UNIT:-this service}
    server_dir=${3:-}
    check_role_and_tombstone "$2"
    [ -d "$server_dir" ] || skip "the server directory '$server_dir' does not exist. Check that its disk is mounted"
    [ -z "${4:-}" ] || check_join_url_file "$4"
    ;;
  *)
    unit=$1
    server_dir=$2/server
    read_unit_role
    # The k3s-.service drop-in also applies to units that start no node, such as a backup job.
    [ "$role" = server ] || [ "$role" = agent ] || exit 0
    check_role_and_tombstone "$role_dir/role"
    check_join_env
    ;;
esac
exit 0
