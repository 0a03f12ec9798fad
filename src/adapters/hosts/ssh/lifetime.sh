#!/bin/sh
# Begins a script that has no watchdog in supervise.sh, and ends its process group after `lifetime` seconds.
end_group() {
  # A child process can ignore SIGTERM, so this one must finish.
  trap '' TERM
  kill -TERM "-$$" || exit
  sleep 1
  kill -KILL "-$$"
}
{ sleep "${lifetime:?}" && end_group; } >/dev/null 2>&1 5<&- &
