# One server on SQLite and two agents. A lost server must be restored from a backup.
github_runner_cluster:
  vars:
    fleet_role_enabled: true
    # Keeps fleet-role's guards through a playbook run.
    github_runner_cluster_compose_files: "{{ ['docker-compose.fleet-role.yml'] if fleet_role_enabled | default(false) | bool else [] }}"
    # An apply restarts the containers that your playbook would otherwise recreate.
    fleet_role_rollout: true
    github_runner_cluster_datastore: sqlite
    github_runner_cluster_tailnet_domain: example.ts.net
    ansible_user: fleet
  hosts:
    nuc-1: { github_runner_cluster_node_role: server }
    nuc-2:
    nuc-3:
