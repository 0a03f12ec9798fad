#!/bin/sh
# Each input line has a mode, "=" with base64 content, and a path. The content "-" removes the file.
# An existing file keeps its owner and its mode, unless the given mode is private. The temporary file is then private
# from the start, because a reader who had opened it would be unaffected by a later chmod.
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
  if [ ! -f "$path" ]; then
    install -m "$mode" /dev/null "$new"
  else
    install -m 600 /dev/null "$new"
    case $mode in
      *00) chown "$(stat -c %u:%g "$path")" "$new"; chmod "$mode" "$new" ;;
      *) cp -p "$path" "$new" ;;
    esac
  fi
  printf %s "${text#=}" | base64 -d >"$new"
  sync "$new"
  mv -f "$new" "$path"
  sync "${path%/*}"
done
