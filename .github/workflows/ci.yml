name: CI
# For pushes to main, release.yml calls this workflow before it releases.
on:
  pull_request:
  merge_group:
  workflow_call:
permissions: {}
concurrency:
  group: ci-${{ github.event.pull_request.number || github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  part:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # With five shards, the longest scenario fills one of them, so a sixth would save no time.
        part: [static, test, mutation, "e2e:1/5", "e2e:2/5", "e2e:3/5", "e2e:4/5", "e2e:5/5"]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    # The tests start their own Docker Engine. Its data needs a volume because overlayfs cannot be nested.
    container:
      image: node:26-bookworm
      options: --init --privileged --volume /var/lib/docker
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
      - name: Trust the checkout, which belongs to another user than the container's
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Run the checks
        env:
          PART: ${{ matrix.part }}
        run: bash .ci/run "$PART"
  # The job to require in branch protection. GitHub counts a skipped job as passed, so it also runs after a failure.
  check:
    needs: [part]
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - name: Require every part to have passed
        env:
          RESULT: ${{ needs.part.result }}
        run: test "$RESULT" = success
