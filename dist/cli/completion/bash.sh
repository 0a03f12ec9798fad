#!/bin/bash
# Completion of fleet-role for bash 3.2 and newer.

_fleet_role() {
  local current=$2 line
  # bash 3.2 keeps --option=value in one word, but passes only the value in $2.
  if [[ ${COMP_WORDS[COMP_CWORD]-} == --*=* ]]; then current=${COMP_WORDS[COMP_CWORD]%%=*}=$2; fi
  COMPREPLY=()
  while IFS= read -r line; do
    case $line in
      '' | :0) ;;
      # The word is not a path. bash 3.2 has no compopt, so it still offers files if nothing else matches.
      :*) builtin compopt +o default 2>/dev/null || true ;;
      *) COMPREPLY+=("${line%%$'\t'*}") ;;
    esac
  done <<<"$(fleet-role complete -- "${COMP_WORDS[@]:1:COMP_CWORD-1}" "$current" 2>/dev/null)"
}

complete -o default -F _fleet_role fleet-role
