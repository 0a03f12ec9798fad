#!/bin/sh
# Renames the datastore, certificates and credentials in `$1`, the k3s `server` directory, to `*.demoted`. Earlier
# backups get a numeric suffix. Nothing is deleted.
#
# A mount point or link stays in place: its content moves to a subdirectory on the same disk, and `*.demoted` links to
# that. What identifies a datastore moves last, so that an interrupted step is planned again.
# Needs directories.sh.
cd "$1" 2>/dev/null || exit 0
set_aside "$(dirname "$1")/$REGRADE_LEVEL" "$(dirname "$1")/$REGRADE_LEVEL.demoted" || exit 1
for folder in tls cred db; do
  if [ ! -L "$folder" ] && ! is_mount "$folder"; then
    set_aside "$folder" "$folder.demoted" || exit 1
    continue
  fi
  # shellcheck disable=SC2010 # No name is taken from the listing.
  ls "$folder/" | grep -qvx 'lost+found' || continue
  backup=$(mktemp -d "$folder/.demoted.XXXXXX") && vacate "$folder.demoted" && ln -s "$backup" "$folder.demoted" || exit 1
  for entry in "$folder"/*; do
    case ${entry##*/} in lost+found | state.db | etcd) ;; *) mv "$entry" "$backup/" || exit 1 ;; esac
  done
  for entry in state.db etcd; do set_aside "$folder/$entry" "$backup/$entry" || exit 1; done
done
