services:
  k3s:
    volumes: ["./fleet-role.d:/etc/github-runner:ro"]
  k3s-agent:
    volumes: ["./fleet-role.d:/etc/github-runner:ro"]
  regrade:
    volumes: ["./fleet-role.d:/etc/github-runner:ro"]
