#!/bin/sh
# Prints the ports of the service that `load_service` has read, as one line of JSON, and then the ports that are in use.
printf '%s\n' "${definition?}" | sed -n '/^      "ports": \[$/,/^      \]/p' | tr -d '\n'
echo
docker ps --format '{{.Names}} {{.Ports}}' || exit 1
{ ss -ltn || netstat -an || /usr/sbin/netstat -an; } 2>/dev/null | awk '/LISTEN/ { print "-", $4 }'
