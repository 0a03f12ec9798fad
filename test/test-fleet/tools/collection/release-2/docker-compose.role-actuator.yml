# Not listed in COMPOSE_FILE. Its mount creates the server's volume on an agent that has no server container.
services:
  role-actuator:
    image: sidecar
    profiles: [role-actuator]
    entrypoint: [sleep, "86400"]
    restart: unless-stopped
    stop_signal: SIGKILL
    volumes: ["k3s-data:/var/lib/rancher/k3s"]
