name: macOS
# Runs the CLI and the scripts for Compose hosts with macOS's own /bin/sh and tools. The runner has no Docker.
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
permissions: {}
concurrency:
  group: macos-${{ github.event.pull_request.number || github.ref }}
  cancel-in-progress: true
jobs:
  scripts:
    runs-on: macos-15
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@2028fbc5c25fe9cf00d9f06a71cc4710d4507903 # v6.0.0
        with:
          node-version: 24
      - name: Install
        run: npm ci --no-audit --no-fund
      - name: Install and run the CLI
        run: |
          npm install --global "./$(npm pack --silent)"
          fleet-role --version
          fleet-role demo
      - name: Parse the shipped scripts
        run: find dist -name '*.sh' -print0 | xargs -0 -n 1 /bin/sh -n
      - name: Run the host scripts
        run: PATH="/usr/bin:/bin:$PATH" npm test -- test/hosts/ssh/shell.test.ts test/hosts/compose
