# An inventory as k3s-ansible reads it: roles are the groups server and agent, and nothing in it is fleet-role's own but
# the last line. Three servers survive the loss of one.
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
    # fleet-role never reads the token; explain shows that it is set, and not what it is.
    token: "{{ lookup('env', 'K3S_TOKEN') }}"
    # k3s-ansible's default: the first server. Name a load balancer here, and every other node joins through it.
    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
    api_port: 6443
    # Off: fleet-role plans and writes nothing.
    fleet_role_enabled: false
