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
    group_vars/all.yml: &on "CONTROLLER: true"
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
    group_vars/all.yml: "{ CONTROLLER: true, @max_servers: 3, @api_port: 7443, @tailnet_domain: example.net }"
pinned host listed last:
  only: f513c13
  files:
    hosts: &pinned "[github_runner_cluster]\na\nb\nc\nd @server_pinned=true"
    group_vars/all.yml: *on
pinned host with the controller off:
  only: f513c13
  files: { hosts: *pinned }
eligible hosts only:
  only: f513c13
  files:
    hosts: "[github_runner_cluster]\na\nn[1:4] @server_eligible=true"
    group_vars/all.yml: *on
host becomes ineligible:
  only: f513c13
  files: { hosts: "[github_runner_cluster]\nn1\nn2\nn3\nn4", group_vars/all.yml: *on }
  edit: [n2, n2 @server_eligible=false]
ordered layout:
  only: f513c13
  files:
    hosts: &groups "[server]\na\nb\nc\n[agent]\nd\ne\n[github_runner_cluster:children]\nserver\nagent"
    group_vars/all.yml: &become "ansible_become: true"
  inputs: { layout: ordered }
ordered layout of a named group:
  only: f513c13
  files: { hosts: "[lab]\nn[1:4]" }
  inputs: { layout: ordered, cluster-groups: lab }
groups layout:
  only: f513c13
  files: { hosts: *groups, group_vars/all.yml: *become }
  inputs: { layout: groups }
named cluster that holds role groups:
  only: f513c13
  files: { hosts: "[server]\na\n[agent]\nb\nc\n[lab:children]\nserver\nagent", group_vars/all.yml: *on }
  inputs: { cluster-groups: lab }
singular group inputs:
  only: f513c13
  files:
    hosts: &named "[one]\na\nb\nc\n[two]\nd"
    group_vars/all.yml: &managed "{ CONTROLLER: true, ansible_become: true }"
  inputs: { server-group: one, agent-group: two }
plural group inputs:
  except: f513c13
  files: { hosts: *named, group_vars/all.yml: *managed }
  inputs: { server-groups: one, agent-groups: two }
host outside the role groups:
  files:
    hosts: "[master]\na\nb\nc\n[node]\nd\n[k3s_cluster]\ne\n[k3s_cluster:children]\nmaster\nnode"
    group_vars/all.yml: *managed
endpoint variable of another collection:
  files:
    hosts: "[master]\na\nb\nc\n[node]\nd"
    group_vars/all.yml: "{ CONTROLLER: true, ansible_become: true, apiserver_endpoint: 192.0.2.100 }"
variables above the inventory:
  files:
    inventory/hosts: "[github_runner_cluster]\nn[1:5]"
    inventory/group_vars/all.yml: *on
    group_vars/all.yml: "@max_servers: 3"
playbook directory:
  only: f513c13
  files:
    hosts: "[github_runner_cluster]\nn[1:5]"
    group_vars/all.yml: "@max_servers: 1"
    deploy/site/group_vars/all.yml: "{ CONTROLLER: true, @max_servers: 3 }"
  inputs: { playbook-dir: ./deploy/site/ }
two inventories:
  only: f513c13
  files: { hosts: *four, inventory.ini: *pinned, group_vars/all.yml: *on }
voter variables:
  except: f513c13
  files:
    hosts: "[github_runner_cluster]\na @voter_eligible=false\nb @voter_pinned=true\nc\nd @voter_eligible=true"
    group_vars/all.yml: *on
template filters:
  only: f513c13
  files:
    hosts: "[github_runner_cluster]\nNode[1:5]"
    group_vars/all.yml: |
      blank: ""
      CONTROLLER: "{{ 'Yes' | bool }}"
      @max_servers: "{{ '3.7' | int }}"
      @api_port: "{{ 'unset' | int(7443) | string }}"
      @node_name: "{{ inventory_hostname | lower }}"
      @dir: "/srv/{{ groups.all.0 | upper }}/node"
      @tailnet_domain: "{{ blank | default('example.net', boolean=true) }}"
      @compose_project: "{{ (site | default({})).name | default(none) | default('ci', true) }}"
