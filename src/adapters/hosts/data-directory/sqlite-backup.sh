#!/bin/sh
# Stops k3s and backs up its datastore. Until the caller clears the EXIT trap, any exit starts k3s again with START.
# The caller defines `stop_k3s`, `is_stopped`, and `datastore`, which runs an operation of sqlite-copy.sh. EARLIER is
# `keep` or `prune`, for the earlier backups.

# When the script is ended early, its process group gets SIGTERM, and SIGKILL a second later. The start therefore
# needs a group of its own. macOS has no setsid.
resume() {
  setsid=$(command -v setsid) || set -m
  ${setsid:+"$setsid"} sh -c "$START" &
  wait $!
}

# A signal interrupts `wait`, but not a foreground command.
interruptibly() {
  "$@" &
  wait $! || exit 1
}

stamp=$(date -u +%Y%m%dT%H%M%SZ)
datastore check "$stamp" || exit 1
trap 'resume </dev/null >/dev/null 2>&1' EXIT
trap 'exit 1' HUP PIPE TERM
interruptibly stop_k3s
# A container that copies can outlive this script, and k3s would then write to the files. So it must not publish them.
interruptibly datastore copy "$stamp"
if ! is_stopped; then
  echo 'The SQLite datastore was not backed up: k3s was started during the copy' >&2
  exit 1
fi
interruptibly datastore publish "$stamp" "$EARLIER"
