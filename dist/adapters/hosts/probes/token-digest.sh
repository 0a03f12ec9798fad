#!/bin/sh
# token_digest LABEL: reads a k3s token, and prints LABEL, the SHA-256 of its password, its kind and the CA hash that it
# pins. Prints nothing for an empty token.
token_digest() {
  token=$(tr -d '\r\n')
  authority=
  case $token in
    K10*::*)
      authority=${token%%::*}
      token=${token#*::}
      token=${token#*:}
      ;;
  esac
  [ -n "$token" ] || return 0
  kind=password
  if printf '%s\n' "$token" | grep -qE '^[a-z0-9]{6}\.[a-z0-9]{16}$'; then kind=bootstrap; fi
  printf '%s %s %s %s\n' "$1" "$(printf '%s' "$token" | sha256sum | cut -c 1-64)" "$kind" "${authority#K10}"
}
