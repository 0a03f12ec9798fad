#!/bin/sh
# Makes LINE the only line with the comment TAG in the authorized_keys of the home directory $1. TAG may list several
# comments, separated by spaces. An empty LINE removes all such lines. KEY is the public key, if it is known. Prints
# "changed" if the file was replaced.
set -eu
umask 077
export LC_ALL=C
file=$1/.ssh/authorized_keys

fail() {
  echo "$file $1" >&2
  exit 1
}

has_key() { [ -n "$KEY" ] && [ "${1#*"$KEY"}" != "$1" ]; }

# Whether init wrote this line, and no longer wants it.
is_outdated() {
  if ! has_key "$1"; then
    for tag in $TAG; do [ "${1##* }" != "$tag" ] || return 0; done
    return 1
  fi
  if [ -z "$LINE" ]; then
    # After the repository has been renamed, the key still has its earlier tag.
    case ${1##* } in fleet-role*:*) return 0 ;; esac
  elif [ "$1" != "$LINE" ]; then
    # A line with the key stays if the user has given it other options, such as from=.
    case $1 in "restrict $KEY ${LINE##* }" | "restrict,port-forwarding $KEY ${LINE##* }") return 0 ;; esac
  fi
  return 1
}

# Prints the new content. Sets `differs`, and `keeps_key` if one of the existing lines still admits the key.
edit() {
  differs=false keeps_key=false
  while IFS= read -r text || [ -n "$text" ]; do
    entry=${text#"${text%%[![:space:]]*}"}
    entry=${entry%"${entry##*[![:space:]]}"}
    case $entry in '#'*) entry= ;; esac
    if is_outdated "$entry"; then
      differs=true
      continue
    fi
    if has_key "$entry"; then keeps_key=true; fi
    printf '%s\n' "$text"
  done
  if [ -n "$LINE" ] && ! "$keeps_key"; then
    differs=true
    printf '%s\n' "$LINE"
  fi
}

# shellcheck disable=SC2012 # The options of stat differ between Linux and macOS.
mode_and_owner() { ls -l "$1" | { read -r mode _ owner group _ && printf '%.10s %s %s' "$mode" "$owner" "$group"; }; }

if [ ! -e "$file" ]; then
  [ -n "$LINE" ] || exit 0
  # After sudo, a new file would belong to root.
  [ "$MAY_CREATE" = true ] || fail 'could not be created'
  mkdir -p "$1/.ssh"
  : >>"$file"
fi
# The file may be a link into a repository of dotfiles, and has to remain one.
while [ -L "$file" ]; do
  target=$(readlink "$file")
  case $target in /*) file=$target ;; *) file=${file%/*}/$target ;; esac
done

[ -r "$file" ] || fail 'cannot be read'
edit <"$file" >/dev/null
if "$differs"; then
  before=$(cksum <"$file")
  copy=$(mktemp "$file.XXXXXX")
  trap 'rm -f "$copy"' EXIT
  trap 'exit 1' HUP TERM
  cp -p "$file" "$copy"
  chmod u+w "$copy"
  edit <"$file" >"$copy"
  case $(mode_and_owner "$file") in ??-*) chmod u-w "$copy" ;; esac
  [ "$(mode_and_owner "$copy")" = "$(mode_and_owner "$file")" ] || fail 'has an owner or group that this user cannot keep'
  [ "$(cksum <"$file")" = "$before" ] || fail 'was edited at the same time'
  mv -f "$copy" "$file"
  echo changed
fi

if [ -z "$LINE" ] && "$keeps_key"; then
  fail 'still has the key, in a line that init did not write'
fi
