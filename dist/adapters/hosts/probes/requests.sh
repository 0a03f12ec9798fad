#!/bin/sh
# Functions that test a TCP port or send an HTTP request, with whichever tool is there.
# Hosts have bash but may lack wget. The rancher/k3s image has BusyBox's wget, but neither bash nor nc.
unset http_proxy HTTP_PROXY all_proxy ALL_PROXY
export LC_ALL=C
# Runs a command for at most five seconds, and prints its output and then `status=EXIT_STATUS`.
limited() {
  "$@" 2>&1 &
  task=$!
  # Long enough for TCP to send its SYN three times.
  (sleep 5; kill $task) >/dev/null 2>&1 &
  wait $task 2>/dev/null
  echo "status=$?"
  kill -9 $! 2>/dev/null
  wait $! 2>/dev/null
}
# HOST PORT [PATH]: connects, and prints the response and the outcome.
send() {
  if command -v bash >/dev/null; then
    # shellcheck disable=SC2016 # bash expands the arguments.
    limited bash -c 'exec 3<>"/dev/tcp/$0/$1" || exit; [ -n "$2" ] || exit 0
      printf "GET %s HTTP/1.0\r\n\r\n" "$2" >&3; exec cat <&3' "$@"
  else
    case $1 in *:*) set -- "[$1]" "$2" "$3" ;; esac
    limited wget -q -O - "http://$1:$2$3"
  fi
}
# Like `send`, on one line. A long response loses its status, and then also its last word, which may be half a secret.
request() { send "$@" | tr '\r\n' '  ' | cut -c 1-1000 | sed '/status=[0-9]* *$/!s/[^ ]*$/…/'; }
# Prints the counters of the "destination unreachable" messages that this machine has received.
icmp_errors() {
  sed -n 's/^Icmp: [0-9]* [0-9]* [0-9]* \([0-9][0-9]*\).*/\1/p; /^Icmp6InDestUnreachs/p' /proc/net/snmp /proc/net/snmp6 2>/dev/null
}
# A firewall's ICMP error and a reset both appear as "Connection refused". Only the former raises the kernel's
# counter. Other traffic raises it too, so it must rise with each attempt and stay level in between.
is_rejected() {
  for _ in 1 2; do
    before=$(icmp_errors)
    request "$@" >/dev/null
    after=$(icmp_errors)
    [ "$before" != "$after" ] || return 1
    sleep 0.3 2>/dev/null || sleep 1
    [ "$after" = "$(icmp_errors)" ] || return 1
  done
}
# INDEX HOST PORT: prints `port-INDEX` and the outcome of a connection.
port() { printf 'port-%s %s\n' "$1" "$(request "$2" "$3")"; }
# INDEX HOST PORT: prints `rejected-INDEX` if a firewall has refused that connection.
# The caller sets `ports` to the output of `port`.
recheck() {
  case ${ports-} in *"port-$1 "*) outcome=${ports#*"port-$1 "} ;; *) return ;; esac
  case ${outcome%%port-[0-9]*} in *refused*) if is_rejected "$2" "$3"; then echo "rejected-$1 yes"; fi ;; esac
}
