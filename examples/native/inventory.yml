# k3s under systemd, with a non-root SSH user. As in exadev.github_runner, a native host is an agent by default.
github_runner_cluster:
  vars:
    fleet_role_enabled: true
    github_runner_cluster_node_mode: native
    ansible_user: fleet
    ansible_become: true
  hosts:
    rack-1:
      ansible_host: 192.0.2.11
      github_runner_cluster_node_address: 192.0.2.11
      github_runner_cluster_node_role: server
    rack-2:
      ansible_host: 192.0.2.12
      github_runner_cluster_node_address: 192.0.2.12
      github_runner_cluster_node_role: server
    rack-3:
      ansible_host: 192.0.2.13
      github_runner_cluster_node_address: 192.0.2.13
      github_runner_cluster_node_role: server
    rack-4:
      ansible_host: 192.0.2.14
      github_runner_cluster_node_address: 192.0.2.14
