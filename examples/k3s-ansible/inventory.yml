# A k3s-ansible inventory. Only the last variable is specific to fleet-role.
k3s_cluster:
  children:
    server:
      hosts:
        rack-1: { ansible_host: 192.0.2.11 }
        rack-2: { ansible_host: 192.0.2.12 }
        rack-3: { ansible_host: 192.0.2.13 }
    agent:
      hosts:
        rack-4: { ansible_host: 192.0.2.14 }
        rack-5: { ansible_host: 192.0.2.15 }
  vars:
    ansible_port: 22
    ansible_user: fleet
    k3s_version: v1.33.4+k3s1
    # fleet-role never prints the token.
    token: "{{ lookup('env', 'K3S_TOKEN') }}"
    # k3s-ansible defaults to the first server. Set a load balancer's address to make nodes join through it.
    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
    api_port: 6443
    # While this is false, fleet-role only previews changes.
    fleet_role_enabled: false
