# The second form of fleet-role's override, placed under the same name docker-compose.fleet-role.yml: for services whose
# entrypoint is an older one of ours. It mounts the role directory as the first form does and starts the entrypoint that
# lies in it. The service keeps its `command`; ours drops a role that is repeated there.
#
# Where only one service has such an entrypoint, the `entrypoint:` line of the other is left out: each is one whole line.
services:
  k3s:
    entrypoint: [/etc/github-runner/node-entrypoint.sh, server]
    volumes:
      - type: bind
        source: ./fleet-role.d
        target: /etc/github-runner
        read_only: true
        bind:
          create_host_path: false
  k3s-agent:
    entrypoint: [/etc/github-runner/node-entrypoint.sh, agent]
    volumes:
      - type: bind
        source: ./fleet-role.d
        target: /etc/github-runner
        read_only: true
        bind:
          create_host_path: false
