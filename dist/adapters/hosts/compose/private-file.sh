#!/bin/sh
# FROM TO: creates an empty TO that only its owner can read. Under root, that is the owner of FROM.
create_private() {
  rm -f "$2" && (umask 077; : >"$2") && chmod 600 "$2" || return 1
  # shellcheck disable=SC2012 # The options of stat differ on macOS.
  [ "$(id -u)" != 0 ] || chown "$(ls -lnL "$1" | tr -s ' ' : | cut -d : -f 3,4)" "$2"
}
