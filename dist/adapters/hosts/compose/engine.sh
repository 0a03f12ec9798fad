#!/bin/sh
# Functions that ask a Docker engine which may be stopped or hung. `parseEngine` reads what `describe_engines` prints.

# Usage: output=$(ask_docker SECONDS ARGUMENTS...)
# Runs docker, with its errors on standard output. If it has not ended after about SECONDS, it is killed, and the output
# is NO_REPLY.
ask_docker() {
  rounds=$1
  shift
  docker "$@" 2>&1 &
  request=$!
  (
    trap '[ "$!" = "$request" ] || kill "$!"; exit' TERM
    while [ "$rounds" -gt 0 ]; do
      rounds=$((rounds - 1))
      sleep 1 >/dev/null &
      wait "$!"
      # On an overloaded machine a request is slow although the engine works. Each round therefore also starts the CLI
      # without an engine, so that the limit grows with the load.
      docker --host unix:///dev/null --version >/dev/null &
      wait "$!"
      kill -0 "$request" || exit
    done
    echo "$NO_REPLY"
    kill -KILL "$request"
  ) 2>/dev/null &
  watchdog=$!
  wait "$request" 2>/dev/null
  status=$?
  kill "$watchdog" 2>/dev/null
  wait "$watchdog" 2>/dev/null
  return "$status"
}

# Usage: describe_engines HOME FILTER FAILURE
# Prints the engines that the host knows, which of the others run a container that matches FILTER, and the programs that
# start an engine. FAILURE is the output of the request that failed.
describe_engines() {
  {
    # The CLI of Docker 20.10 waits for a hung engine even to list contexts.
    ask_docker 2 context ls --format '{{.Current}} {{.Name}} {{.DockerEndpoint}}'
    # A stopped Colima has removed its context, but keeps the configuration of each profile.
    for config in "$1"/.colima/*/colima.yaml "$1"/.config/colima/*/colima.yaml; do
      ! grep -qs '^runtime: *docker' "$config" || printf 'false - unix://%s/docker.sock\n' "${config%/*}"
    done
  } | while read -r is_current name endpoint; do
    path=${endpoint#unix://}
    path=$(readlink "$path" || printf '%s' "$path")
    if [ ! -S "$path" ]; then
      state=absent
    # A hung engine can have several endpoints, and each request to it would take as long as the first.
    elif [ "$is_current" = true ] || [ "${3%"$NO_REPLY"}" != "$3" ]; then
      state=present
    elif ! ids=$(ask_docker 4 --host "$endpoint" ps -q --filter "$2" </dev/null); then
      state=present
    elif [ -n "$ids" ]; then
      state=has-project
    else
      state=runs
    fi
    printf 'endpoint %s %s %s %s\n' "$is_current" "$name" "$state" "$path"
  done
  for program in $PROGRAMS; do
    ! path=$(command -v "$program") || printf 'program %s\n' "$path"
  done
}
