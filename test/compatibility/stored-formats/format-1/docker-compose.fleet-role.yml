# fleet-role's override: mounts the role directory into both services, read-only. It is a file of its own, because a
# mount in the base file would recreate every node once and cut the jobs that run there.
#
# The long syntax with create_host_path: false: a role directory that was lost stops the node loudly. Docker would make
# an empty one for the short syntax, and an empty one lets start what must not.
#
# The source is relative to the project directory, not to this file: that is the folder of the *first* file in the list,
# or --project-directory. So this file lies in the project directory, and COMPOSE_FILE or -f names a file there first.
services:
  k3s:
    volumes:
      - type: bind
        source: ./fleet-role.d
        target: /etc/github-runner
        read_only: true
        bind:
          create_host_path: false
  k3s-agent:
    volumes:
      - type: bind
        source: ./fleet-role.d
        target: /etc/github-runner
        read_only: true
        bind:
          create_host_path: false
