#!/bin/sh
# sqlite-copy.sh SERVER_DIR check|copy|publish TIME [keep]
#
# Copies the SQLite datastore and the token to SERVER_DIR/db/fleet-role-backup-TIME. A directory has such a name only
# while it is whole. Limited to the tools in the rancher/k3s image.
db=$1/db
partial=$db/fleet-role-partial-$3
backup=$db/fleet-role-backup-$3
# If state.db is a link, SQLite keeps the write-ahead log beside its target.
database=$(readlink -f "$db/state.db")

fail() {
  rm -rf "$partial"
  echo "The SQLite datastore was not backed up: $1" >&2
  exit 1
}

case $2 in
  check)
    rm -rf "$db"/fleet-role-partial-*
    for file in "$db/state.db" "$1/token"; do [ -f "$file" ] || fail "$file is missing"; done
    # A restore takes a second copy, and kine's VACUUM at the next start writes the data to its log once more.
    needed=$(du -sk "$database" "$database"-* 2>/dev/null | awk '{ sum += $1 } END { print int(3 * sum / 1024) + 16 }')
    free=$(df -Pk "$db/" | awk 'END { for (i = 2; i < NF; i++) if ($i ~ /%$/) print int($(i - 1) / 1024) }')
    [ "$free" -ge "$needed" ] || fail "$db has $free MiB free, and the copy and its restore need $needed MiB"
    ;;
  copy)
    why=$(mkdir -m 700 "$partial" 2>&1 && cp -p "$1/token" "$partial/" 2>&1) || fail "$why"
    for file in "$database" "$database"-*; do
      [ "$file" != "$database-*" ] || continue
      why=$(cp -a "$file" "$partial/state.db${file#"$database"}" 2>&1) || fail "$why"
    done
    why=$(sync "$partial"/* "$partial" 2>&1) || fail "$why"
    ;;
  publish)
    [ ! -e "$backup" ] || fail "$backup exists already"
    why=$(mv "$partial" "$backup" 2>&1 && sync "$db/" 2>&1) || fail "$why"
    # Three copies stay. The new one is always among them, even if the clock has been set back. After a failed upgrade,
    # the oldest may be the only one that the last verified release can read, so the caller has them all kept.
    printf '%s\n' "$db"/fleet-role-backup-*Z | grep -vxF "$backup" | sort -r | sed 1,2d | while IFS= read -r old; do
      [ "${4:-}" = keep ] || { mv "$old" "$partial" && rm -rf "$partial"; }
    done
    echo "backup $backup"
    ;;
esac
