# What fleet-role depends on in a Compose project of exadev.github_runner 4.29.5: one service per role, each with its
# own volumes, and the .env variables that reach them. No node mounts a path of the host.
x-node: &node
  build:
    context: ./k3s
    args:
      K3S_VERSION: ${K3S_VERSION:?}
      TAILSCALE_VERSION: ${TAILSCALE_VERSION:?}
  privileged: true
  restart: unless-stopped
  tmpfs: [/run, /var/run]
  logging:
    driver: json-file
    options: { max-size: "${K3S_LOG_MAX_SIZE:?}", max-file: "${K3S_LOG_MAX_FILE:?}" }

x-node-files: &node-files node-files:/usr/local/share/github-runner-node:ro

# A shell as process 1 ignores SIGTERM, and every stop would wait ten seconds for it.
x-sidecar: &sidecar
  restart: unless-stopped
  stop_signal: SIGKILL

services:
  k3s-agent:
    <<: *node
    profiles: [agent]
    container_name: ${K3S_AGENT_CONTAINER_NAME:-github-runner-k3s-agent}
    hostname: ${K3S_AGENT_NODE_NAME:-unnamed}
    entrypoint: [/bin/sh, /usr/local/share/github-runner-node/node-entrypoint.sh, agent]
    environment:
      - K3S_NODE_NAME=${K3S_AGENT_NODE_NAME:-unnamed}
      - K3S_NODE_TAINTS=${K3S_NODE_TAINTS:-}
      - K3S_TOKEN=${K3S_TOKEN:?}
      - K3S_URL=${K3S_AGENT_SERVER_URL:-}
    volumes:
      - *node-files
      - k3s-agent-node:/etc/rancher/node
      - k3s-agent-data:/var/lib/rancher/k3s
      - k3s-agent-tailscale-data:/var/lib/tailscale

  k3s:
    <<: *node
    profiles: [server]
    container_name: ${K3S_CONTAINER_NAME:-github-runner-k3s}
    hostname: ${K3S_NODE_NAME:-unnamed}
    entrypoint: [/bin/sh, /usr/local/share/github-runner-node/node-entrypoint.sh, server]
    environment:
      - K3S_CPU_WEIGHT=${K3S_CPU_WEIGHT:-}
      - K3S_DATASTORE=${K3S_DATASTORE:-etcd}
      - K3S_JOIN_SERVER_URL=${K3S_JOIN_SERVER_URL:-}
      - K3S_KUBE_RESERVED_CPU=${K3S_KUBE_RESERVED_CPU:-}
      - K3S_KUBE_RESERVED_MEMORY=${K3S_KUBE_RESERVED_MEMORY:-}
      - K3S_NODE_TAINTS=${K3S_NODE_TAINTS:-}
      - K3S_TLS_SAN_LIST=${K3S_TLS_SAN_LIST:?}
      - K3S_TOKEN=${K3S_TOKEN:?}
    ports: ["${K3S_API_PORT:-6443}:${K3S_API_PORT:-6443}"]
    volumes:
      - *node-files
      - k3s-node:/etc/rancher/node
      - k3s-data:/var/lib/rancher/k3s
      - k3s-kubeconfig:/var/lib/github-runner-kubeconfig
      - k3s-tailscale-data:/var/lib/tailscale

  # Keeps a copy of the admin kubeconfig in the project directory, and restores it if it is deleted.
  kubeconfig-mirror:
    <<: *sidecar
    image: localhost/tailscale/tailscale:${TAILSCALE_VERSION:?}
    profiles: [server]
    network_mode: none
    entrypoint:
      - /bin/sh
      - -c
      - |
        from=/published/kubeconfig.yaml to=/output/kubeconfig.yaml
        while sleep 2; do
          [ ! -s $$from ] || cmp -s $$from $$to || { install -m 644 $$from $$to.new && mv $$to.new $$to; }
        done
    volumes: ["k3s-kubeconfig:/published:ro", "./kubeconfig:/output"]

  # In both roles: fleet-role must leave it running.
  docker-prune:
    <<: *sidecar
    image: sidecar
    profiles: [server, agent]
    entrypoint: [sleep, "86400"]

  # Regrading is off, so this service never runs, and the playbook does not write its directory.
  regrade:
    <<: *sidecar
    build: ./regrade
    profiles: [regrade]
    volumes: ["./regrade:/usr/local/lib/fleet-regrade:ro"]

volumes:
  k3s-agent-data:
  k3s-agent-node:
  k3s-agent-tailscale-data:
  k3s-data:
  k3s-kubeconfig:
  k3s-node:
  k3s-tailscale-data:
  node-files:
