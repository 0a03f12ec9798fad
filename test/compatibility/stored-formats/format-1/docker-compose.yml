# One node of the fleet. It has both services, and one of them runs: COMPOSE_PROFILES in .env says which one a plain
# `docker compose up -d` starts, server or agent. Once fleet-role is in charge, its role file decides: the service that
# it does not name idles, whoever starts it.
name: github-runner

x-node: &node
  image: ${NODE_IMAGE:-github-runner-node}
  build:
    context: .
    args:
      K3S_VERSION: ${K3S_VERSION:-v1.34.4-k3s1}
      TAILSCALE_VERSION: ${TAILSCALE_VERSION:-stable}
  # k3s and the mesh work on the host's network; etcd's address must stay the same when the container is recreated.
  network_mode: host
  privileged: true
  restart: unless-stopped
  # k3s takes five seconds before it stops its other parts; ten in all would be tight.
  stop_grace_period: 30s
  tmpfs:
    - /run
    - /var/run
  volumes:
    - type: volume
      source: k3s
      target: /var/lib/rancher/k3s
    - type: volume
      source: tailscale
      target: /var/lib/tailscale
    # The node password. The image keeps it in the container, so server and agent would have two, and each recreate
    # would make another: k3s then refuses the agent. One directory of the host for both.
    - type: bind
      source: ./node
      target: /etc/rancher/node
      bind:
        create_host_path: true
    - /lib/modules:/lib/modules:ro

x-environment: &environment
  K3S_TOKEN: ${K3S_TOKEN:?set K3S_TOKEN in .env, the same on every node}
  K3S_VPN_AUTH_JOIN_KEY: ${K3S_VPN_AUTH_JOIN_KEY:-}
  K3S_VPN_AUTH_CONTROL_SERVER_URL: ${K3S_VPN_AUTH_CONTROL_SERVER_URL:-}

services:
  k3s:
    <<: *node
    container_name: github-runner-k3s
    profiles: [server]
    entrypoint: [/usr/local/bin/node-entrypoint.sh, server]
    environment:
      <<: *environment
      K3S_JOIN_SERVER_URL: ${K3S_JOIN_SERVER_URL:-}
      K3S_API_PORT: ${K3S_API_PORT:-6443}
      K3S_TLS_SAN_LIST: ${K3S_TLS_SAN_LIST:-}
      K3S_DATASTORE: ${K3S_DATASTORE:-etcd}
      K3S_MESH_SELF_HOSTED_HEALTH_URL: ${K3S_MESH_SELF_HOSTED_HEALTH_URL:-}

  k3s-agent:
    <<: *node
    container_name: github-runner-k3s-agent
    profiles: [agent]
    entrypoint: [/usr/local/bin/node-entrypoint.sh, agent]
    environment:
      <<: *environment
      K3S_URL: ${K3S_URL:-}

volumes:
  k3s:
  tailscale:
