#!/bin/sh
# Functions that inspect, stage and install the k3s binary. EXEC_START is what the unit starts, and VERSION the release to
# install.
#
# Most tools keep a plain file. The PyratLabs role keeps k3s-VERSION, and links k3s and its other names to that.

version_of() { "$1" --version 2>&1 | head -n 1; }
has_version() { version_of "$1" | grep -qF " version $2 "; }
digest_of() { sha256sum <"$1" | cut -d ' ' -f 1; }
free_in() { df -Pk "$1" | awk 'END { print $(NF - 2) }'; }

program=$(command -v "$EXEC_START") || program=$EXEC_START
current=$(readlink -f "$program")
installed=$(version_of "$program")
release=$(printf '%s\n' "$installed" | cut -d ' ' -f 3)
directory=$(dirname "$current")
staged=$directory/.k3s.staged
if [ "$current" = "$directory/k3s-$release" ]; then
  layout=symlinks
elif [ "$(stat -c %i "$directory/k3s-$release" 2>/dev/null)" = "$(stat -c %i "$current")" ]; then
  layout=hardlinks
else
  layout=plain
fi

# Prints the binary of VERSION that an earlier upgrade has left beside the installed one, if there is one.
find_kept() {
  for each in "$current.previous" "$directory/k3s-$VERSION"; do
    ! has_version "$each" "$VERSION" || { echo "$each" && return; }
  done
}

# A link needs no space, which a failed release may have used up.
stage_kept() { rm -f "$staged" && ln "$(find_kept)" "$staged"; }

# `$1` is the data directory.
inspect() {
  printf 'installed %s\npath %s\nlayout %s\nmachine %s\n' "$installed" "$current" "$layout" "$(uname -m)"
  [ "$release" != "$VERSION" ] && [ -n "$VERSION" ] || return 0
  [ ! -w "$directory" ] || echo 'writable yes'
  [ ! -f "$staged" ] || printf 'staged %s\n' "$(digest_of "$staged")"
  printf 'kept %s\n' "$(find_kept)"
  printf 'size %s\n' "$(stat -c %s "$current")"
  for each in "$directory" "$1" "$UPLOADS"; do
    printf 'free %s %s %s\n' "$(stat -c %d "$each")" "$(free_in "$each")" "$each"
  done
}

# `$1` is the data directory.
list_archives() {
  for each in "$1"/agent/images/k3s-airgap-images*; do
    [ ! -f "$each" ] || printf 'archive %s %s\n' "$(digest_of "$each")" "$each"
  done
}

# The SHA-256 of what the unit will start after `install_staged`. Empty if nothing is staged.
next_digest() {
  if [ "$release" = "$VERSION" ]; then
    digest_of "$current"
  elif [ -f "$staged" ]; then
    digest_of "$staged"
  fi
}

refuse() {
  rm -f "$staged.part"
  echo "$1" >&2
  exit 1
}

# `$1` is the uploaded file, and `$2` its SHA-256. The login user owns the upload, so only the copy is trusted.
stage() {
  trap 'rm -f "$UPLOADS"/fleet-role-upload.*' EXIT
  rm -f "$staged.part"
  cat "$1" >"$staged.part" || refuse "$directory is full or read-only"
  [ "$(digest_of "$staged.part")" = "$2" ] || refuse 'the file was damaged on its way to the host'
  chown "$(stat -c %u:%g "$current")" "$staged.part" || refuse 'its owner could not be set'
  chmod "$(stat -c %a "$current")" "$staged.part" || refuse 'its mode could not be set'
  # Under SELinux, k3s can start containers only with the label that its installer gave it.
  label=$(stat -c %C "$current" 2>/dev/null)
  case $label in
    *:*:*) chcon "$label" "$staged.part" || refuse "it could not be given the SELinux label $label" ;;
  esac
  found=$(version_of "$staged.part")
  case $found in
    *" version $VERSION "*) ;;
    *) refuse "it does not report $VERSION there, but: $found" ;;
  esac
  sync "$staged.part" && mv -f "$staged.part" "$staged"
}

# Gives the file `$1` the name `$2`, which exists throughout. `$3` is the option for ln.
relink() { ln "$3" "$1" "$2.new" && mv -f "$2.new" "$2"; }

# `$1` is the state of the service, `crashing` or `other`, and `$2` the last verified release. After a failed upgrade,
# k3s.previous is the good binary. That is kept, whether the host now goes back to it or tries another release.
keep_previous() {
  if [ -f "$current.previous" ]; then
    [ "$1" != crashing ] && ! has_version "$current.previous" "$VERSION" && ! has_version "$current.previous" "$2" ||
      return 0
  fi
  rm -f "$current.previous" && ln "$current" "$current.previous"
}

# Every step can be repeated, and the unit's program changes last. The arguments are as for `keep_previous`.
install_staged() {
  [ "$release" != "$VERSION" ] || return 0
  [ -f "$staged" ] || refuse "k3s $VERSION has not been staged"
  has_version "$staged" "$VERSION" || refuse "the staged binary is not k3s $VERSION"
  if [ "$layout" = plain ]; then
    keep_previous "$1" "$2" && mv -f "$staged" "$current" && sync "$directory"
    return
  fi
  option=-f
  [ "$layout" = hardlinks ] || option=-sf
  # In a rollback, the two are one file already, which ln would refuse.
  [ "$(stat -c %i "$staged")" = "$(stat -c %i "$directory/k3s-$VERSION" 2>/dev/null)" ] ||
    ln -f "$staged" "$directory/k3s-$VERSION" || return
  old=$(stat -c %i "$current")
  for name in kubectl crictl ctr k3s; do
    link=$(dirname "$program")/$name
    [ "$(stat -L -c %i "$link" 2>/dev/null)" != "$old" ] || relink "$directory/k3s-$VERSION" "$link" "$option" || return
  done
  rm -f "$staged" && sync "$directory"
}
