#!/bin/sh
# Arguments: DIRECTORY PREFIX. Prints a line for each of fleet-role's files in the directory, and then `listed`. Every
# line starts with PREFIX. It runs on the host and in containers.
for file in $ROLE_FILES; do
  [ -e "$1/$file" ] || continue
  if text=$(tr -s '[:space:]' ' ' <"$1/$file"); then printf '%s\n' "$2$file $text"; else echo "$2unreadable $file"; fi
done
echo "$2listed"
