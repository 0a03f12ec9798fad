#!/bin/sh
# `$1` is the data directory. The size of the database file stands in for the metric if etcd is not running.
# Needs etcd.sh.
etcd_health
etcd_metrics '^etcd_(server_(has_leader|is_leader|quota_backend|proposals_committed)|mvcc_db_total|network_peer_received_bytes)'
for segment in "$1/$ETCD_WAL"/*.wal; do :; done
date -r "$segment" '+wal_modified %s' 2>/dev/null
du -k "$1/$ETCD_DATABASE" "$1/$SQLITE_DATABASE" 2>/dev/null | sed 's/[^0-9].*//; s/^/kibibytes /; q'
