#!/bin/sh
# Runs in a container. Prints those MARKERS that exist in the server directory.
cd "$DATA/server" 2>/dev/null && for marker in $MARKERS; do
  [ ! -e "$marker" ] || echo "there $marker"
done
echo end
