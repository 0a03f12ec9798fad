#!/bin/sh
# Passes the lines of descriptor 5 to the function `serve`. If that function read them itself, it would not notice a
# disconnect while one of its commands hangs. The whole process group ends when either side does. Needs lifetime.sh,
# which covers a disconnect that the host does not detect.
{
  while IFS= read -r line; do printf '%s\n' "$line"; done
  end_group
} <&5 2>/dev/null | {
  (serve "$@") 5<&-
  kill -TERM "-$$" 2>/dev/null || kill "$$"
}
