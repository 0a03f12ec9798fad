# Six runner hosts on one tailnet. The first three are k3s servers, so append new hosts at the end.
github_runner_cluster:
  hosts:
    mini-1: { github_runner_cluster_bootstrap: true }
    mini-2:
    mini-3:
    mini-4:
    mini-5:
    # This host sleeps at night and must never be a server.
    laptop-1: { github_runner_cluster_node_role: agent }
