# Installs the declared k3s version on the host in --limit, and restarts k3s there.
- hosts: all
  become: true
  vars: { k3s_become: true }
  tasks:
    - ansible.builtin.assert: { that: ansible_limit is defined }
    - ansible.builtin.import_role:
        name: xanmanning.k3s
        tasks_from: ensure_downloads.yml
    - ansible.builtin.file:
        src: "{{ k3s_install_dir }}/k3s-{{ k3s_release_version }}"
        dest: "{{ k3s_install_dir }}/{{ item }}"
        state: "{{ 'hard' if k3s_install_hard_links else 'link' }}"
        force: true
      loop: [k3s, kubectl, crictl, ctr]
    - ansible.builtin.systemd: { name: k3s, state: restarted }
