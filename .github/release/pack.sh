#!/usr/bin/env bash
# pack.sh X.Y.Z: sets the version that `fleet-role --version` prints, and writes fleet-role-X.Y.Z.tgz.
set -euo pipefail

npm version --no-git-tag-version --allow-same-version "${1:?usage: pack.sh X.Y.Z}"
# `fleet-role init` refers to the action by this repository and version.
npm pkg set "repository=github:${GITHUB_REPOSITORY:?}"
npm pack --silent
