#!/bin/sh
# Prints each of the directories on standard input that exists on this machine.
while IFS= read -r path; do
  if [ -d "$path" ]; then printf '%s\n' "$path"; fi
done
