#!/bin/sh
# `vacate PATH` gives an existing PATH a numeric suffix. `set_aside FROM TO` moves FROM without overwriting TO.
is_there() { [ -e "$1" ] || [ -L "$1" ]; }
is_mount() { grep -qsF " $(pwd -P | sed 's/ /\\040/g')/$1 " /proc/self/mountinfo; }
vacate() {
  number=1
  while is_there "$1.$number"; do number=$((number + 1)); done
  ! is_there "$1" || mv "$1" "$1.$number"
}
set_aside() { ! is_there "$1" || { mkdir -p "$(dirname "$2")" && vacate "$2" && mv "$1" "$2"; }; }
