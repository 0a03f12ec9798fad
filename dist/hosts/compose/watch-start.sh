#!/bin/sh
# watch_start CONTAINER fails if a container that was just started keeps exiting. A single exit only prolongs the watch.
watch_start() {
  second=0
  restarts=0
  while [ "$second" -lt $((4 + 8 * restarts)) ]; do
    sleep 1
    second=$((second + 1))
    restarts=$(docker inspect --format '{{.RestartCount}}' "$1") || return 1
    if [ "$restarts" -ge 3 ]; then
      echo "the k3s container keeps exiting after its start. Run \"docker logs $1\" for details" >&2
      return 1
    fi
  done
}
