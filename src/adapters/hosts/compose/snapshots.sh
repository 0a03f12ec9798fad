#!/bin/sh
# `from_container PATH TAR_OPTIONS` also works on a stopped container. A missing path is not an error.
from_container() {
  { errors=$({ { docker cp -L "$CONTAINER:$1" - || echo failed >&2; } | { tar "$2" - 2>/dev/null; cat >/dev/null; } >&3; } 2>&1); } 3>&1
  case $errors in
    *'Could not find'* | *'No such container:path'*) echo "$MISSING" ;;
    *failed) printf '%s\n' "$errors" | head -n 1 >&2; exit 1 ;;
  esac
}

# Prints each etcd-snapshot-dir in increasing precedence, and nothing else, because other settings may be secret.
find_snapshot_dir() {
  config=/etc/rancher/k3s/config.yaml
  setting() {
    text=$(from_container "$1" -xOf) || exit 1
    printf '%s\n' "$text" | sed -n 's/^ *["'\'']*etcd-snapshot-dir["'\'']*:/yaml /p'
  }
  setting $config
  names=$(from_container $config.d/. -tf) || exit 1
  printf '%s\n' "$names" | grep -E '^(\./)?[^/]*\.ya?ml$' | sort | while IFS= read -r name; do
    setting "$config.d/$name"
  done || exit 1
  args=$(docker inspect --format '{{range .Args}}{{println .}}{{end}}' "$CONTAINER") || exit 1
  printf '%s\n' "$args" | sed -n -e 's/^--etcd-snapshot-dir=/flag /p' -e '/^--etcd-snapshot-dir$/{n;s/^/flag /p;}'
}
