fleet_role_enabled: true
# Keeps fleet-role's guards through a playbook run.
github_runner_cluster_compose_files: "{{ ['docker-compose.fleet-role.yml'] if fleet_role_enabled | default(false) | bool else [] }}"
# An apply restarts the containers that your playbook would otherwise recreate.
fleet_role_rollout: true
# Each server's own address, so that a move does not change the other servers.
github_runner_cluster_tls_sans:
  [
    "{{ github_runner_cluster_node_address | default(github_runner_cluster_node_name | default(inventory_hostname, true) ~ ('.' ~ github_runner_cluster_tailnet_domain if github_runner_cluster_tailnet_domain | default('') else ''), true) }}",
  ]
github_runner_cluster_max_servers: 3
# Both the nodes and fleet-role connect by tailnet name.
github_runner_cluster_tailnet_domain: example.ts.net
ansible_host: "{{ inventory_hostname }}.example.ts.net"
ansible_user: fleet
