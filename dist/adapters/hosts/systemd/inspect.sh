#!/bin/sh
# Prints fleet-role's files, the k3s configuration (except kubeconfigs and registry credentials), and the files of
# every unit that starts k3s, including transient units.
# Needs print-files.sh.
# shellcheck disable=SC2010,SC2012 # `texts` takes one path per line.

id -un | print_entry user
print_entry hostname </proc/sys/kernel/hostname
ip -o addr show scope global | print_entry addresses
systemctl show --property=Version --value | print_entry systemd
[ ! -w /etc/systemd/system ] || print_flag writable
ls -d "$ROLE_DIRECTORY"/* "$NODE_PASSWORD" /etc/systemd/system/*.service.d/fleet-role.conf | texts
ls -d "$CONFIG_DIRECTORY"/*.yaml "$CONFIG_DIRECTORY"/*.yaml.d/*.y*ml | grep -vE '/(k3s[^/]*|registries)\.yaml$' | texts
set --
for directory in /etc/systemd /run/systemd /usr/local/lib/systemd /usr/lib/systemd /lib/systemd; do
  # Where /lib is a link to /usr/lib, its units have just been listed.
  [ "$directory" = /lib/systemd ] && [ -L /lib ] && continue
  set -- "$@" "$directory"/system/*.service "$directory"/transient/*.service
done
grep -ls '^ExecStart=.*k3s' "$@" | sed 's,.*/,,' | grep -vxF "$RESET_JOB.service" | sort -u | while IFS= read -r unit; do
  shown=$(systemctl show --property="$PROPERTIES" "$unit")
  printf '%s\n' "$shown" | print_entry "unit $unit"
  pid=${shown#*MainPID=}
  tr '\0' ' ' <"/proc/${pid%%[!0-9]*}/cmdline" | print_entry "runs $unit"
  printf '%s\n' "$shown" | sed -nE 's/ \(ignore.*//; s/^(FragmentPath|DropInPaths|EnvironmentFiles)=//p' |
    tr ' ' '\n' | texts
done
