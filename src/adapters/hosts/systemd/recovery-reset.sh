#!/bin/sh
# Functions for the unit RESET_JOB, which resets the cluster.

remove_unit() {
  rm -f "$UNIT_FILE" "$SCRIPT_FILE"
  systemctl reset-failed "$RESET_JOB" 2>/dev/null
  systemctl daemon-reload
}

# If the reset of a killed run is still going on, `systemctl start` waits for it.
run_reset() {
  systemctl start "$RESET_JOB" 2>/dev/null
  status=$?
  if [ $status != 0 ]; then
    journalctl --quiet --no-pager --output=cat --lines=100 "_SYSTEMD_INVOCATION_ID=$(systemctl show -p InvocationID --value "$RESET_JOB")" >&2
    echo "fleet-role: the reset ended with $(systemctl show -p Result --value "$RESET_JOB"). Run \"journalctl -u $RESET_JOB\" for details" >&2
  fi
  remove_unit
  exit $status
}

end_reset() {
  if [ -e "$UNIT_FILE" ]; then systemctl stop "$RESET_JOB" || exit 1; remove_unit; fi
}
