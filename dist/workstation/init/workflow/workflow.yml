# The template of the workflow that `fleet-role init` writes. render-workflow.ts replaces this header with a digest,
# and fills in the rest. Every comment below the header is copied into the user's repository.
#
# The placeholders:
#   branches: []           becomes the fleet branch.
#   paths: []              becomes the files whose changes are applied, such as the inventory.
#   OWNER/fleet-role@SHA   becomes the repository and version of this action.
#   runs-on                becomes the runner that was chosen for each job.
#   environment            becomes the environment that has the secrets, and is removed if the repository has them.
#   The Tailscale step     is adapted for Headscale, and removed for any other network.
# If changes are applied from a terminal, only the job `plan` and its events remain.
#
# The last step turns the form of a manual run into the action's inputs. `a && b || c` is GitHub's way to write "if a,
# then b, else c". A push or a scheduled run has no form, so all its `inputs` are empty.
#   mode        The action has no mode dry-run. That choice runs `plan` with `observe`, which logs in to the hosts and,
#               unlike an apply with the box dry-run, works on any branch. Without a form, the mode is `auto`, in which
#               the event selects the command: a push is applied, and a scheduled run checks for drift.
#   check-name  Both kinds of dry run have a name of their own, so that their check run does not replace that of a real
#               run or of a pull request's plan. An empty value selects the default name.
#   rollout     A ticked box gives `all`, which also restarts the agents whose guards are not active yet.
#
# GitHub's form shows a field's description in place of its name, so each description starts with the name. Before you
# change the form, read docs/development/contributing.md.

name: fleet-role

on:
  # No paths filter here: a required check must report on every pull request.
  pull_request:
  merge_group:
  push:
    branches: []
    # Other pushes do not log in to the hosts.
    paths: []
  # For the nightly drift check, whose schedule has a file of its own.
  workflow_call:
  workflow_dispatch:
    inputs:
      mode:
        description: "mode: status and dry-run test access and change nothing"
        type: choice
        options: [status, drift, dry-run, apply, rejoin, restart, upgrade, drain, uncordon, purge-keys]
        default: status
      host:
        description: "host: the node for rejoin, drain, uncordon or purge-keys, or the only node to restart or upgrade"
      dry-run:
        description: "dry-run: show what the chosen mode would do, and change nothing"
        type: boolean
      ignore-preflight:
        description: "ignore-preflight: the codes of failed checks to ignore, separated by commas"
      confirm:
        description: "confirm: the cluster's name, which purge-keys needs before it deletes anything"
      rollout:
        description: "rollout: drain and restart the nodes that need it, one at a time"
        type: boolean
      force:
        description: "force (force-unreachable): remove unreachable servers from etcd, and forget deleted hosts. Power them off first."
        type: boolean
      only-outdated:
        description: "only-outdated: restart only the nodes that lack a k3s setting of the inventory"
        type: boolean
      abandon:
        description: "abandon: give up an unfinished restart or upgrade"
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
      - uses: OWNER/fleet-role@SHA

  # Applies a push, checks for drift at night, and serves manual runs.
  hosts:
    if: github.event_name != 'pull_request' && github.event_name != 'merge_group'
    runs-on: ubuntu-latest
    environment: fleet
    # GitHub drops a pending job when a newer one enters its group, which is safe only for pushes.
    concurrency: fleet-role-${{ github.event_name == 'push' && 'push' || github.run_id }}
    permissions:
      contents: read
      checks: write
      issues: write
      pull-requests: read
    steps:
      - uses: tailscale/github-action@064b10558093f38325e838ddea35486bdc6b1d5c # v4.4.0
        with:
          oauth-client-id: ${{ secrets.TS_OAUTH_CLIENT_ID }}
          oauth-secret: ${{ secrets.TS_OAUTH_SECRET }}
          tags: tag:ci
      - uses: OWNER/fleet-role@SHA
        with:
          mode: ${{ inputs.mode == 'dry-run' && 'plan' || inputs.mode || 'auto' }}
          observe: ${{ inputs.mode == 'dry-run' }}
          dry-run: ${{ inputs.dry-run || false }}
          check-name: ${{ (inputs.dry-run || inputs.mode == 'dry-run') && 'fleet-role dry run' || '' }}
          host: ${{ inputs.host }}
          ignore-preflight: ${{ inputs.ignore-preflight }}
          confirm: ${{ inputs.confirm }}
          rollout: ${{ inputs.rollout && 'all' || false }}
          force-unreachable: ${{ inputs.force || false }}
          only-outdated: ${{ inputs.only-outdated || false }}
          abandon: ${{ inputs.abandon || false }}
          drift-issue: true
          # Stops a merge whose role changes no pull request showed. A manual apply accepts them.
          require-reviewed-plan: merges
          ssh-private-key: ${{ secrets.FLEET_SSH_KEY }}
          ssh-known-hosts: ${{ vars.FLEET_KNOWN_HOSTS }}
