#!/bin/sh
# Functions for the files of a project. The caller defines `compose` and enters the project directory.
# Needs private-file.sh.

# SED_SCRIPT [LINE...]: edits .env and appends the lines.
edit_env() {
  [ -e .env ] || (umask 077; : >.env) || exit 1
  create_private .env .env.new && edited_env "$@" >.env.new && mv -f .env.new .env || exit 1
}

edited_env() {
  sed -e "$1" .env || return 1
  shift
  [ $# != 0 ] || return 0
  [ -z "$(tail -c 1 .env)" ] || echo
  printf '%s\n' "$@"
}

# MODE PATH TEXT: replaces a file atomically.
replace_file() {
  printf '%s' "$3" >"$2.new" && chmod "$1" "$2.new" && mv -f "$2.new" "$2" || exit 1
}

# COMPOSE_FILE: checks that the override takes effect with this list of files.
check_override() {
  mounts=$(COMPOSE_FILE=$1 compose --profile '*' config --no-interpolate) || exit 1
  case $mounts in *"$ROLE_MOUNT"*) ;; *) echo "$OVERRIDE exists but does not mount $ROLE_MOUNT. Remove the file, then retry" >&2; exit 1 ;; esac
}
