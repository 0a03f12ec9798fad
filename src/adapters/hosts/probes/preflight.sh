#!/bin/sh
# `$1` is the data directory and `$2` the k3s binary, or empty. Needs token-digest.sh.
path=$1/$ETCD_DIRECTORY
until [ -d "$path" ] || [ "$path" = . ]; do path=$(dirname "$path"); done
printf 'path %s\n' "$path"
printf 'disk %s\n' "$(df -Pk "$path" 2>&1 | tail -n 1)"
{
  du -k "$1/$ETCD_DATABASE" || du -ckL "$1/$SQLITE_DATABASE" "$1/$SQLITE_DATABASE-wal"
} 2>/dev/null | sed -n '$s/^/datastore /p'
[ -z "$2" ] || printf 'version %s\n' "$("$2" --version 2>&1 | head -n 1)"
[ -e /sys/fs/cgroup/cgroup.controllers ] || echo 'cgroup v1'
for name in token agent-token; do [ ! -r "$1/server/$name" ] || token_digest $name <"$1/server/$name"; done
