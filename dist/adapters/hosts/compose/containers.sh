#!/bin/sh
# A node's identity consists of its node password and its Tailscale state. If the two services have separate volumes,
# `copy_identity FROM TO` copies both through a pipe, never via the host's disk. It copies only newer files, so it is
# idempotent and never restores an old identity.
# `mtime` reads the eleven octal digits at byte 136 of the tar header from `docker cp`. A file with extended attributes
# has a two-block PAX header first.
# `make SERVICE [OPTION]` creates or updates the container of a service without starting it, and prints its ID.
make() {
  compose up --no-start --no-deps ${2:+"$2"} "$1" >&2 || return 1
  set -- "project=${project:?}" "service=$1" oneoff=False
  docker ps --all --quiet --filter "label=com.docker.compose.$1" --filter "label=com.docker.compose.$2" --filter "label=com.docker.compose.$3"
}
mtime() {
  header=$(docker cp "$1:$2" - 2>/dev/null | head -c 1536 | tr '\000\n' '  ')
  case $header in
    PaxHeaders*) header=$(printf '%s' "$header" | cut -c 1025-) ;;
  esac
  printf '%s' "$header" | cut -c 137-147
}
copy_identity() {
  for file in /etc/rancher/node/password /var/lib/tailscale/tailscaled.state; do
    [ "0$(mtime "$1" "$file")" -gt "0$(mtime "$2" "$file")" ] || continue
    folder=${file%/*}
    if ! docker cp "$2:$folder" - >/dev/null 2>&1; then
      empty=$(mktemp -d) && mkdir -p "$empty$folder" && tar -C "$empty" -cf - ".$folder" | docker cp - "$2:/"
      rm -r "$empty"
    fi
    docker cp --archive "$1:$folder/." - | docker cp --archive - "$2:$folder"
    [ "$(mtime "$1" "$file")" = "$(mtime "$2" "$file")" ] && continue
    echo "$folder could not be copied from the previous container" >&2
    exit 1
  done
}
