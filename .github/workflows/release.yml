name: Release
on:
  push:
    branches: [main]
permissions: {}
# Releases run one at a time and are never cancelled once started.
concurrency:
  group: release
  cancel-in-progress: false
jobs:
  check:
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml
  real-k3s:
    permissions:
      contents: read
    uses: ./.github/workflows/real-k3s.yml
  release:
    needs: [check, real-k3s]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: release
    permissions:
      contents: write # pushes the version, the tags and the release
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - name: Check that dist/ is up to date
        run: |
          npm ci --no-audit --no-fund
          npm run check-dist
      - name: Install semantic-release
        run: npm ci --no-audit --no-fund --ignore-scripts --prefix .github/release
      # A required check rejects the release's commit, and the job's own token cannot be exempted from that rule. A GitHub
      # App can: see docs/development/contributing.md#protect-main.
      - name: Get a token that may push to a protected main
        id: app
        if: vars.RELEASE_APP_CLIENT_ID != ''
        uses: actions/create-github-app-token@acaece7d8da19e4b5d04e168913c70a76932682e # v3.5.0
        with:
          client-id: ${{ vars.RELEASE_APP_CLIENT_ID }}
          private-key: ${{ secrets.RELEASE_APP_PRIVATE_KEY }}
          permission-contents: write
      - name: Publish the release
        env:
          GITHUB_TOKEN: ${{ steps.app.outputs.token || github.token }}
        run: .github/release/node_modules/.bin/semantic-release --extends "$PWD/.github/release/release.config.mjs"
