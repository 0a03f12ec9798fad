# Installs k3s as an agent on the host in --limit.
- hosts: k3s_cluster
  become: true
  environment: "{{ proxy_env | default({}) }}"
  pre_tasks:
    - ansible.builtin.assert: { that: ansible_limit is defined }
  roles:
    - prereq
    - download
    - raspberrypi
    - { role: k3s_custom_registries, when: custom_registries | default(false) }
    - k3s_agent
