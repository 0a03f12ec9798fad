#!/bin/sh
# Functions that reach the role directory as a node does. The caller sets `source`, which is what the services mount,
# and defines `helper`, which runs a temporary container of the node's image: `helper MOUNT ARGUMENT_OF_SH...`.

# VOLUME KEY: Compose takes over a volume that has its labels. A volume that exists stays as it is.
create_volume() {
  docker volume create --label "com.docker.compose.project=${project:?}" --label "com.docker.compose.volume=$2" "$1" >/dev/null
}

# LIST_SCRIPT: prints the files of the volume. A mount would create a missing volume, so that is listed as empty.
list_volume() {
  volumes=$(docker volume ls --quiet) || exit 1
  if printf '%s\n' "$volumes" | grep -qxF "${source:?}"; then
    helper "$source:$ROLE_MOUNT:ro" -c "$1" sh "$ROLE_MOUNT" "in $source "
  else
    echo "in $source listed"
  fi
}

# CONTAINER PATH: a container that is not running mounts the directory anew when it starts, as a temporary one does.
read_file() {
  if [ -n "$1" ]; then
    docker exec "$1" cat "$2" 2>/dev/null && return
    [ "$(docker inspect --format '{{.State.Status}}' "$1")" != running ] || return 1
  fi
  helper "$source:$ROLE_MOUNT:ro" -c "cat $2"
}

# await_file CONTAINER NAME TEXT: waits until the container reads TEXT from a file. CONTAINER is empty if none is up. On
# a Mac, the host writes fleet-role.d and a virtual machine reads it, possibly from a cache.
await_file() {
  tries=0
  until text=$(read_file "$1" "$ROLE_MOUNT/$2") && [ "$text" = "$3" ]; do
    tries=$((tries + 1))
    if [ "$tries" = 15 ]; then
      echo "${1:+The container }${1:-A new container} does not see the change to the file $2. $UNSEEN_FIX" >&2
      exit 1
    fi
    sleep 1
  done
}
