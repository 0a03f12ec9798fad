#!/bin/sh
# Functions that run in the data directory, under `set -e`. Needs directories.sh.
pods() { for pod in "$STATIC_PODS"/*; do [ ! -f "$pod" ] || printf '%s\n' "${pod##*/}"; done; }
is_listed() { wanted=$1; shift; for each in "$@"; do [ "$each" != "$wanted" ] || return 0; done; return 1; }
is_mounted_pod() { is_mount "$STATIC_PODS" || is_mount "$STATIC_PODS/$1"; }
# A link, or a directory with mounts in it, is supplied by the operator.
is_supplied() { [ -L "$1" ] || is_mount "$1" || grep -qsF " $(pwd -P)/$1/" /proc/self/mountinfo; }

# `$1` is `archive` if the input is one, or else `empty`. The other arguments are the static pods to leave out.
install_manifests() {
  umask 077
  stage=.fleet-role-incoming
  rm -rf $stage
  trap 'rm -rf $stage' EXIT
  mkdir -m 700 $stage
  [ "$1" = empty ] || tar -C $stage -xpf -
  # A manifest may contain a Secret that only the mode of a parent directory protects on the peer.
  chmod -R go= $stage
  shift
  # A new member starts with the whole server role, whatever level an earlier one had.
  set_aside "$REGRADE_LEVEL" "$REGRADE_LEVEL.demoted"
  mkdir -p "$stage/$MANIFESTS" server "$STATIC_PODS"
  if ! is_supplied "$MANIFESTS"; then
    rmdir "$MANIFESTS" 2>/dev/null || set_aside "$MANIFESTS" "$MANIFESTS.demoted"
    mv "$stage/$MANIFESTS" "$MANIFESTS"
  fi
  is_supplied "$STATIC_PODS" || for pod in "$stage/$STATIC_PODS"/*; do
    name=${pod##*/}
    if [ ! -f "$pod" ] || is_listed "$name" "$@" || cmp -s "$pod" "$STATIC_PODS/$name"; then continue; fi
    set_aside "$STATIC_PODS/$name" "$STATIC_PODS.demoted/$name"
    mv "$pod" "$STATIC_PODS"/
  done
}

record_agent_pods() {
  mkdir -p agent
  [ -e "$AGENT_PODS" ] || { pods >"$AGENT_PODS.new"; mv "$AGENT_PODS.new" "$AGENT_PODS"; }
}

# The arguments are the static pods to keep. Every server has a manifests directory, so that is moved last.
set_manifests_aside() {
  [ -e "$AGENT_PODS" ] || [ -e "$MANIFESTS" ] || exit 0
  umask 077
  is_supplied "$STATIC_PODS" || pods | while IFS= read -r name; do
    if is_listed "$name" "$@" || grep -qsxF -e "$name" "$AGENT_PODS"; then
      # A kube-vip for the control plane never belongs on an agent.
      grep -A 1 cp_enable "$STATIC_PODS/$name" | grep -q true || continue
    fi
    set_aside "$STATIC_PODS/$name" "$STATIC_PODS.demoted/$name"
  done
  is_supplied "$MANIFESTS" && exit 0
  set_aside "$MANIFESTS" "$MANIFESTS.demoted"
  rm -f "$AGENT_PODS"
}

# Prints nothing if neither directory exists. Links are followed, because their targets are not copied. Mounted
# static pods, such as the collection's Headscale, belong to their host.
archive_manifests() {
  [ ! -d "$MANIFESTS" ] || set -- "$MANIFESTS"
  for pod in "$STATIC_PODS"/*; do [ ! -f "$pod" ] || is_mounted_pod "${pod##*/}" || set -- "$@" "$pod"; done
  [ $# = 0 ] || tar -chf - "$@"
}

pods_matching() {
  pods | while IFS= read -r name; do is_mounted_pod "$name" || ! grep -qE -e "$1" "$STATIC_PODS/$name" || printf '%s\n' "$name"; done
}

print_if_linked_or_mounted() {
  if [ -L "$1" ] || is_mount "$1"; then echo "$1"; fi
}
