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
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@2028fbc5c25fe9cf00d9f06a71cc4710d4507903 # v6.0.0
        with:
          node-version: 26
      # The bundled packages are devDependencies. audit=false in .npmrc affects only installations.
      - name: Check the lock file for known vulnerabilities
        working-directory: ${{ matrix.directory }}
        env:
          LEVEL: ${{ matrix.level }}
        run: npm audit --package-lock-only --include=dev --audit-level="$LEVEL"
