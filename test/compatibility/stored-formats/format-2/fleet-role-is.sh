#!/bin/sh
# fleet-role-guards 1
#
# fleet-role-is.sh UNIT DATA_DIR
#
# The ExecCondition of every systemd unit that may start k3s. Exit 0: start. Exit 1: skip the start; systemd then neither
# calls the unit failed nor tries again. Exit 255: failed, which `Restart=always` tries again. POSIX sh.

set -fu

unit=${1:-}
server_dir=${2:-}/server
role_dir=/etc/github-runner

skip() {
  printf 'fleet-role: %s; not started\n' "$1" >&2
  exit 1
}

is_there() {
  [ -e "$1" ] || [ -L "$1" ]
}

# What the unit would really start counts, not its name: somebody may have put an older one back.
command_line=$(systemctl show --property=ExecStart --value "$unit")
if [ -z "$command_line" ]; then
  printf 'fleet-role: systemd does not say what %s starts; not started\n' "$unit" >&2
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
case $role in
  server | agent) ;;
  # A unit that only has a name like ours.
  *) exit 0 ;;
esac

if is_there "$role_dir/role"; then
  # A file that cannot be read names nobody.
  named=$(cat "$role_dir/role" 2>/dev/null)
  [ "$named" = "$role" ] || skip "the role of this host is '$named', and $unit starts k3s $role"
fi

[ "$role" = server ] || exit 0

if is_there "$server_dir/db/etcd/tombstone"; then
  skip 'this server was taken out of its cluster, and its datastore must not come back'
fi

# What k3s would start from. The directories around it prove nothing: k3s makes db/etcd for SQLite too.
if [ -d "$server_dir/db/etcd/member/wal" ] || [ -f "$server_dir/db/state.db" ]; then
  exit 0
fi

# Without a datastore k3s joins only with a URL and a token, and starts a cluster of its own with less.
case $(cat "$role_dir/join.env" 2>/dev/null) in
  *K3S_URL=https://*K3S_TOKEN=?*) exit 0 ;;
esac
if is_there "$role_dir/join.env" || is_there "$role_dir/cluster" || is_there "$server_dir/db.demoted"; then
  skip "this server belongs to a cluster and has no datastore: k3s would start a second cluster. Mount its disk, or run \
fleet-role with mode: rejoin for this host"
fi
exit 0
