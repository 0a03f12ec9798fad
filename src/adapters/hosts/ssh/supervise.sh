#!/bin/sh
# Usage: supervise.sh HOME SECONDS watched|unwatched 4<SCRIPT
# Runs the script, and ends it with its child processes after SECONDS or when standard input closes. An unwatched script
# gets standard input as descriptor 5, and ends itself.
exec 3<&0
[ "$3" = watched ] || exec 5<&0
# The script needs a process group of its own. macOS has no setsid, but its sh has job control without a terminal.
setsid=$(command -v setsid) || set -m 2>/dev/null
${setsid:+"$setsid"} sh -s "$1" <&4 3<&- 4<&- &
script=$!
set +m
exec 4<&- >/dev/null 2>&1
if [ "$3" = unwatched ]; then
  wait "$script"
  exit
fi
(
  # The timer covers a disconnect that the host does not detect.
  sleep "$2" &
  timer=$!
  (
    read -r _ <&3
    kill "$timer"
  ) &
  wait "$timer"
  # A child process can outlast the script, so the watchdog must finish.
  trap '' TERM
  kill -TERM "-$script" || kill "$script"
  sleep 1
  kill -KILL "-$script"
) &
watchdog=$!
wait "$script"
status=$?
kill "$watchdog"
exit $((status == 255 ? 254 : status))
