# Never listed in COMPOSE_FILE. Its mount creates the server's volume on an agent that has no server container.
services:
  role-actuator:
    image: sidecar
    profiles: [role-actuator]
    entrypoint: [sleep, "86400"]
    restart: unless-stopped
    stop_signal: SIGKILL
    volumes:
      - /home/fleet/.github-runner:/home/fleet/.github-runner
      - fleet-role:/etc/github-runner
      - k3s-data:/var/lib/rancher/k3s
