name: fleet-role
description: Promote and demote k3s servers through reviewed edits to an Ansible inventory.
author: fleet-role contributors
branding:
  icon: shuffle
  color: blue

inputs:
  ssh-private-key:
    description: "SSH private keys in OpenSSH or PEM format, without a passphrase, tried in order. Defaults to the SSH agent or the key file set in the inventory."
    default: ""
  ssh-known-hosts:
    description: "Host public keys in known_hosts format. Required for SSH. The CLI defaults to the contents of ~/.ssh/known_hosts."
    default: ""
  inventory:
    description: "Inventory path in the fleet repository. By default, fleet-role checks ansible.cfg, then searches for a k3s inventory."
    default: ""
  mode:
    description: "Command to run: plan, apply, rejoin, recover, restart, upgrade, drain, uncordon, purge-keys, drift, status or explain. With auto, the event selects the command."
    default: auto
  host:
    description: "Inventory name of the host that the command acts on. Required for rejoin, recover, drain, uncordon, purge-keys and explain; optional for restart and upgrade."
    default: ""
  dry-run:
    description: "Observe the hosts and show the plan without changing anything."
    default: "false"
  ssh-user:
    description: "SSH user for hosts that have none in the inventory."
    default: ""
  become-password:
    description: "sudo password for hosts that require one and have no ansible_become_password."
    default: ""
  vault-password:
    description: "Ansible Vault password, if a required value is encrypted. Values are decrypted in memory only."
    default: ""
  comment:
    description: "Keep one comment with the plan up to date on a pull request that affects a cluster. Requires pull-requests: write."
    default: "false"
  drift-issue:
    description: "Track drift in a GitHub issue. A drift check or the run that repairs the drift closes it."
    default: "false"
  require-reviewed-plan:
    description: "Refuse role and membership changes that no merged pull request showed: true, false or merges. With merges, a direct push and a manual run need no review. Requires pull-requests: read."
    default: "false"
  observe:
    description: "Connect to the hosts and plan from their current state. Ignored for pull requests from forks."
    default: "false"
  rollout:
    description: "Which nodes an apply restarts at its end, one at a time. With all, it restarts every node whose guards, container or join URL await a restart. With true, it leaves out agents that only lack active guards. With none, it restarts no node, not even for fleet_role_upgrade. The default, false, leaves the choice to the inventory. On the command line, --no-rollout means none."
    default: "false"
  drain:
    description: "How to drain a node before stopping it: wait (let runner jobs and Kubernetes Jobs finish), evict (interrupt them) or none."
    default: wait
  drain-timeout:
    description: "Maximum wait for a node's runner pods and Jobs, and for grace periods, operators and storage rebuilds, in seconds or with the suffix s, m or h."
    default: 60m
  runner-selector:
    description: "Label selector for the runner pods that a drain waits for, besides those of Actions Runner Controller's scale sets."
    default: actions-ephemeral-runner=True
  ignore-preflight:
    description: "Codes of failed preflight checks to ignore, separated by commas."
    default: ""
  force-unreachable:
    description: "Confirm that every unreachable host is powered off. An apply can then remove unreachable servers from etcd, and forget hosts deleted from the inventory. A recovery, or turning fleet-role off, skips unreachable hosts. Do not start k3s on them until fleet-role has reconfigured them."
    default: "false"
  playbook-dir:
    description: "Playbook directory whose group_vars and host_vars are also read. By default, it is detected among the inventory's parent directories."
    default: ""
  cluster-groups:
    description: "Clusters to work on, as groups or names in fleet_role_clusters, separated by commas or newlines. Defaults to all."
    default: ""
  server-groups:
    description: "Inventory groups that contain servers. Overrides automatic detection."
    default: ""
  agent-groups:
    description: "Inventory groups that contain agents. Overrides automatic detection."
    default: ""
  repository:
    description: "Fleet repository, as owner/name, a git URL without credentials, or a path. Defaults to the current repository."
    default: ""
  branch:
    description: "The only branch of the fleet repository that is applied. Defaults to the repository's default branch."
    default: ""
  ref:
    description: "SHA or ref to plan or apply. Overrides the event's head commit."
    default: ""
  base-ref:
    description: "SHA or ref to compare with. Overrides the event's base commit."
    default: ""
  token:
    description: "GitHub token for reading the fleet repository and writing check runs."
    default: ${{ github.token }}
  check-run:
    description: "Publish the report as a check run in addition to the job summary."
    default: "true"
  check-name:
    description: "Name of the check run. Defaults to fleet-role MODE, plus the inventory input if that is set."
    default: ""
  measure:
    description: "Run a one-second disk write test on each agent to rate it as a server candidate. Applies to drift, and to plan with observe."
    default: "false"
  step-timeout:
    description: "Maximum duration of one step. Must be at least 5m."
    default: 10m
  lock-timeout:
    description: "Maximum wait for another run to release the cluster lock."
    default: 30m
  parallelism:
    description: "Maximum number of hosts to contact over SSH at once, from 1 to 200."
    default: "20"
  command:
    description: "For restart and upgrade: the shell command that restarts or upgrades the drained host $FLEET_ROLE_HOST. It runs where fleet-role runs, in a clean checkout."
    default: ""
  allow-unchanged:
    description: "For restart with a command: accept a node on which the command succeeds without restarting k3s."
    default: "false"
  only-outdated:
    description: "For restart: select only the nodes that do not run a declared k3s setting, and fail at the first that still lacks it afterwards."
    default: "false"
  k3s-mirror:
    description: "For an upgrade of k3s: the base URL of k3s releases, with each file at BASE/VERSION/FILE. Defaults to k3s's releases on GitHub."
    default: ""
  abandon:
    description: "Give up an unfinished restart, upgrade or recovery. If the recovery has not started k3s yet, the host gets its previous datastore back."
    default: "false"
  snapshot:
    description: "For recover: the etcd snapshot to restore, as an absolute path on the host or a name in its server/db/snapshots."
    default: ""
  confirm:
    description: "For recover and purge-keys: the name of the cluster, as your confirmation. Without it, a workflow shows the plan and fails."
    default: ""
  allow-rollback:
    description: "Allow applying a commit whose history lacks the last applied commit. A revert does not need this. For recover: restore the snapshot even if the cluster has quorum."
    default: "false"

outputs:
  result:
    description: "Outcome of the run: unchanged, planned, applied, drifted, refused or failed. In status mode: healthy, unhealthy or failed."
  changed:
    description: "Whether the plan contains changes or the apply made changes: true or false."
  plan:
    description: "The plan as JSON, version 1. Empty in status mode."
  status:
    description: "In status mode, the health of each cluster as JSON, version 1; empty otherwise."
  summary:
    description: "The report as Markdown."
  check-run-url:
    description: "URL of the check run, or empty if there is none."
  failed-step:
    description: "The failed step as ACTION HOST, or empty if no step failed."
  failure-reason:
    description: "Why the run failed or was refused, or the first error of a status, in one line; empty otherwise."

runs:
  using: node24
  main: dist/index.js
  post: dist/post.js
