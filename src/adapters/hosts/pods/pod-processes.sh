#!/bin/sh
# Functions that find and stop the pods of the containerd at SOCKET.
# shellcheck disable=SC2046,SC2086 # Lists of process IDs are split into words.

matching() { grep -lsE "$1" /proc/[0-9]*/"$2" | cut -d/ -f3; }
shims() {
  for pid in $(matching '^containerd-shim' comm); do
    [ "$(readlink "/proc/$pid/ns/pid")" = "$(readlink /proc/self/ns/pid)" ] || continue
    case $(tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline") in
      *' -namespace k8s.io '*'-address '"$SOCKET"' '*) echo "$pid" ;;
    esac
  done
}
children() { [ $# = 0 ] || matching "^PPid:[[:space:]]+($(echo "$*" | tr ' ' '|'))$" status; }
tree() { while [ $# != 0 ]; do echo "$@"; set -- $(children "$@"); done; }
alive() { for pid in "$@"; do ! grep -qs '^State:[[:space:]]*[^ZX[:space:]]' "/proc/$pid/status" || echo "$pid"; done; }
await_exit() { for _ in 1 2 3 4 5 6 7 8 9 10; do [ -n "$(alive "$@")" ] || return 0; sleep 1; done; return 1; }
terminate() {
  [ $# != 0 ] || return 0
  all=$(tree "$@")
  kill "$@" 2>/dev/null
  await_exit $all && return 0
  kill -9 $(tree $(alive $all)) 2>/dev/null
  await_exit $all || { echo 'these pod processes could not be stopped:' $(alive $all) >&2; return 1; }
}

stop_pods() {
  terminate $(children $(shims)) || exit 1
  for shim in $(shims); do kill -9 "$shim"; done 2>/dev/null
  await_exit $(shims)
}
