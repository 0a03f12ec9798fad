github_runner_cluster_group: lisbon
# Not adopted yet: fleet-role only previews changes.
fleet_role_enabled: false
github_runner_cluster_api_port: 16443
