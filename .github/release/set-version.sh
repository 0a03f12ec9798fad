#!/usr/bin/env bash
# set-version.sh X.Y.Z: sets the version that `fleet-role --version` prints, and that the README's workflow uses.
set -euo pipefail

npm version --no-git-tag-version --allow-same-version "${1:?usage: set-version.sh X.Y.Z}"
# `fleet-role init` refers to the action by this repository.
npm pkg set "repository=github:${GITHUB_REPOSITORY:?}"
# A commit cannot contain its own SHA, so the README gets the tag. The release's description has the SHA.
sed -i -E "s,uses: (OWNER/fleet-role@SHA.*|[^ ]+@v[0-9]+\.[0-9]+\.[0-9]+)$,uses: $GITHUB_REPOSITORY@v$1," README.md
