#!/bin/sh
# await_role CONTAINER ROLE: waits until the container reads ROLE from its role file. On a Mac, the host writes that
# file and a virtual machine reads it, possibly from a cache.
await_role() {
  file=/etc/github-runner/role
  tries=0
  while [ "$tries" -lt 15 ]; do
    if role=$(docker exec "$1" cat "$file" 2>/dev/null || read_stopped "$1" "$file") && [ "$role" = "$2" ]; then
      return 0
    fi
    tries=$((tries + 1))
    sleep 1
  done
  echo "the container $1 does not see the change to fleet-role.d/role. Check that $PWD is shared with Docker, and restart the container" >&2
  return 1
}

# A container that is not running mounts the directory anew when it starts, as this temporary one does.
# The containerd image store drops the container's own image when its name is rebuilt.
read_stopped() {
  for image in $(docker inspect --format '{{if ne .State.Status "running"}}{{.Image}} {{.Config.Image}}{{end}}' "$1"); do
    docker run --rm --pull never --network none --volumes-from "$1" --entrypoint cat "$image" "$2" && return 0
  done
  return 1
}
