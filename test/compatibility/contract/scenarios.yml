# Repositories that record.mjs plans with a release's bundle, in addition to that release's examples.
# `@` stands for the variable prefix. `edit` is a replacement in the file `hosts` that makes the second commit.
server move:
  files:
    hosts: &four |
      [github_runner_cluster]
      a @node_role=server
      b @node_role=server
      c @node_role=server
      d @node_role=agent
    group_vars/all.yml: &on "@role_controller: true"
  edit: ["server\nd @node_role=agent", "agent\nd @node_role=server"]
agent removal:
  files: { hosts: *four, group_vars/all.yml: *on }
  edit: ["d @node_role=agent", ""]
invalid role:
  files: { hosts: *four, group_vars/all.yml: *on }
  edit: ["=agent", "=boss"]
explain:
  files: { hosts: *four, group_vars/all.yml: *on }
  inputs: { mode: explain, host: d }
host settings:
  files:
    hosts: |
      [github_runner_cluster]
      a @bootstrap=false @node_name=first @dir=/srv/node @compose_project=ci @tls_sans=api.example.net
      b @node_address=192.0.2.2 ansible_host=192.0.2.20 ansible_port=2222 ansible_user=ops ansible_become=true
      c
      d @server_url=https://api.example.net:6443
      e
    group_vars/all.yml: "{ @role_controller: true, @max_servers: 3, @api_port: 7443, @tailnet_domain: example.net }"
plural group inputs:
  files:
    hosts: "[one]\na\nb\nc\n[two]\nd"
    group_vars/all.yml: &managed "{ @role_controller: true, ansible_become: true }"
  inputs: { server-groups: one, agent-groups: two }
host outside the role groups:
  files:
    hosts: "[master]\na\nb\nc\n[node]\nd\n[k3s_cluster]\ne\n[k3s_cluster:children]\nmaster\nnode"
    group_vars/all.yml: *managed
endpoint variable of another collection:
  files:
    hosts: "[master]\na\nb\nc\n[node]\nd"
    group_vars/all.yml: "{ @role_controller: true, ansible_become: true, apiserver_endpoint: 192.0.2.100 }"
variables above the inventory:
  files:
    inventory/hosts: "[github_runner_cluster]\nn[1:5]"
    inventory/group_vars/all.yml: *on
    group_vars/all.yml: "@max_servers: 3"
voter variables:
  files:
    hosts: "[github_runner_cluster]\na @voter_eligible=false\nb @voter_pinned=true\nc\nd @voter_eligible=true"
    group_vars/all.yml: *on
