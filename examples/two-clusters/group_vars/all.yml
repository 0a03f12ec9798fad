ansible_user: fleet
github_runner_cluster_tailnet_domain: example.ts.net
# Keeps fleet-role's guards through a playbook run.
github_runner_cluster_compose_files: "{{ ['docker-compose.fleet-role.yml'] if fleet_role_enabled | default(false) | bool else [] }}"
# An apply restarts the containers that your playbook would otherwise recreate.
fleet_role_rollout: true
# Each server's own address, so that a move does not change the other servers.
github_runner_cluster_tls_sans:
  [
    "{{ github_runner_cluster_node_address | default(github_runner_cluster_node_name | default(inventory_hostname, true) ~ ('.' ~ github_runner_cluster_tailnet_domain if github_runner_cluster_tailnet_domain | default('') else ''), true) }}",
  ]
