name: fleet-role

on:
  # No paths filter here: a required check must report on every pull request.
  pull_request:
  merge_group:
  push:
    branches: [main]
    # Other pushes do not log in to the hosts.
    paths:
      - hosts.ini
      - group_vars/**
      - host_vars/**
      - .github/workflows/fleet-role.yml
  schedule:
    - cron: "17 4 * * *"
  workflow_dispatch:
    inputs:
      mode:
        description: status and dry-run test access and change nothing
        type: choice
        options: [status, dry-run, apply, rejoin, restart, upgrade]
        default: status
      host:
        description: Server to rejoin, or the only node to restart or upgrade
      rollout:
        description: Restart nodes to activate guards and join URLs
        type: boolean
      force:
        description: Remove unreachable servers from etcd
        type: boolean
      abandon:
        description: Give up an unfinished restart or upgrade
        type: boolean

permissions:
  contents: read
  checks: write

jobs:
  # Plans offline, without the SSH key.
  plan:
    if: github.event_name == 'pull_request' || github.event_name == 'merge_group'
    runs-on: ubuntu-latest
    # An older plan must not finish after a newer one.
    concurrency: fleet-role-plan-${{ github.ref }}
    steps:
      - uses: octo/fleet-role@v1
        with:
          inventory: hosts.ini

  # Applies a push, checks for drift at night, and serves manual runs.
  hosts:
    if: github.event_name != 'pull_request' && github.event_name != 'merge_group'
    runs-on: ubuntu-latest
    # GitHub drops a pending job when a newer one enters its group, which is safe only for pushes.
    concurrency: fleet-role-${{ github.event_name == 'push' && 'push' || github.run_id }}
    steps:
      - uses: tailscale/github-action@v4
        with:
          oauth-client-id: ${{ secrets.TS_OAUTH_CLIENT_ID }}
          oauth-secret: ${{ secrets.TS_OAUTH_SECRET }}
          tags: tag:ci
      - uses: octo/fleet-role@v1
        with:
          mode: ${{ inputs.mode == 'dry-run' && 'plan' || inputs.mode || 'auto' }}
          observe: ${{ inputs.mode == 'dry-run' }}
          check-name: ${{ inputs.mode == 'dry-run' && 'fleet-role dry run' || '' }}
          host: ${{ inputs.host }}
          rollout: ${{ inputs.rollout || false }}
          force-unreachable: ${{ inputs.force || false }}
          abandon: ${{ inputs.abandon || false }}
          ssh-private-key: ${{ secrets.FLEET_SSH_KEY }}
          ssh-known-hosts: ${{ vars.FLEET_KNOWN_HOSTS }}
          inventory: hosts.ini
          branch: main
