#!/bin/bash
# Builds /mac at boot: the macOS-like root of SSH sessions. It has no /proc, sudo, timeout, setsid or sha256sum.
# The rest of the machine is the Colima VM, which shares only the home directory with it.
set -euo pipefail
root=/mac

# restrict PROGRAM LETTERS [GNU_OPTION]: installs a program that rejects and logs every option but these letters.
restrict() {
  cp "$(type -P "$1")" "$root/gnu/$1"
  cat >"$root/usr/bin/$1" <<WRAPPER
#!/gnu/dash
for word; do
  case \$word in
    --) break ;;
    -*[!$2]*) echo "$1: illegal option \$word" | /gnu/tee -a /var/log/rejected-options >&2; exit 64 ;;
  esac
done
exec /gnu/$1 ${3-} "\$@"
WRAPPER
  chmod 755 "$root/usr/bin/$1"
}

share() {
  if [ -d "$1" ]; then mkdir -p "$root$2"; else install -D /dev/null "$root$2"; fi
  mount --rbind "$1" "$root$2"
}

if [ ! -d $root/gnu ]; then
  mkdir -p $root/{etc,gnu,tmp,usr/bin}
  chmod 1777 $root/tmp
  install -D -m 666 /dev/null $root/var/log/rejected-options
  ln -s usr/lib $root/lib
  cp -a /usr/lib64 $root/lib64
  cp /bin/dash /usr/bin/{env,xargs} $root/gnu/
  ln -s /gnu/{env,xargs} $root/usr/bin/
  # The options that mean the same in macOS 13 and in GNU's tools.
  for entry in basename:a cat:u chmod:R cksum:_ cmp:s cp:afpR cut:cdf0-9 date:u df:kP dirname:_ du:ks \
    grep:AEFcehilmnoqrsvwx0-9 head:cn0-9 id:gnu ln:fns ls:Aadlpt1 mkdir:mp mktemp:d mv:f readlink:f rm:fr rmdir:p \
    sleep:_ sort:nru sync:_ tail:cn0-9 tee:a touch:c tr:cds uniq:cdu wc:clw; do
    restrict "${entry%:*}" "${entry#*:}"
  done
  restrict sed Een --posix
  restrict base64 d --wrap=0
  # Each start of docker adds a line to a file, which cost.ts counts.
  install -D -m 666 /dev/null $root/var/log/docker-starts
  install -D /dev/stdin $root/opt/homebrew/bin/docker <<'WRAPPER'
#!/gnu/dash
echo >>/var/log/docker-starts
exec /gnu/docker "$@"
WRAPPER
  # Outside the root, the tests' own `su fleet` needs a shell at the same path.
  ln -s bash /bin/zsh
  usermod --shell /bin/zsh fleet
  cp /etc/{passwd,group} $root/etc/
  mkdir -p /home/fleet/.colima/default
  chown -R fleet: /home/fleet
  su fleet -c 'docker context create colima --docker host=unix:///home/fleet/.colima/default/docker.sock &&
    docker context use colima'
fi
share /dev /dev
# sshd logs each command from inside the root.
share /run/systemd/journal /run/systemd/journal
share /home/fleet /home/fleet
share "$(type -P docker)" /gnu/docker
share /usr/local/lib/docker/cli-plugins/docker-compose /opt/homebrew/lib/docker/cli-plugins/docker-compose
