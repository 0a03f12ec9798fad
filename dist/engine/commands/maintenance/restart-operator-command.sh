#!/bin/sh
# Runs the command $1, in a process group that the caller has created for it. The group is ended when descriptor 3
# closes, which also happens if fleet-role is killed.
(
  trap '' TERM
  read -r _ <&3
  kill -s TERM 0
  sleep 3
  kill -s KILL 0
) >/dev/null 2>&1 &
exec /bin/sh -c "$1" 2>&1 3<&-
