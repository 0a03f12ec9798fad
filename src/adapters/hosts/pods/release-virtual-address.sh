#!/bin/sh
# `$1` is the data directory. Needs pod-processes.sh.
addresses=$(
  grep -rls cp_enable "$1/agent/pod-manifests/" "$1/server/manifests/" | while IFS= read -r file; do
    tr -d "\"' \r" <"$file" | tr '\n' , | grep -oE 'name:(vip_)?address,+value:[0-9a-f.:]+' | sed 's/.*value://'
  done
)
# shellcheck disable=SC2046 # Lists of process IDs are split into words.
for process in $(children $(shims)); do
  variables=$(tr '\0' '\n' 2>/dev/null <"/proc/$process/environ")
  printf '%s\n' "$variables" | grep -qx cp_enable=true || continue
  addresses="$addresses $(printf '%s\n' "$variables" | sed -n 's/^vip_//; s/^address=//p' | tr , ' ')"
  terminate "$process" || exit 1
done
for address in $addresses; do
  ip -o addr show | while read -r _ device _ network flags; do
    case "$network $flags" in
      "$address/32 "* | "$address/128 "* | "$address/"*secondary*) ip addr del "$network" dev "$device" || exit 1 ;;
    esac
  done || exit 1
done
