import { quote } from './remote-command.js';

// k3s units have KillMode=process, so pods outlive k3s. Its containerd does not, so they are found through their shims.

export const K3S_CONTAINERD = '/run/k3s/containerd/containerd.sock';

/** `shims` prints the Kubernetes shims of the containerd at `socket`, except those of a k3s in a container. */
export function podFunctions(socket: string): string {
  return `matching() { grep -lsE "$1" /proc/[0-9]*/"$2" | cut -d/ -f3; }
shims() {
  for pid in $(matching '^containerd-shim' comm); do
    [ "$(readlink "/proc/$pid/ns/pid")" = "$(readlink /proc/self/ns/pid)" ] || continue
    case $(tr '\\0' ' ' 2>/dev/null <"/proc/$pid/cmdline") in
      *' -namespace k8s.io '*'-address '${quote(socket)}' '*) echo "$pid" ;;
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
`;
}

/** Stops every pod, with ten seconds of grace. */
export function stopPodsScript(socket: string): string {
  return `${podFunctions(socket)}terminate $(children $(shims)) || exit 1
for shim in $(shims); do kill -9 "$shim"; done 2>/dev/null
await_exit $(shims)`;
}

/**
 * Stops kube-vip and removes the control plane's virtual address, which a killed kube-vip leaves on its interface. The
 * address is read from the running process and from the manifests in `$1`, the data directory. An interface's primary
 * address is never removed.
 */
export function releaseVirtualAddressScript(socket: string): string {
  return `${podFunctions(socket)}addresses=$(
  grep -rls cp_enable "$1/agent/pod-manifests/" "$1/server/manifests/" | while IFS= read -r file; do
    tr -d "\\"' \\r" <"$file" | tr '\\n' , | grep -oE 'name:(vip_)?address,+value:[0-9a-f.:]+' | sed 's/.*value://'
  done
)
for process in $(children $(shims)); do
  variables=$(tr '\\0' '\\n' 2>/dev/null <"/proc/$process/environ")
  printf '%s\\n' "$variables" | grep -qx cp_enable=true || continue
  addresses="$addresses $(printf '%s\\n' "$variables" | sed -n 's/^vip_//; s/^address=//p' | tr , ' ')"
  terminate "$process" || exit 1
done
for address in $addresses; do
  ip -o addr show | while read -r _ device _ network flags; do
    case "$network $flags" in
      "$address/32 "* | "$address/128 "* | "$address/"*secondary*) ip addr del "$network" dev "$device" || exit 1 ;;
    esac
  done || exit 1
done
`;
}
