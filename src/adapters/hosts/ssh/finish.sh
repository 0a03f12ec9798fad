#!/bin/sh
# Runs the function `work` to its end, whether or not the client is still there. Needs lifetime.sh.
# After a disconnect, the next line of progress would kill Docker with SIGPIPE. The output is therefore held until the
# end, and in memory, because a rollback must work on a full disk.
trap '' HUP
exec 5>&1
errors=$(
  exec 2>&1
  output=$(work "$1" 5>&-)
  status=$?
  printf '%s\n' "$output" >&5
  exit "$status"
)
status=$?
# This ends the timer.
trap '' TERM
kill -TERM "-$$" 2>/dev/null
printf '%s\n' "$errors" >&2
exit $((status == 255 ? 254 : status))
