#!/bin/sh
# Functions that reach the files of a server that is not running. They run in the project directory.

# variable CONTAINER NAME
variable() { docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' "$1" | sed -n "s/^$2=//p"; }
helper() { docker run --rm --pull never --network none --user 0 --entrypoint /bin/sh "$@"; }

# in_container CONTAINER ACCESS IMAGE ARGUMENT...
in_container() {
  volumes=$1$2 access=$2 output=$(variable "$1" K3S_KUBECONFIG_OUTPUT)
  shift 2
  with_kubeconfigs --volumes-from "$volumes" "$@" "admin:${output:-$ADMIN_KUBECONFIG}"
}

# in_volume SOURCE ACCESS IMAGE ARGUMENT...: for a server without a container. The kubeconfig is the collection's.
in_volume() {
  # Docker would create a missing source.
  case $1 in /*) ls -d "$1" ;; *) docker volume inspect "$1" ;; esac >/dev/null || return 1
  volume=$1:$DATA$2 access=$2
  shift 2
  [ -n "$PUBLISHED_VOLUME" ] || [ ! -d kubeconfig ] ||
    set -- --volume "$PWD/kubeconfig:/output$access" "$@" admin:/output/kubeconfig.yaml
  with_kubeconfigs --volume "$volume" "$@"
}

# Since its release 3.22.3, the collection has k3s write the admin kubeconfig to the data directory. The entrypoint
# copies it to a volume, and a service copies it from there to the project. That service would restore the project's
# copy, so the volume's is deleted first.
with_kubeconfigs() {
  if [ -n "$PUBLISHED_VOLUME" ]; then
    set -- --volume "$PUBLISHED_VOLUME:$PUBLISHED$access" "$@" "admin:$PUBLISHED/kubeconfig.yaml"
    [ ! -d kubeconfig ] || set -- --volume "$PWD/kubeconfig:$PWD/kubeconfig$access" "$@" "admin:$PWD/kubeconfig/kubeconfig.yaml"
  fi
  helper "$@" "admin:$DATA/admin-kubeconfig.yaml"
}

# By default, k3s writes the admin kubeconfig to the container's own file system, which no other container can mount.
has_kubeconfig() { docker cp "$1:$ADMIN_KUBECONFIG" - 2>/dev/null | tar -xOf - 2>/dev/null | grep -q 'server:'; }
list_kubeconfig() { ! has_kubeconfig "$1" || echo "secret $ADMIN_KUBECONFIG"; }
empty_kubeconfig() {
  has_kubeconfig "$1" || return 0
  : >empty.fleet-role && chmod 600 empty.fleet-role && docker cp empty.fleet-role "$1:$ADMIN_KUBECONFIG" >/dev/null
  status=$?
  rm -f empty.fleet-role
  return $status
}
