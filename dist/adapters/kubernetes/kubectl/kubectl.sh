#!/bin/sh
# For each call, reads a delimiter line, the argument count, the arguments and one line of input. The shell
# never evaluates the arguments. kubectl's log lines are filtered out of its error output. No file is written, so this
# works on a full disk.
while IFS= read -r mark && IFS= read -r count; do
  set --
  while [ "$count" -gt 0 ]; do
    IFS= read -r word
    set -- "$@" "$word"
    count=$((count - 1))
  done
  IFS= read -r input
  { error=$(printf '%s\n' "$input" | "$@" 2>&1 >&3 3>&-); status=$?; } 3>&1
  [ -z "$error" ] || error=$(printf '%s\n' "$error" | grep -v '^[EIW][0-9]' | tail -n 2 | tr '\n' ' ')
  printf '\n%s %s %s\n' "$mark" "$status" "$error"
done
