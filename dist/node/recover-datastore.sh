#!/bin/sh
# recover-datastore.sh inspect SERVER_DIR SNAPSHOT IDENTITY
# recover-datastore.sh back-up SERVER_DIR BACKUP SNAPSHOT
# recover-datastore.sh reset   SERVER_DIR BACKUP K3S_COMMAND...
# recover-datastore.sh undo    SERVER_DIR BACKUP
#
# The datastore operations of `fleet-role recover`. SNAPSHOT and IDENTITY may be empty. BACKUP is a directory in
# SERVER_DIR that also records the progress, so every operation can be repeated after an interruption. POSIX sh, limited
# to the tools in the rancher/k3s image.

set -u

fail() {
  printf 'fleet-role: %s\n' "$1" >&2
  exit 1
}

snapshot_path() {
  case $1 in
    /*) printf '%s' "$1" ;;
    *) printf '%s' "$server/db/snapshots/$1" ;;
  esac
}

# Some k3s releases cannot restore a zip file by its path. GNU gzip reads an archive of one file.
content() {
  case $1 in
    *.zip) if command -v unzip >/dev/null; then unzip -p "$1"; else gzip -dc <"$1"; fi ;;
    *) cat "$1" ;;
  esac
}

# etcd appends the SHA-256 hash of the database to a snapshot.
is_intact() {
  size=$(content "$1" | wc -c)
  [ "$size" -gt 32 ] && [ $((size % 512)) -eq 32 ] || return 1
  actual=$(content "$1" | head -c $((size - 32)) | sha256sum)
  [ "${actual%% *}" = "$(content "$1" | tail -c 32 | od -An -v -tx1 | tr -d ' \n')" ]
}

# Keys and UIDs are plain text in the database.
contains() {
  content "$1" | tr -cs 'a-z0-9/-' '\n' | grep -qF -e "$2"
}

# k3s stores its CA keys under a hash of the token's password.
check_token() {
  token=${K3S_TOKEN:-$(cat "$server/token")}
  [ -z "${K3S_TOKEN_FILE:-}" ] || token=$(tr -d '\r' <"$K3S_TOKEN_FILE")
  case $token in
    K10*::*:*)
      token=${token#*::}
      token=${token#*:}
      ;;
  esac
  if [ -z "$token" ]; then
    echo missing
  elif contains "$1" "/bootstrap/$(printf '%s' "$token" | sha256sum | cut -c 1-12)"; then
    echo matches
  else
    echo differs
  fi
}

# read_at FILE POSITION LENGTH OD_TYPE
read_at() {
  od -An -v -j "$2" -N "$3" -t "$4" "$1" | tr -d ' \n'
}

# Prints the parts of a database that adapters/hosts/recovery/bbolt.ts checks. The position of the second meta page is
# the page size of the machine that created the file.
sample_database() {
  for position in 0 4096 8192 16384 32768 65536; do
    # If a running etcd commits between these reads, the header is not that of the page's root, which looks like damage.
    for _ in 1 2 3 4 5; do
      page=$(read_at "$1" "$position" 80 x1)
      page_size=$(read_at "$1" $((position + 24)) 4 u4)
      root=$(read_at "$1" $((position + 32)) 8 u8)
      # Other data could overflow the multiplication.
      [ "${#page_size}" -le 5 ] && [ "${#root}" -le 9 ] || root=0
      header=$(read_at "$1" $((${root:-0} * ${page_size:-0})) 16 x1)
      [ "$(read_at "$1" "$position" 80 x1)" != "$page" ] || break
    done
    echo "meta $position $page $header"
  done
  # A running etcd grows the file before it writes a meta page, so the size is read last.
  echo "database-bytes $(wc -c <"$1")"
}

# list_members FILE KEY prints the name and the peer URL of each member, which etcd stores as JSON.
list_members() {
  content "$1" | tr -cs ' -~' '\n' | grep -F '"peerURLs":' | tr '{' '\n' |
    sed -n 's/^"id":[0-9]*,"peerURLs":\["\([^"]*\)"[^}]*"name":"\([^"]*\)".*/'"$2"' \2 \1/p'
}

inspect() {
  source=$server/db/etcd/member/snap/db
  [ ! -f "$source" ] || sample_database "$source"
  [ -z "$1" ] || source=$(snapshot_path "$1")
  size=0
  printf 'path %s\n' "$source"
  if [ ! -f "$source" ]; then
    echo 'source missing'
  elif [ -n "$1" ] && ! is_intact "$source"; then
    echo 'source damaged'
  else
    echo 'source intact'
  fi
  echo "snapshot-bytes $size"
  echo "token $(check_token "$source")"
  [ -z "$2" ] || contains "$source" "$2" || echo 'foreign yes'
  list_members "$server/db/etcd/member/snap/db" listed
  [ -z "$1" ] || list_members "$source" in-snapshot
  # The last segment of the write-ahead log has the latest write.
  [ -n "$1" ] || for segment in "$server"/db/etcd/member/wal/*.wal; do source=$segment; done
  echo "modified $(date -r "$source" +%s)"
  echo "member $(cat "$server/db/etcd/name")"
  echo "authority $(sha256sum <"${server%/*}/agent/server-ca.crt")"
  du -sk "$server/db/etcd/" "$server/tls/" "$server/cred/" | sed 's/^/used /'
  # The database may have a disk of its own.
  for directory in "$server" "$server/db"; do
    until [ -d "$directory" ]; do directory=$(dirname "$directory"); done
    echo "disk $(df -Pk "$directory/" | tail -n 1)"
  done
}

# Copies the content of directory $1, if it exists, and flushes it to disk.
copy() {
  [ -d "$1" ] || return 0
  mkdir -p "$2" && cp -a "$1/." "$2/" && find "$2/" -type f -exec sync {} +
}

back_up() {
  [ ! -d "$backup" ] || return 0
  umask 077
  partial=$backup.partial
  mkdir -p "$partial" || fail "$partial cannot be created"
  for directory in db/etcd tls cred; do
    copy "$server/$directory" "$partial/${directory#db/}" || fail "$server/$directory could not be copied to $partial"
  done
  [ ! -f "$server/token" ] || cp -p "$server/token" "$partial/" || fail "the token could not be copied to $partial"
  if [ -n "$1" ]; then
    content "$(snapshot_path "$1")" >"$partial/snapshot"
    is_intact "$partial/snapshot" || fail "the copy of the snapshot in $partial is damaged. Check $1 and the free space"
    sync "$partial/snapshot"
  fi
  mv "$partial" "$backup" && sync "$server"
}

reset() {
  [ ! -e "$backup/reset-finished" ] || return 0
  [ -d "$backup" ] || fail "$backup does not exist, so the datastore was not reset"
  # In both cases, k3s would create an empty cluster.
  [ ! -e "$server/db/etcd/tombstone" ] || fail "$server has an etcd tombstone"
  [ -f "$backup/snapshot" ] || [ -d "$server/db/etcd/member/wal" ] || fail "$server has no etcd datastore"
  # The added flags come first, because k3s ignores the flags that follow a stray operand. They override config.yaml.
  position=program
  for word in "$@"; do
    shift
    case $position:$word in
      program:server)
        position=flags
        # etcd 3.5 can drop a write from its log that its database already has. A Raft snapshot makes new members copy
        # the database instead of replaying that log.
        set -- "$@" server --cluster-reset --server= --log= --etcd-s3=false --etcd-arg=snapshot-count=1
        [ ! -f "$backup/snapshot" ] || set -- "$@" "--cluster-reset-restore-path=$backup/snapshot"
        ;;
      flags:--server | flags:-server | flags:-s | flags:--log | flags:-l) position=value ;;
      value:*) position=flags ;;
      flags:--server=* | flags:-server=* | flags:-s=* | flags:--log=* | flags:-l=* | flags:--etcd-s3 | flags:--etcd-s3=*) ;;
      *) set -- "$@" "$word" ;;
    esac
  done
  [ "$position" != program ] || fail 'the service does not run "k3s server"'
  : >"$backup/reset-started" && sync "$backup" || exit 1
  # k3s writes this flag before a reset, and refuses to reset while it exists.
  rm -f "$server/db/reset-flag"
  # The collection's Tailscale wrapper would wait for the join host, which may be lost.
  unset K3S_URL GITHUB_RUNNER_JOIN_HOST
  # A reset overwrites server/token without reading it. A configured token takes precedence over this variable.
  [ ! -f "$backup/token" ] || export K3S_TOKEN="${K3S_TOKEN:-$(cat "$backup/token")}"
  # The exit status proves nothing: it is 0 after SIGTERM as well.
  "$@" 2>&1 | tee "$backup/reset.log"
  grep -q 'restart without --cluster-reset flag' "$backup/reset.log" || fail "k3s did not finish the reset. See $backup/reset.log"
  [ -e "$server/db/reset-flag" ] || fail "k3s exited without resetting $server. Check the data-dir of the service"
  : >"$backup/reset-finished" && sync "$backup"
}

# etcd talks to no peer during a reset, so the copy is still a valid member of the old cluster.
undo() {
  [ -d "$backup" ] || return 0
  if [ -e "$backup/reset-started" ]; then
    rm -f "$backup/reset-finished" "$server/db/reset-flag"
    copy "$backup/etcd" "$server/db/etcd.partial" || fail "$backup/etcd could not be copied back. Check the free space"
    [ ! -d "$server/db/etcd" ] || set_aside "$server/db/etcd"
    [ ! -d "$backup/etcd" ] || mv "$server/db/etcd.partial" "$server/db/etcd" || exit 1
    copy "$backup/tls" "$server/tls" && copy "$backup/cred" "$server/cred" || exit 1
    [ ! -f "$backup/token" ] || cp -p "$backup/token" "$server/token" || exit 1
  fi
  set_aside "$backup"
}

set_aside() {
  number=1
  while [ -e "$1.abandoned.$number" ]; do number=$((number + 1)); done
  mv "$1" "$1.abandoned.$number" || fail "$1 could not be moved aside"
}

operation=$1
server=$2
if [ "$operation" = inspect ]; then
  inspect "$3" "$4" 2>/dev/null
  exit 0
fi
backup=$server/$3
shift 3
case $operation in
  back-up) back_up "$1" ;;
  reset) reset "$@" ;;
  undo) undo ;;
  *) fail "unknown operation $operation" ;;
esac
