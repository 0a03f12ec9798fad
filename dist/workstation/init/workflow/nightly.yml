# After 60 days without activity in a public repository, GitHub disables every workflow file that has a schedule. The
# drift check has this file to itself, so that pull requests, merges and manual runs still work then.
name: fleet-role nightly

on:
  schedule:
    - cron: "17 4 * * *"

jobs:
  drift:
    uses: ./.github/workflows/fleet-role.yml
    secrets: inherit
    # GitHub requires every permission that a job of that file asks for. Each job still gets only its own.
    permissions:
      contents: read
      checks: write
      issues: write
      pull-requests: write
