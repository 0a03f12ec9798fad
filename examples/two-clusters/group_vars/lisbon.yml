github_runner_cluster_group: lisbon
# Not taken over yet: fleet-role shows what its roles would be and writes nothing there.
fleet_role_enabled: false
github_runner_cluster_api_port: 16443
