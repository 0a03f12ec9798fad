name: CodeQL
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "37 4 * * 2"
permissions: {}
concurrency:
  group: codeql-${{ github.event.pull_request.number || github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  codeql:
    # In a private repository, code scanning is a paid feature, and this job would fail without it.
    if: github.event.repository.visibility == 'public' || vars.CODE_SCANNING == 'true'
    strategy:
      fail-fast: false
      matrix:
        language: [javascript-typescript, actions]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      actions: read # reads this run in a private repository
      contents: read
      security-events: write # uploads the results
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: github/codeql-action/init@536ab0cf61cdc964bbc218ac93b5274e7c297b2c # v4.39.7
        with:
          languages: ${{ matrix.language }}
          build-mode: none
          config: |
            paths-ignore: [dist, test]
      - uses: github/codeql-action/analyze@536ab0cf61cdc964bbc218ac93b5274e7c297b2c # v4.39.7
        with:
          category: /language:${{ matrix.language }}
