# The label that the workflow in README.md asks for.
self-hosted-runner:
  labels: [fleet-role]
