# What fleet-role depends on in a Compose project of exadev.github_runner: one service per role, each with its own
# volumes, and the .env variables that reach them.
x-node: &node
  build:
    context: ./k3s
    args:
      K3S_VERSION: ${K3S_VERSION:?}
  privileged: true
  restart: unless-stopped
  tmpfs: [/run, /var/run]

x-entrypoint: &entrypoint ./k3s/node-entrypoint.sh:/usr/local/bin/github-runner-node:ro

services:
  k3s-agent:
    <<: *node
    profiles: [agent]
    container_name: ${K3S_AGENT_CONTAINER_NAME:-github-runner-k3s-agent}
    entrypoint: [/bin/sh, /usr/local/bin/github-runner-node, agent]
    environment:
      K3S_NODE_NAME: ${K3S_AGENT_NODE_NAME:-unnamed}
      K3S_NODE_TAINTS: ${K3S_NODE_TAINTS:-}
      K3S_TOKEN: ${K3S_TOKEN:?}
      K3S_URL: ${K3S_AGENT_SERVER_URL:-}
    volumes:
      - *entrypoint
      - k3s-agent-node:/etc/rancher/node
      - k3s-agent-data:/var/lib/rancher/k3s
      - k3s-agent-tailscale-data:/var/lib/tailscale

  k3s:
    <<: *node
    profiles: [server]
    container_name: ${K3S_CONTAINER_NAME:?}
    hostname: ${K3S_NODE_NAME:-unnamed}
    entrypoint: [/bin/sh, /usr/local/bin/github-runner-node, server]
    environment:
      K3S_DATASTORE: ${K3S_DATASTORE:-etcd}
      K3S_JOIN_SERVER_URL: ${K3S_JOIN_SERVER_URL:-}
      K3S_KUBECONFIG_OUTPUT: /output/kubeconfig.yaml
      K3S_NODE_TAINTS: ${K3S_NODE_TAINTS:-}
      K3S_TLS_SAN_LIST: ${K3S_TLS_SAN_LIST:?}
      K3S_TOKEN: ${K3S_TOKEN:?}
    ports: ["${K3S_API_PORT:-6443}:${K3S_API_PORT:-6443}"]
    volumes:
      - *entrypoint
      - k3s-node:/etc/rancher/node
      - ./kubeconfig:/output
      - k3s-data:/var/lib/rancher/k3s
      - k3s-tailscale-data:/var/lib/tailscale

  # Not a node: fleet-role must leave it running.
  regrade:
    image: sidecar
    profiles: [server, agent]
    entrypoint: [sleep, "86400"]
    restart: unless-stopped
    stop_signal: SIGKILL

volumes:
  k3s-agent-data:
  k3s-agent-node:
  k3s-agent-tailscale-data:
  k3s-data:
  k3s-node:
  k3s-tailscale-data:
