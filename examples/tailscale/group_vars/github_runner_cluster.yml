fleet_role_enabled: true
github_runner_cluster_max_servers: 3
# Nodes reach each other, and fleet-role reaches them, by their names on the tailnet.
github_runner_cluster_tailnet_domain: example.ts.net
ansible_host: "{{ inventory_hostname }}.example.ts.net"
ansible_user: fleet
