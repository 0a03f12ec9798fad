# Downloads the declared k3s version to the host in --limit, and restarts k3s there.
- hosts: k3s_cluster
  become: true
  environment: "{{ proxy_env | default({}) }}"
  pre_tasks:
    - ansible.builtin.assert: { that: ansible_limit is defined }
  roles: [download]
  tasks:
    - ansible.builtin.systemd:
        name: "{{ 'k3s' if lookup('env', 'FLEET_ROLE_ROLE') == 'server' else 'k3s-node' }}"
        state: restarted
