#!/bin/sh
# The input lines are the role file, the data directory, and paths to test for existence.
# Needs print-files.sh, pod-processes.sh and `node_facts`.
[ -z "$(shims)" ] || print_flag pods
[ ! -d "$DATA_DIR" ] || [ -w "$DATA_DIR" ] || print_flag 'read-only data'
[ "$(stat -f -c %a "$DATA_DIR" 2>/dev/null)" != 0 ] || print_flag 'full disk'
read -r role && echo "$role" | texts
printf '%s\n' "$DATA_DIR/$REGRADE_LEVEL" | texts
IFS= read -r data && node_facts "$data" | print_entry facts
while IFS= read -r path; do [ ! -e "$path" ] || print_flag "$path"; done
