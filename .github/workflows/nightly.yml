name: Nightly
# Checks that are too slow for every change: the model with two faults and with new seeds, the benchmark and all
# fleet layouts. They take several hours of runner time, which a private repository pays for. There, the schedule starts
# no job unless the repository variable NIGHTLY is true.
on:
  workflow_dispatch:
  schedule:
    - cron: "41 2 * * *"
permissions: {}
concurrency:
  group: nightly
  cancel-in-progress: false
jobs:
  long:
    if: github.event_name != 'schedule' || github.event.repository.visibility == 'public' || vars.NIGHTLY == 'true'
    strategy:
      fail-fast: false
      matrix:
        command: [model, bench]
        include:
          - { command: e2e, shard: 1/4 }
          - { command: e2e, shard: 2/4 }
          - { command: e2e, shard: 3/4 }
          - { command: e2e, shard: 4/4 }
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    # The tests start their own Docker Engine. Its data needs a volume because overlayfs cannot be nested.
    container:
      image: node:26-bookworm
      options: --init --privileged --volume /var/lib/docker
    env:
      FLEET_ROLE_TOOLS: all
      COMMAND: ${{ matrix.command }}
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
      - name: Unmount the runner's Docker socket, whose engine cannot see this container's files
        run: umount /var/run/docker.sock
      - name: Delegate cgroup controllers to nested containers
        run: bash .github/delegate-cgroups.sh /sys/fs/cgroup
      - name: Install
        run: bash .ci/install.sh && npm ci --no-audit --no-fund
      - name: Install semantic-release for the rehearsal
        run: npm ci --ignore-scripts --prefix .github/release
      - name: Run the check
        run: npm run "$COMMAND" -- ${SHARD:+"--shard=$SHARD"}
  # test/model/seed-policy.ts decides which violations fail this job.
  sequences:
    if: github.event_name != 'schedule' || github.event.repository.visibility == 'public' || vars.NIGHTLY == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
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
      - name: Play a range of seeds that no earlier night has played
        run: |
          first=$((1000000 + GITHUB_RUN_NUMBER * 10000))
          export FLEET_ROLE_SEEDS="$first-$((first + 1999))"
          echo "To replay on commit $GITHUB_SHA: FLEET_ROLE_SEEDS=$FLEET_ROLE_SEEDS npm test -- test/model/sequences" |
            tee -a "$GITHUB_STEP_SUMMARY"
          npm test -- test/model/sequences
