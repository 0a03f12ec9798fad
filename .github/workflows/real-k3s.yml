name: Real k3s
# Runs end-to-end scenarios with k3s in place of the stand-in.
on:
  workflow_call:
  workflow_dispatch:
  schedule:
    - cron: "23 3 * * 1"
  pull_request:
    paths:
      - .github/real-k3s/**
      - .github/workflows/real-k3s.yml
      - examples/node/**
      - src/adapters/kubernetes/**
      - src/adapters/hosts/**
      - src/node/**
      - src/core/plan/drain.ts
      - src/core/plan/recovery/**
      - src/core/plan/restart/**
      - src/core/plan/uncordon.ts
      - test/test-fleet/**
permissions: {}
concurrency:
  group: real-k3s-${{ github.event_name }}-${{ github.event.pull_request.number || github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  scenario:
    strategy:
      fail-fast: false
      matrix:
        include:
          # The systemd jobs run the release in `binary`, which is that of the stable channel. A download is verified
          # by its release's checksum file, so to raise a release, change it here and in docs/reference/test-cluster.md.
          - { layout: k3s-ansible, scenario: lifecycle, binary: v1.37.4+k3s1 }
          - { layout: k3s-ansible, scenario: recover, binary: v1.37.4+k3s1 }
          # Starts with one server on SQLite.
          - { layout: k3s-ansible, scenario: resize, binary: v1.37.4+k3s1 }
          # The built-in upgrade, from the previous minor release and through a mirror. It takes etcd from 3.6 to 3.7.
          - { layout: k3s-ansible, scenario: maintenance-systemd, binary: v1.36.8+k3s1, next: v1.37.4+k3s1 }
          # This job stays on the oldest tested release when the others are raised.
          - { layout: k3s-ansible, scenario: lifecycle, binary: v1.34.1+k3s1 }
          # The Compose jobs run the images that `env` names.
          - { layout: collection-compose, scenario: lifecycle }
          - { layout: collection-compose, scenario: recover }
          - { layout: collection-compose, scenario: maintenance-compose }
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    # The tests start their own Docker Engine. Its data needs a volume because overlayfs cannot be nested.
    container:
      image: node:26-bookworm
      options: --init --privileged --volume /var/lib/docker --volume /lib/modules:/lib/modules:ro
    env:
      # The Compose jobs run 1.34, the release of the pinned digest. To raise it, change the next four values together,
      # and read the digest from the registry: docker buildx imagetools inspect rancher/k3s:TAG
      K3S_VERSION: v1.34.1+k3s1
      K3S_IMAGE_DIGEST: sha256:5e0707cfd1239b358ef73f3254bc3eadc027dd30cd5ec6ca41e29e47652a1b8c
      FLEET_ROLE_K3S_IMAGE: rancher/k3s:v1.34.1-k3s1
      FLEET_ROLE_K3S_NEXT_IMAGE: rancher/k3s:v1.34.7-k3s1
      FLEET_ROLE_K3S_BINARY: /opt/real-k3s/k3s
      FLEET_ROLE_K3S_NEXT_BINARY: /opt/real-k3s-next/k3s
      SCENARIO: ${{ matrix.scenario }}
      FLEET_ROLE_TOOLS: ${{ matrix.layout }}
      FLEET_ROLE_E2E_LOGS: logs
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
      # The kernel does not load br_netfilter on demand, and k3s cannot load a module from inside a test machine.
      - name: Load the kernel modules that k3s needs
        run: modprobe --all br_netfilter overlay
      - name: Download and verify the k3s binary
        if: matrix.binary
        env:
          K3S_VERSION: ${{ matrix.binary }}
        run: |
          bash .github/real-k3s/download.sh "$(dirname "$FLEET_ROLE_K3S_BINARY")"
          "$FLEET_ROLE_K3S_BINARY" --version | grep -F "$K3S_VERSION"
      - name: Download and verify the release to upgrade to
        if: matrix.next
        env:
          K3S_VERSION: ${{ matrix.next }}
        run: bash .github/real-k3s/download.sh "$(dirname "$FLEET_ROLE_K3S_NEXT_BINARY")"
      - name: Pull the k3s image by digest, and check its release
        if: matrix.layout == 'collection-compose'
        run: |
          docker pull "rancher/k3s@$K3S_IMAGE_DIGEST"
          docker tag "rancher/k3s@$K3S_IMAGE_DIGEST" "$FLEET_ROLE_K3S_IMAGE"
          docker run --rm --network none "$FLEET_ROLE_K3S_IMAGE" --version | grep -F "$K3S_VERSION"
      - name: Pull the image to upgrade to
        if: matrix.scenario == 'maintenance-compose'
        run: docker pull "$FLEET_ROLE_K3S_NEXT_IMAGE"
      # k3s starts and joins more slowly than the stand-in, so a test gets twice the usual 20 minutes.
      - name: Run the scenario
        run: npm run e2e -- --testTimeout=2400000 "$SCENARIO"
      - name: Upload the logs of the nodes and of fleet-role
        if: failure() || cancelled()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: logs-${{ matrix.layout }}-${{ matrix.scenario }}-${{ matrix.binary || 'image' }}-${{ github.run_attempt }}
          path: logs
          retention-days: 14
