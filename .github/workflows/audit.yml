name: Audit
# Users cannot update the packages in dist/, so a vulnerability in one of them needs a release.
on:
  workflow_dispatch:
  schedule:
    - cron: "17 4 * * *"
permissions: {}
concurrency:
  group: audit
  cancel-in-progress: false
jobs:
  audit:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { directory: ., level: low }
          # The release tools are not shipped.
          - { directory: .github/release, level: high }
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      # The bundled packages are devDependencies. audit=false in .npmrc affects only installations.
      - name: Check the lock file for known vulnerabilities
        working-directory: ${{ matrix.directory }}
        env:
          LEVEL: ${{ matrix.level }}
        run: npm audit --package-lock-only --include=dev --audit-level="$LEVEL"
