#!/bin/sh
# run_job ARGUMENT...: runs the container that writes to the local-path volumes. It outlives a run that is killed, so it
# has a fixed name, under which the next run ends it. Docker refuses that name for as long as the old container exists.
run_job() {
  job=${project:?}-fleet-role-volumes
  docker rm --force --volumes "$job" >/dev/null 2>&1
  docker run --name "$job" "$@"
  status=$?
  # If the next run has killed this container, the name is now that of its own.
  [ "$status" = 137 ] || docker rm --force --volumes "$job" >/dev/null 2>&1
  [ "$status" = 0 ] || exit "$status"
}
