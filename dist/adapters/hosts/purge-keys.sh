#!/bin/sh
# Finds, and on request deletes, the keys and data that a former server has left on its host. Needs directories.sh.
#
# The arguments are `list` or `purge`, the data directory, and then any of these:
#   admin:PATH      where k3s wrote the admin kubeconfig
#   copy:PATH       where a playbook may have copied it
#   token:PATH      a token file that a service still uses
#   config:PATH     a configuration file, which may contain the server token
#   confirmed:PATH  what `purge` may delete
# `list` prints lines of a kind and a path. Only the kind `secret` is deleted. The last line is `end`.
operation=$1
cd "$2" || exit 1
shift 2
given=$(printf '%s\n' "$@")
paths() { printf '%s\n' "$given" | sed -n "s/^$1://p"; }
has_content() { if [ -d "$1" ]; then [ -n "$(ls -A "$1/")" ]; else [ -s "$1" ]; fi; }
has_mount_below() { grep -qsF " $(printf '%s' "$(pwd -P)/$1" | sed 's/ /\\040/g')/" /proc/self/mountinfo; }
is_elsewhere() { [ -L "server/$1" ] || (cd -P server 2>/dev/null && is_mount "$1"); }
in_use=$(paths token | while IFS= read -r path; do readlink -f "$path"; done)

# A snapshot directory can be a share that other servers use too, so mounts and links are never entered.
classify() (
  cd -P "$(dirname "$1")" || exit 1
  name=${1##*/}
  if is_mount "$name" || { [ -L "$name" ] && [ "$name" = snapshots ]; }; then
    ! has_content "$name" || printf 'external %s\n' "$(readlink -f "$name")"
  elif [ -L "$name" ]; then
    return 0
  elif has_mount_below "$name" || [ -L "$name/snapshots" ]; then
    classify_all "$PWD/$name"/* "$PWD/$name"/.[!.]*
  elif printf '%s\n' "$in_use" | grep -qxF -e "$PWD/$name"; then
    printf 'token %s\n' "$PWD/$name"
  elif has_content "$name"; then
    printf 'secret %s\n' "$PWD/$name"
  fi
)

classify_all() { for entry in "$@"; do ! is_there "$entry" || classify "$entry" || return 1; done; }

# The files of a datastore in the directory $1, by the names that k3s, a recovery, a backup and its restore give them.
datastore_files() {
  classify_all "$1"/etcd "$1"/etcd-tmp "$1"/etcd-old-[0-9]* "$1"/etcd-backup-[0-9]* \
    "$1"/etcd.partial "$1"/etcd.abandoned.[0-9]* \
    "$1"/state.db "$1"/state.db-shm "$1"/state.db-wal "$1"/state.db-journal "$1"/state.db.migrated \
    "$1"/fleet-role-backup-* "$1"/fleet-role-partial-* "$1"/fleet-role-replaced.*
}

# If server/db is a link or a mount, its disk may hold the user's own directories. A demotion archives all of them
# in server/db/.demoted.*, so those archives are not deleted as a whole either.
database_files() {
  for folder in server/db/.demoted.* server/db; do
    datastore_files "$folder" || return 1
    if [ "$folder" = server/db ] && ! is_elsewhere db; then
      classify_all "$folder/snapshots" || return 1
    elif has_content "$folder/snapshots"; then
      printf 'external %s\n' "$(readlink -f "$folder/snapshots")"
    fi
  done
}

# A host that was demoted by hand or by the collection's controller has its files under their usual names.
server_files() {
  classify_all server/node-token server/agent-token server/token \
    server/manifests.demoted* agent/pod-manifests.demoted server/db.before-recovery-* || return 1
  database_files || return 1
  classify_all server/db.demoted* server/rotate-ca server/tls-[0-9]* server/cred.demoted* server/tls.demoted* || return 1
  for folder in server/cred server/tls; do
    if is_elsewhere "${folder#*/}"; then
      # A demotion archives the content of such a directory inside it.
      classify_all "$folder"/.demoted.* "$folder"/*.key "$folder"/*.kubeconfig "$folder"/etcd "$folder"/passwd
    else
      classify_all "$folder"
    fi || return 1
  done
}

admin_value() { paths admin | while IFS= read -r path; do [ ! -f "$path" ] || sed -n "s/^[ -]*$1: //p" "$path"; done; }
is_admin() { printf '%s\n' "$written" | grep -qxF -e "$1" || { [ -n "$key" ] && printf '%s\n' "$key" | grep -qF -f - "$1"; }; }

# A copy of the admin kubeconfig has the admin's key, and nothing else. Any other file for this cluster is the user's.
kubeconfigs() {
  authority=$(admin_value certificate-authority-data)
  key=$(admin_value client-key-data)
  [ -n "$authority" ] || return 0
  written=$(paths admin | while IFS= read -r path; do readlink -f "$path"; done)
  { paths copy; printf '%s\n' "$written"; } | while IFS= read -r path; do
    { [ -f "$path" ] && grep -qF -e "$authority" "$path"; } || continue
    if is_admin "$path" && [ "$(grep -cE '^[ -]*(server: |user: *$)' "$path")" = 2 ]; then
      printf 'secret %s\n' "$path"
    # Another client key may be that of an earlier admin certificate, which stays valid.
    elif grep -q 'client-key-data:' "$path"; then
      printf 'kubeconfig %s\n' "$path"
    fi
  done
}

token_files() {
  password=$(sed 's/^K10[^:]*::[^:]*://' server/token 2>/dev/null)
  paths token | while IFS= read -r path; do [ ! -f "$path.replaced" ] || printf 'secret %s\n' "$path.replaced"; done
  [ -z "$password" ] || { paths token; paths config; } | while IFS= read -r path; do
    ! printf '%s\n' "$password" | grep -qswF -f - "$path" || printf 'token %s\n' "$path"
  done
}

# The server's files identify a former server. They come last, so that an interrupted purge finds the rest again. The
# collection's admin kubeconfig does so too, because a purge by an earlier release has left it behind.
list() {
  [ ! -e server ] || ls server/ >/dev/null || return 1
  found=$(server_files) || return 1
  if [ -s admin-kubeconfig.yaml ] || printf '%s\n' "$found" | grep -q '^secret '; then kubeconfigs; token_files; fi
  printf '%s\n' "$found"
}

# The guards recognise a former member by server/db.demoted, so that is emptied and never missing.
purge() {
  marker=$(cd -P server && { [ -d db.demoted ] || { rm -f db.demoted && mkdir -m 700 db.demoted; }; } && cd -P db.demoted && pwd) || return 1
  printf '%s\n' "$1" | sed -n 's/^secret //p' | while IFS= read -r path; do
    paths confirmed | grep -qxF -e "$path" || continue
    if [ "$path" = "$marker" ]; then rm -rf "${marker:?}"/* "$marker"/.[!.]*; else rm -rf "$path"; fi || exit 1
  done
}

listing=$(list) || exit 1
if [ "$operation" = purge ]; then purge "$listing" || exit 1; else printf '%s\n' "$listing"; fi
echo end
