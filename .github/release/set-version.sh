#!/usr/bin/env bash
# set-version.sh X.Y.Z: sets the version that `fleet-role --version` prints.
set -euo pipefail

npm version --no-git-tag-version --allow-same-version "${1:?usage: set-version.sh X.Y.Z}"
# `fleet-role init` refers to the action by this repository.
npm pkg set "repository=github:${GITHUB_REPOSITORY:?}"
