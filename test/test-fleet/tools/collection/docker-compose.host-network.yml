services:
  k3s:
    network_mode: host
    ports: !reset []
  k3s-agent:
    network_mode: host
