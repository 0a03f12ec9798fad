# Headscale runs inside this cluster. head-1 starts without the mesh until Headscale responds.
github_runner_cluster:
  vars:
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
    github_runner_cluster_tailnet_domain: mesh.example.net
    ansible_user: fleet
  hosts:
    # Public addresses, because the mesh is down until head-1 is up.
    head-1:
      ansible_host: 203.0.113.11
      github_runner_cluster_bootstrap: true
      github_runner_cluster_node_role: server
    head-2: { ansible_host: 203.0.113.12, github_runner_cluster_node_role: server }
    head-3: { ansible_host: 203.0.113.13, github_runner_cluster_node_role: server }
    work-1: { ansible_host: 203.0.113.21, github_runner_cluster_node_role: agent }
    work-2: { ansible_host: 203.0.113.22, github_runner_cluster_node_role: agent }
