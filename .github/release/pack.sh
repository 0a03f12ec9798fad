#!/usr/bin/env bash
# Writes fleet-role-X.Y.Z.tgz from the release's commit.
set -euo pipefail

# `fleet-role init` pins the action to gitHead. A commit cannot contain its own SHA, so only the tarball has it.
trap 'git checkout --quiet -- package.json' EXIT
npm pkg set "gitHead=$(git rev-parse HEAD)"
npm pack --silent
