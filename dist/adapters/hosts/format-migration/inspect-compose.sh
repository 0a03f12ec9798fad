#!/bin/sh
# Runs in the project directory and prints the lines that `readFormat1` parses.
for file in $SCRIPTS restart-policy; do
  [ ! -f "fleet-role.d/$file" ] || { sed "s/^/format-1 $file /" "fleet-role.d/$file"; echo; }
done
grep -s "$ENV_COMMENT" .env | sed 's/^/format-1 comment /'
