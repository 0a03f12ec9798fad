#!/bin/sh
# Runs in a container. Prints the names of PID 1 and its children, and the node's settings.
# Needs setting-filters.sh and `node_facts`.
for process in /proc/[0-9]*; do
  read -r line 2>/dev/null <"$process/stat" || continue
  name=${line#*(}
  # shellcheck disable=SC2086 # Splits the line into its fields.
  set -- ${line##*) }
  case ${process#/proc/}:$2 in 1:* | *:1) echo "runs ${name%)*}" ;; esac
done
config() { grep -hs '' /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.y*ml; }
config | find_split_flags
config | find_taints
config | find_port
! config | grep -q . || echo configured
node_facts "$DATA"
sed 's/.*) //' /proc/1/stat | cut -d ' ' -f 20 | sed 's/^/started /'
if [ -e "$NODE_PASSWORD" ]; then password=$(cat "$NODE_PASSWORD") && echo "password $password"; else echo 'password '; fi
[ ! -f "$DATA/$REGRADE_LEVEL" ] || echo "level $(head -n 1 "$DATA/$REGRADE_LEVEL")"
if [ -f "$ROLE_MOUNT/role" ]; then echo "allows $(cat "$ROLE_MOUNT/role")"; else echo 'allows server' && echo unassigned; fi
