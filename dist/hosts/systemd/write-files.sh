#!/bin/sh
# Each input line has a mode, "=" with base64 content, and a path. The content "-" removes the file.
set -e
while read -r mode text path; do
  if [ "$text" = - ]; then
    rm -f "$path"
    case $path in *.service.d/* | "$ROLE_DIRECTORY"/*) rmdir "${path%/*}" 2>/dev/null || true ;; esac
    continue
  fi
  path=$(readlink -m "$path")
  [ "$path" != /dev/null ] || { echo 'a k3s unit is masked. Run systemctl unmask on it' >&2; exit 1; }
  mkdir -p "${path%/*}"
  new=$path.fleet-role
  (umask 077; if [ -f "$path" ]; then cp -p "$path" "$new"; else : >"$new"; chmod "$mode" "$new"; fi)
  printf %s "${text#=}" | base64 -d >"$new"
  sync "$new"
  mv -f "$new" "$path"
  sync "${path%/*}"
done
