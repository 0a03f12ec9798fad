#!/usr/bin/env bash
# delegate-cgroups.sh CGROUP_ROOT: makes a job container's cgroup v2 controllers available to nested containers, whose
# kubelets need them. A cgroup can delegate controllers only while it holds no process. Does nothing on cgroup v1.
set -euo pipefail

cd "${1:?usage: delegate-cgroups.sh CGROUP_ROOT}"
[ -f cgroup.controllers ] || exit 0

mkdir -p job
read -ra controllers <cgroup.controllers
# A process can start or exit while the others are being moved.
for _ in 1 2 3 4 5; do
  for pid in $(<cgroup.procs); do echo "$pid" >>job/cgroup.procs || true; done
  echo "${controllers[*]/#/+}" >cgroup.subtree_control && exit 0
done
echo "delegate-cgroups.sh: cannot enable the controllers in $1; the job container must be privileged" >&2
exit 1
