#!/bin/sh
# Passes the lines of descriptor 5 to the function `serve`. If that function read them itself, it would not notice a
# disconnect while one of its commands hangs. When either side ends, so does the whole process group.
{
  while IFS= read -r line; do printf '%s\n' "$line"; done
  trap '' TERM
  kill -TERM "-$$" || exit
  sleep 1
  kill -KILL "-$$"
} <&5 2>/dev/null | {
  (serve "$@") 5<&-
  kill -TERM "-$$" 2>/dev/null || kill "$$"
}
