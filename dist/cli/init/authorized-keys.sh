#!/bin/sh
# Makes LINE the only line with the comment TAG in the authorized_keys of the home directory $1. An empty LINE removes
# all such lines. KEY is the public key, if it is known. Prints "changed" if the file was replaced.
set -eu
umask 077
export LC_ALL=C
file=$1/.ssh/authorized_keys

fail() {
  echo "$file $1" >&2
  exit 1
}

# Prints the new content. The status is 10 if the file has it already.
edit() {
  awk -v tag="$TAG" -v key="$KEY" -v line="$LINE" '
    { comment = $(NF); sub(/\r$/, "", comment); has_key = key != "" && index($0, key) }
    $1 ~ /^#/ { print; next }
    # A line with the key stays if the user has given it other options, such as from=.
    line != "" && has_key && ($0 == line || comment != tag || $1 !~ /^restrict(,port-forwarding)?$/) {
      present = 1; print; next
    }
    # After the repository has been renamed, the key still has its earlier tag.
    comment == tag || (has_key && comment ~ /^fleet-role.*:/) { changed = 1; next }
    { print }
    END {
      if (line != "" && !present) print line
      else if (!changed) exit 10
    }' "$file"
}

# shellcheck disable=SC2012 # The options of stat differ between Linux and macOS.
mode_and_owner() { ls -ln "$1" | awk '{ print substr($1, 1, 10), $3, $4 }'; }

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

status=0
edit >/dev/null || status=$?
if [ "$status" != 10 ]; then
  before=$(cksum <"$file")
  copy=$(mktemp "$file.XXXXXX")
  trap 'rm -f "$copy"' EXIT
  trap 'exit 1' HUP TERM
  cp -p "$file" "$copy"
  chmod u+w "$copy"
  edit >"$copy"
  case $(mode_and_owner "$file") in ??-*) chmod u-w "$copy" ;; esac
  [ "$(mode_and_owner "$copy")" = "$(mode_and_owner "$file")" ] || fail 'has an owner or group that this user cannot keep'
  [ "$(cksum <"$file")" = "$before" ] || fail 'was edited at the same time'
  mv -f "$copy" "$file"
  echo changed
fi

if [ -z "$LINE" ] && [ -n "$KEY" ] && grep -av '^[[:space:]]*#' "$file" | grep -qF "$KEY"; then
  fail 'still has the key, in a line that init did not write'
fi
