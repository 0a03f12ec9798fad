#!/bin/sh
# Reads a path. Prints the SHA-256 of a regular file, "absent" if nothing is there, and otherwise nothing.
# The path is resolved as in write-files.sh, for which "missing/../file" is an existing file.
set -e
read -r path
path=$(readlink -m "$path")
if [ -f "$path" ]; then
  sha256sum <"$path"
elif [ ! -e "$path" ]; then
  echo absent
fi
