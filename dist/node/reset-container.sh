#!/bin/sh
# reset-container.sh SECONDS SERVER_DIR BACKUP ENTRYPOINT...
#
# The first process of the one-off container in which `fleet-role recover` resets a Compose server. Only the service's
# entrypoint knows k3s's flags, and it may accept no arguments. So this script takes the place of the k3s binary in the
# container, runs the entrypoint, and turns its call of `k3s server` into a reset.

set -u

work=/fleet-role-reset

if [ "${0##*/}" != reset-container.sh ]; then
  if [ "${0##*/} ${1:-}" != 'k3s server' ]; then
    # kubectl is a link to k3s, which selects the program by its name.
    [ -e "$work/${0##*/}" ] || ln -s k3s "$work/${0##*/}"
    exec "$work/${0##*/}" "$@"
  fi
  sh "$FLEET_ROLE_SCRIPTS/recover-datastore.sh" reset "$FLEET_ROLE_SERVER" "$FLEET_ROLE_BACKUP" "$work/k3s" "$@"
  exit
fi

seconds=$1
export FLEET_ROLE_SCRIPTS="${0%/*}" FLEET_ROLE_SERVER="$2" FLEET_ROLE_BACKUP="$3"
finished=$2/$3/reset-finished
shift 3
[ ! -e "$finished" ] || exit 0
if ! { k3s=$(command -v k3s) && mkdir "$work" && cp "$k3s" "$work/k3s" && rm "$k3s" && cp "$0" "$k3s" && chmod 755 "$k3s"; }; then
  echo 'fleet-role: the k3s binary cannot be replaced in a one-off container. It must be on the PATH, and not read-only' >&2
  exit 1
fi

"$@" &
entrypoint=$!
while kill -0 "$entrypoint" 2>/dev/null && [ ! -e "$finished" ]; do
  seconds=$((seconds - 1))
  if [ "$seconds" -lt 0 ]; then
    echo 'fleet-role: the reset did not finish within step-timeout' >&2
    exit 1
  fi
  sleep 1
done
[ -e "$finished" ] && sync "${finished%/*}"
