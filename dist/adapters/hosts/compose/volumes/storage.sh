#!/bin/sh
# Usage: storage.sh OPERATION FROM TO
# Works on the local-path volumes in the data directories of two roles, either of which may be missing. Runs in a
# temporary container of the k3s image, whose cp is GNU's and keeps holes and hard links. Needs directories.sh.
#   list, measure   print the volumes and image archives of both sides, and with `measure` the size and free space
#   stage           sets the volumes in TO aside, and copies those in FROM to storage.partial in TO
#   publish         renames that copy to storage, and sets the volumes in FROM aside
#   discard         deletes that copy
operation=$1
from=$2
to=$3
staged=$to/storage.partial

# A directory that cannot be listed counts as having data.
has_data() {
  is_there "$1" || return 1
  [ ! -d "$1" ] || [ -L "$1" ] || ! names=$(ls -A "$1") || [ -n "$names" ]
}

# Sets the volumes in the data directory `$1` aside.
retire() {
  if has_data "$1/storage"; then
    set_aside "$1/storage" "$1/$RETIRED"
  elif [ -d "$1/storage" ]; then
    rmdir "$1/storage"
  fi
}

# Sets `used`, `free` and `total`, in KiB. Any arguments precede du. Docker creates a missing volume next to the others.
measure() {
  used=0 free=0 total=0
  has_data "$from/storage" || return 0
  # du fails if a running pod deletes a file, but still prints the sum.
  used=$("$@" du -sk "$from/storage" | cut -f 1)
  if [ -d "$to" ]; then space=$(df -Pk "$to"); else space=$(df -Pk "$from"); fi || return 1
  # shellcheck disable=SC2046 # Splits the line into its fields.
  set -- $(printf '%s\n' "$space" | sed -n 's/.* \([0-9][0-9]*\)  *[0-9][0-9]*  *\([0-9][0-9]*\)  *[0-9]*%.*/\1 \2/p')
  total=$1 free=$2
  [ -n "$used" ] && [ -n "$free" ]
}

# A name can contain any other character.
record() { printf '%s %s\000' "$1" "$2"; }

# SIDE DIRECTORY
list() {
  for entry in "$2"/storage/* "$2"/storage/.[!.]* "$2"/storage/..?*; do
    ! has_data "$entry" || record "$1-volume" "${entry##*/}"
  done
  for entry in "$2"/agent/images/*; do [ ! -f "$entry" ] || record "$1-archive" "${entry##*/}"; done
  for entry in "$2/$RETIRED"*; do [ ! -e "$entry" ] || record retired "${entry##*/}"; done
}

case $operation in
  list | measure | measure-briefly)
    list from "$from"
    list to "$to"
    case $operation in
      measure) measure && record space "$used $free $total" || exit 1 ;;
      measure-briefly) measure timeout 3 && record space "$used $free $total" ;;
    esac
    record end ''
    ;;
  stage)
    rm -rf "$staged" && measure || exit 1
    if [ "$used" -gt "$free" ]; then
      echo "they need $((used / 1024 + 1)) MiB, and $((free / 1024)) MiB are free" >&2
      exit "$NO_SPACE"
    fi
    mkdir -p "$to" && retire "$to" || exit 1
    is_there "$from/storage" || exit 0
    # Without the second option, cp ignores an owner that it cannot set.
    cp -a --preserve=mode,ownership,timestamps "$from/storage" "$staged" && sync -f "$to" && exit 0
    rm -rf "$staged"
    exit 1
    ;;
  publish)
    if has_data "$staged" || has_data "$from/storage"; then echo published; fi
    if is_there "$staged"; then retire "$to" && mv "$staged" "$to/storage" && sync "$to" || exit 1; fi
    ! is_there "$from/storage" || { retire "$from" && sync "$from"; }
    ;;
  discard) rm -rf "$staged" ;;
  *) exit 2 ;;
esac
