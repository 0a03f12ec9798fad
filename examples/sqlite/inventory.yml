# One server with SQLite and two agents: nothing to elect, and nothing to move. A lost server is restored from a backup.
github_runner_cluster:
  vars:
    fleet_role_enabled: true
    github_runner_cluster_datastore: sqlite
    github_runner_cluster_tailnet_domain: example.ts.net
    ansible_user: fleet
  hosts:
    nuc-1: { github_runner_cluster_node_role: server }
    nuc-2:
    nuc-3:
