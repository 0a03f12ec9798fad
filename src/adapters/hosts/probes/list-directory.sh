#!/bin/sh
# Lists the directory `$1`, or prints MISSING.
names=$(LC_ALL=C ls -p "$1/" 2>&1) || case $names in
  *'No such file'*) echo "$MISSING"; exit 0 ;;
  *) printf '%s\n' "$names" >&2; exit 1 ;;
esac
printf '%s\n' "$names"
