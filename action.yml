name: fleet-role
description: Moves the k3s server part of a runner fleet between machines by a reviewed edit of its Ansible inventory.
author: fleet-role contributors
branding:
  icon: shuffle
  color: blue

inputs:
  mode:
    description: "What to do: auto (by the event), plan, apply, rejoin, drift or explain."
    default: auto
  host:
    description: "Inventory name of the one host of rejoin and explain."
    default: ""
  repository:
    description: "The fleet repository: owner/name, a git URL or a path. Empty: the workflow's own. Credentials in it are an error."
    default: ""
  ref:
    description: "SHA or ref name that replaces the head of any event."
    default: ""
  base-ref:
    description: "SHA or ref name that replaces the base of any event."
    default: ""
  branch:
    description: "The fleet branch, the only one that is applied. Empty: the repository's default branch."
    default: ""
  token:
    description: "Token that reads the fleet repository and writes check runs."
    default: ${{ github.token }}
  inventory:
    description: "Path of the inventory in the fleet repository. Empty: it is found (ansible.cfg, then files that hold a k3s cluster)."
    default: ""
  playbook-dir:
    description: "Directory of the playbooks, whose group_vars and host_vars are read too. Empty: detected above the inventory."
    default: ""
  cluster-groups:
    description: "Inventory groups that are clusters, by comma or one a line. Empty: found by the names of groups."
    default: ""
  server-groups:
    description: "Groups whose hosts are servers. Only to correct what was found."
    default: ""
  agent-groups:
    description: "Groups whose hosts are agents. Only to correct what was found."
    default: ""
  vault-password:
    description: "Password of Ansible Vault, when a needed value is vaulted. Decrypted in memory only."
    default: ""
  observe:
    description: "true: a plan looks at the hosts as well. Never done for a pull request from a fork."
    default: "false"
  measure:
    description: "true: drift, and a plan with observe, write to each agent's disk for a second, to know which would be a good server."
    default: "false"
  ssh-private-key:
    description: "Private keys in PEM, tried in order. Empty: the ssh agent, or the inventory's key file."
    default: ""
  ssh-known-hosts:
    description: "The hosts' public keys as lines of a known_hosts file. Needed when a host is reached by ssh."
    default: ""
  ssh-user:
    description: "User to connect as where the inventory names none."
    default: ""
  check-run:
    description: "true: report in a check run as well as in the job summary."
    default: "true"
  check-name:
    description: "Name of the check run. Empty: fleet-role, the mode and the inventory input."
    default: ""
  rollout:
    description: "true: restart servers with inactive guards and agents with a stale join URL, one at a time. all: also agents with inactive guards."
    default: "false"
  drain:
    description: "Before a node is stopped: wait (for the runner pods), evict (do not wait) or none."
    default: wait
  runner-selector:
    description: "Label selector of the runner pods that are waited for."
    default: actions-ephemeral-runner=True
  drain-timeout:
    description: "How long to wait for the runner pods of a node: seconds, or a number with s, m or h."
    default: 60m
  step-timeout:
    description: "How long one step may take, at least 5m."
    default: 10m
  lock-timeout:
    description: "How long to wait for another run's lock."
    default: 30m
  parallelism:
    description: "How many hosts are observed or changed at the same time, from 1 to 200."
    default: "20"
  force-unreachable:
    description: "true: a server that cannot be reached may be removed from its cluster. It must not be started again before fleet-role has reached it."
    default: "false"
  allow-rollback:
    description: "true: a head that is older than the last apply may be applied."
    default: "false"
  require-reviewed-plan:
    description: "true: apply refuses role and membership changes that the merged pull request's plan did not show. Needs pull-requests: read."
    default: "false"
  drift-issue:
    description: "true: drift keeps one issue up to date and closes it when the drift is gone."
    default: "false"
  dry-run:
    description: "true: apply and rejoin look and plan, and write nothing."
    default: "false"
  layout:
    description: "Deprecated. How the inventory assigns roles: auto, ordered (by position in one group) or groups."
    default: auto
    deprecationMessage: "Use server-groups and agent-groups, or set github_runner_cluster_group for an ordered group."
  server-group:
    description: "Deprecated name of server-groups."
    default: ""
    deprecationMessage: "Use server-groups."
  agent-group:
    description: "Deprecated name of agent-groups."
    default: ""
    deprecationMessage: "Use agent-groups."
  install-guards:
    description: "Deprecated. auto, always (also replace the entrypoint of Compose services) or never."
    default: auto
    deprecationMessage: "Guards are installed by default. Build node images with the entrypoint from examples/node."

outputs:
  result:
    description: "unchanged, planned, applied, drifted, refused or failed."
  changed:
    description: "true when something is to be changed (a plan) or was changed (an apply)."
  plan:
    description: "The plan as JSON, version 1."
  summary:
    description: "The report as markdown."
  check-run-url:
    description: "Address of the check run; empty when there is none."
  failed-step:
    description: "The step that failed, as ACTION HOST; empty when none did."
  failure-reason:
    description: "Why the run failed or was refused, in one line; empty otherwise."

runs:
  using: node24
  main: dist/index.js
  post: dist/index.js
