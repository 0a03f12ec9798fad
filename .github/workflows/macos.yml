name: macOS
# Runs the CLI, the Action and both test suites with macOS's own /bin/sh and tools. The runner has no Docker.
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
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - name: Install
        run: npm ci --no-audit --no-fund
      - name: Install and run the CLI
        run: |
          npm install --global "./$(npm pack --silent)"
          fleet-role --version
          fleet-role demo
      - name: Run the Action
        id: action
        uses: ./
        with:
          mode: plan
          inventory: examples/k3s-ansible/inventory.yml
          check-run: false
      - name: Check its plan
        env:
          PLAN: ${{ steps.action.outputs.plan }}
        run: node -e 'assert(JSON.parse(process.env.PLAN).clusters[0].hosts.some(({ role }) => role === "server"))'
      - name: Install sops as a generated workflow does
        run: /bin/bash -eo pipefail dist/workstation/init/workflow/install-sops.sh
      - name: Run sops
        run: sops --version --disable-version-check
      - name: Parse the shipped scripts
        run: find dist -name '*.sh' -print0 | xargs -0 -n 1 /bin/sh -n
      - name: Run the quick suite
        run: PATH="/usr/bin:/bin:$PATH" npm test
      - name: Run the long scenarios
        run: PATH="/usr/bin:/bin:$PATH" npm run test:long
