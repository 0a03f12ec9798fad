#!/usr/bin/env bash
# Installs what the tests need and a new Debian machine lacks: packages, Docker Compose v2, etcd, a running Docker Engine,
# and Kubernetes, act, actionlint, gh, sops, a newer Ansible and the runner's Node.js from conda-forge (with micromamba).
# Also raises the inotify limit.
# Safe to run again: it does only what is missing. Needs root, or sudo without a password.
set -euo pipefail

PACKAGES=(docker.io iptables openssh-server openssh-client busybox-static ansible-core shellcheck dash
  git sudo systemd procps ca-certificates mmdebstrap openssl containernetworking-plugins time age
  zsh libarchive-tools strace kmod)
# Debian 13 has moved the docker command out of docker.io, and has renamed readline's package.
declare -A RELEASE_PACKAGES=([bookworm]='libreadline8' [trixie]='libreadline8t64 docker-cli')
CONDA_PACKAGES=(kubernetes-server=1.34.3 kubernetes-node=1.34.3 kubernetes-client=1.34.3 act=0.2.87 actionlint=1.7.12
  go-sops=3.13.1 gh=2.102.0)
# test/test-fleet/programs.ts reads the Kubernetes binaries from here.
TOOLS=/opt/fleet-role-tools
# The kubelet of the previous minor release, from which test/e2e/drain.e2e.ts upgrades a node.
OLD_KUBELET=/opt/fleet-role-old-kubelet
# The sh of the macOS-like hosts. It has its own prefix so that it is never on the PATH.
MAC_TOOLS=/opt/fleet-role-mac
# The Node.js with which GitHub's runner starts the Action. .ci/run passes it to the tests.
RUNNER_TOOLS=/opt/fleet-role-runner
# conda-forge's newest ansible-core, beside Debian's. test/conformance compares with both.
ANSIBLE_TOOLS=/opt/fleet-role-ansible
# Debian 12 has only Compose 1 and etcd 3.4. The binaries of Debian 13 run on both releases as they are.
NEXT_SUITE=trixie
ETCD_VERSION=3.5.16
ETCD=/opt/fleet-role-etcd
PLUGINS=/usr/local/lib/docker/cli-plugins
ENGINE_LOG=${FLEET_ROLE_ENGINE_LOG:-/tmp/fleet-role-dockerd.log}
# Whoever started the engine may stop it: the process id is written only when this script started it.
ENGINE_PID=${FLEET_ROLE_ENGINE_PID:-/tmp/fleet-role-dockerd.pid}

say() { printf 'install: %s\n' "$*" >&2; }

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi
}

install_packages() {
  local missing=() name
  for name in "${PACKAGES[@]}" ${RELEASE_PACKAGES[$CODENAME]}; do
    # shellcheck disable=SC2016 # ${Status} is dpkg-query's own field, not a shell variable
    [ "$(dpkg-query -W -f '${Status}' "$name" 2>/dev/null)" = 'install ok installed' ] || missing+=("$name")
  done
  [ "${#missing[@]}" -gt 0 ] || return 0
  say "packages: ${missing[*]}"
  as_root apt-get -q -o DPkg::Lock::Timeout=300 update >&2
  as_root env DEBIAN_FRONTEND=noninteractive \
    apt-get -q -y -o DPkg::Lock::Timeout=300 install --no-install-recommends "${missing[@]}" >&2
}

# conda_prefix PREFIX ARGUMENT...
conda_prefix() {
  local micromamba prefix=$1
  shift
  [ "$(cat "$prefix/versions" 2>/dev/null)" != "$*" ] || return 0
  micromamba=$(command -v micromamba) || { say 'micromamba is not on the PATH: install it and run this again'; return 1; }
  say "conda-forge: $*"
  as_root rm -rf "$prefix"
  as_root "$micromamba" create -q -y -p "$prefix" --override-channels -c conda-forge "$@" >&2 ||
    { say 'micromamba has failed: run it without -q to see why'; return 1; }
  printf '%s\n' "$*" | as_root tee "$prefix/versions" >/dev/null
}

install_conda_packages() {
  local name
  # The Go programs are self-contained. actionlint uses Debian's shellcheck, and bash its libraries.
  conda_prefix "$TOOLS" --no-deps "${CONDA_PACKAGES[@]}"
  conda_prefix "$OLD_KUBELET" --no-deps kubernetes-node=1.33.4
  conda_prefix "$MAC_TOOLS" --no-deps bash=4.4.18
  conda_prefix "$RUNNER_TOOLS" nodejs=24.16.0
  conda_prefix "$ANSIBLE_TOOLS" ansible-core=2.20.3
  for name in act actionlint gh sops; do as_root ln -sf "$TOOLS/bin/$name" "/usr/local/bin/$name"; done
}

compose_is_v2() { docker compose version --short 2>/dev/null | grep -Eq '^v?([2-9]|[1-9][0-9])\.'; }

# unpack_next PATH DESTINATION PACKAGE...: copies the programs in PATH out of packages of Debian 13.
# The package lists are temporary, so the machine keeps its own release.
unpack_next() {
  local work archive sources path=$1 destination=$2
  shift 2
  work=$(mktemp -d)
  # apt's download runs as the user _apt, which must be able to write here.
  chmod 755 "$work"
  mkdir -p "$work/parts" "$work/lists/partial" "$work/cache/archives/partial" "$work/files"
  say "Debian $NEXT_SUITE: $*"
  # Debian's images have the first of these files, and its installer writes the second.
  for sources in /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list; do
    [ -e "$sources" ] || continue
    sed -e "s/$CODENAME/$NEXT_SUITE/g" "$sources" >"$work/parts/debian.${sources##*.}"
  done
  local options=(-q -o Dir::Etc::sourcelist=/dev/null -o "Dir::Etc::sourceparts=$work/parts"
    -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache" -o APT::Sandbox::User=root)
  as_root apt-get "${options[@]}" update >&2
  (cd "$work" && as_root apt-get "${options[@]}" download "$@" >&2)
  for archive in "$work"/*.deb; do dpkg -x "$archive" "$work/files"; done
  as_root install -D -m 0755 -t "$destination" "$work/files$path"/*
  as_root rm -rf "$work"
}

etcd_is_pinned() { [[ $("$ETCD/etcd" --version 2>/dev/null) == "etcd Version: $ETCD_VERSION"$'\n'* ]]; }

install_etcd() {
  etcd_is_pinned && return 0
  unpack_next /usr/bin "$ETCD" "etcd-server=$ETCD_VERSION-*" "etcd-client=$ETCD_VERSION-*"
  etcd_is_pinned || { say "$ETCD/etcd does not run, or is not version $ETCD_VERSION"; return 1; }
}

install_compose() {
  compose_is_v2 && return 0
  unpack_next /usr/libexec/docker/cli-plugins "$PLUGINS" docker-compose
  compose_is_v2 || { say "docker compose is still not v2: $(docker compose version 2>&1 | head -1)"; return 1; }
}

start_engine() {
  docker info >/dev/null 2>&1 && return 0
  say "starting dockerd (log: $ENGINE_LOG)"
  as_root rm -f "$ENGINE_PID"
  # A session of its own and no inherited output: the engine outlives this script and holds no pipe of its caller.
  # shellcheck disable=SC2016 # expanded by the inner shell
  as_root setsid sh -c 'echo "$$" >"$2"; exec dockerd >"$1" 2>&1 </dev/null' sh "$ENGINE_LOG" "$ENGINE_PID" >/dev/null 2>&1 &
  local tries
  for tries in $(seq 1 120); do
    docker info >/dev/null 2>&1 && return 0
    sleep 0.5
  done
  say "the Docker Engine did not answer after $tries tries; the end of its log:"
  tail -n 20 "$ENGINE_LOG" >&2 || true
  return 1
}

# raise_inotify_limit FILE
# All test machines share root's inotify instances, and each takes up to 16. With Debian's limit of 128, systemd exits
# in a machine that finds none left. A container may be unable to change the limit, but can still run most tests.
raise_inotify_limit() {
  local wanted=1024
  [ "$(cat "$1" 2>/dev/null || echo 0)" -lt "$wanted" ] || return 0
  if as_root tee "$1" <<<"$wanted" >/dev/null 2>&1; then
    say "raised fs.inotify.max_user_instances to $wanted until the next reboot"
  else
    say "cannot raise fs.inotify.max_user_instances to $wanted: if test machines fail to boot, raise it on the host"
  fi
}

# The tests mount local files into containers. An engine on another machine would mount empty directories instead.
check_engine() {
  local work image found
  work=$(mktemp -d)
  echo "$work" >"$work/proof"
  image=$(tar -C /bin -ch busybox | docker import -)
  found=$(docker run --rm --network none --volume "$work:/work:ro" "$image" /busybox cat /work/proof) || true
  docker rmi "$image" >/dev/null
  rm -r "$work"
  [ "$found" != "$work" ] || return 0
  say "a container could not read a file in $work. The tests need an engine that shares this file system:"
  say 'unset DOCKER_HOST, or in a job container unmount /var/run/docker.sock, and run this again'
  return 1
}

# shellcheck source=/dev/null
CODENAME=$(. /etc/os-release && printf '%s' "${VERSION_CODENAME:-unknown}")
if [ -z "${RELEASE_PACKAGES[$CODENAME]:-}" ]; then
  say 'this script knows only Debian 12 and 13; install the packages it lists by hand'
  exit 1
fi
install_packages
install_conda_packages
install_compose
install_etcd
raise_inotify_limit /proc/sys/fs/inotify/max_user_instances
start_engine
check_engine
as_root mkdir -p /run/sshd
say "ready: engine $(docker version --format '{{.Server.Version}}'), compose $(docker compose version --short)"
