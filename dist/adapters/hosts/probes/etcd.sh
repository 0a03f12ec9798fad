#!/bin/sh
# Queries etcd's metrics listener, which needs no certificate. `$1` is the data directory. Needs requests.sh.
listener=$(sed -n 's|^listen-metrics-urls:.*http://\([][0-9A-Za-z.:-]*\).*|\1|p' "$1/$ETCD_DIRECTORY/config" 2>/dev/null)
[ -n "$listener" ] || listener=127.0.0.1:2381
listener=$(echo "$listener" | sed 's/[][]//g; s/:\([0-9]*\)$/ \1/')

# wget hides the body of an error, so an alarm is named by excluding it.
etcd_health() {
  for alarm in healthy NOSPACE CORRUPT; do
    case $alarm in healthy) query= ;; *) query="?exclude=$alarm" ;; esac
    response=$(request "${listener% *}" "${listener#* }" "/health$query")
    printf 'etcd-%s %s\n' "$alarm" "$response"
    case $response in *' 503 '*) ;; *) break ;; esac
  done
}

# PATTERN [HOST]: prints the matching metrics, and fails if there are none.
etcd_metrics() {
  send "${2:-${listener% *}}" "${listener#* }" /metrics | grep -E "$1"
}
