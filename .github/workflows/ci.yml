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
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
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
