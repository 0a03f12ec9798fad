#!/bin/sh
# Functions that read a container from its host. Each prefixes its output with `$1`, the container's role. `flags`
# adds the word "definition", because its answer does not depend on the container's state.
# Needs setting-filters.sh.
# ROLE NAME CONTAINER:PATH: prints the first bytes of the archive from `docker cp`, or its whole error.
copied() { printf '%s copy %s %s\n' "$1" "$2" "$(archive_start "$3" 3>&1 | tr '\000\n' '  ')"; }
archive_start() { printf '%s' "$({ docker cp "$1" - | head -c 300 >&3; } 2>&1)"; }
args() { printf '%s\n' "$args"; }
is_missing() { docker cp "$1" - 2>&1 >/dev/null | grep -qiE 'could not find|no such container:path'; }
# ROLE CONTAINER:PATH: prints the node password, which is empty if there is none. Prints nothing after another error.
password() {
  value=$(docker cp "$2" - 2>/dev/null | tar -xOf - 2>/dev/null)
  if [ -n "$value" ] || is_missing "$2"; then echo "$1 password $value"; fi
}
# ROLE CONTAINER:ENTRYPOINT: prints `obeys` if the entrypoint has guards, and also `own` if it is fleet-role's. For
# another one with guards, it prints the critical flags. It prints `missing` if there is no such file.
guards() {
  script=$(docker cp "$2" - 2>/dev/null | head -c 200000 | tr -d '\000')
  case $script in
    '') ! is_missing "$2" || echo "$1 missing" ;;
    *'# fleet-role-guards '*) echo "$1 obeys"; echo "$1 own" ;;
    *'# fleet-role-guards'* | *"$ROLE_MOUNT"*tombstone* | *tombstone*"$ROLE_MOUNT"*)
      echo "$1 obeys"
      printf '%s\n' "$script" | find_critical_flags | sed "s/^/$1 /"
      ;;
  esac
}

# ROLE CONTAINER: prints the settings in the container's arguments, and then `inspected`.
flags() {
  args=$(docker inspect --format '{{range .Args}}{{println .}}{{end}}' "$2") &&
    { args | find_split_flags; args | find_taints; args | find_port; echo inspected; } | sed "s/^/$1 definition /"
}
