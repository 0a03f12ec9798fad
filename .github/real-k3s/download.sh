#!/usr/bin/env bash
# download.sh DIRECTORY: downloads the k3s binary (amd64) of release $K3S_VERSION to DIRECTORY/k3s and verifies it against
# the release's checksum file. $K3S_RELEASES names a mirror of the release downloads.
set -euo pipefail

directory=${1:?usage: download.sh DIRECTORY}
version=${K3S_VERSION:?set it to a k3s release, such as v1.37.4+k3s1}
release=${K3S_RELEASES:-https://github.com/k3s-io/k3s/releases/download}/${version/+/%2B}

fail() {
  printf 'download.sh: %s\n' "$1" >&2
  exit 1
}

mkdir -p "$directory"
work=$(mktemp -d "$directory/.download.XXXXXX")
trap 'rm -rf "$work"' EXIT

for name in sha256sum-amd64.txt k3s; do
  curl --fail --silent --show-error --location --retry 3 --output "$work/$name" "$release/$name" ||
    fail "cannot download $release/$name; check K3S_VERSION"
done

expected=$(awk '$2 == "k3s" { print $1 }' "$work/sha256sum-amd64.txt")
[ -n "$expected" ] || fail "$release/sha256sum-amd64.txt has no entry for k3s"
actual=$(openssl dgst -sha256 -r "$work/k3s" | cut -d ' ' -f 1)
[ "$actual" = "$expected" ] || fail "checksum mismatch for $release/k3s: expected $expected, got $actual"

chmod 755 "$work/k3s"
mv "$work/k3s" "$directory/k3s"
