# Mounts the directory in which fleet-role records this node's role. fleet-role removes this file and its COMPOSE_FILE
# entry when it is turned off.
x-role-directory: &role-directory
  type: bind
  source: ./fleet-role.d
  target: /etc/github-runner
  read_only: true
  bind:
    # An empty directory would let both services start, so a missing one must be an error.
    create_host_path: false

services:
  k3s:
    volumes: [*role-directory]
  k3s-agent:
    volumes: [*role-directory]
