#!/bin/sh
# `$1` is the k3s data directory. If `$2` is `yes`, the script imitates etcd's writes (2,300 bytes, then fsync) there
# for up to one second. `dd` prints the duration of each write.
# Needs etcd.sh.
echo "now $(date +%s)"
grep -E '^Mem(Total|Available):' /proc/meminfo
grep '^election-timeout:' "$1/$ETCD_DIRECTORY/config"
wanted='^(process_start_time|etcd_(disk|network_peer_round|server_leader_ch|server_quota|mvcc_db_total))'
# etcd listens on ::1 if the first service range is IPv6.
etcd_metrics "$wanted" || etcd_metrics "$wanted" ::1
[ "$2" = yes ] || exit 0
for directory in "$1/server/db" "$1/server" "$1"; do [ ! -d "$directory" ] || break; done
file=$directory/.fleet-role-measure
# shellcheck disable=SC2016 # The inner shell expands its argument.
timeout 1 sh -c 'while dd if=/dev/zero of="$0" bs=2300 count=1 conv=notrunc,fsync; do :; done' "$file" 2>&1 | grep copied
rm -f "$file"
