services:
  k3s:
    volumes: ["fleet-role:/etc/github-runner:ro"]
  k3s-agent:
    volumes: ["fleet-role:/etc/github-runner:ro"]
  regrade:
    volumes: ["fleet-role:/etc/github-runner:ro"]
volumes:
  fleet-role: {}
