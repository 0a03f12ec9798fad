#!/bin/sh
# Runs in the node's container. Prints where each argument leads and whether it has data, and then containerd's images.
for path; do
  state=data
  if [ ! -e "$path" ] || { [ -d "$path" ] && names=$(ls -A "$path/") && [ -z "$names" ]; }; then state=empty; fi
  printf 'state %s\000target %s\000' "$state" "$(readlink -m "$path")"
done
timeout 10 ctr --address /run/k3s/containerd/containerd.sock --namespace k8s.io images list --quiet 2>/dev/null |
  while read -r image; do printf 'image %s\000' "$image"; done
printf 'end \000'
