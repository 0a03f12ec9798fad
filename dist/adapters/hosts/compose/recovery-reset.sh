#!/bin/sh
# Functions for the container that resets the cluster. DIRECTORY is its role directory.
container=${project:?}-$RESET_JOB

remove_container() {
  ! docker inspect "$container" >/dev/null 2>&1 || docker rm --force --volumes "$container" >/dev/null || exit 1
}

end_reset() {
  remove_container
  rm -rf "$DIRECTORY"
}

# `$1` names the backup. The caller defines `launch`, which starts the container.
run_reset() {
  case $(docker inspect --format '{{.State.Running}} {{.Args}}' "$container" 2>/dev/null) in
    true*"$1"*) ;;
    *)
      remove_container
      mkdir -p "$DIRECTORY" && echo server >"$DIRECTORY/role" || exit 1
      for script in "$HOST_DIRECTORY"/*.sh; do [ ! -f "$script" ] || cp -p "$script" "$DIRECTORY"/ || exit 1; done
      launch
      ;;
  esac
  status=$(docker wait "$container") || exit 1
  if [ "$status" != 0 ]; then docker logs --tail 100 "$container" >&2; exit 1; fi
  end_reset
}
