fleet_role_enabled: true
github_runner_cluster_max_servers: 3
# Both the nodes and fleet-role connect by tailnet name.
github_runner_cluster_tailnet_domain: example.ts.net
ansible_host: "{{ inventory_hostname }}.example.ts.net"
ansible_user: fleet
