#!/bin/sh
# A `docker` for one project. An image is a file in images/, whose content is both its ID and its k3s version. As in
# Compose, the environment overrides .env, and a later file of COMPOSE_FILE overrides the name of the image.
# The file `project` has the service's settings: `source`, `name` and `release`, in which $tag is K3S_VERSION.
# shellcheck disable=SC1091,SC2034,SC2154 # The test writes that file.

[ ! -e "fails-$1" ] || exit 1
tag=${K3S_VERSION:-$(sed -n 's/^\(export \)\{0,1\}K3S_VERSION=//p' .env | tr -d '"' | tail -n 1)}
. ./project
release=$(echo "$release" | sed -e 's/-k3s/+k3s/' -e 's/^[0-9]/v&/')
case $* in
  *' config --no-interpolate '*) echo "{\"services\":{\"k3s-agent\":{\"command\":\"agent\",\"labels\":[\"$reads\"]}}}" ;;
  *' config --format json')
    printf '{\n  "services": {\n    "k3s-agent": {\n      "%s": {},\n      "image": "%s"\n    }\n  }\n}\n' "$source" "$name" ;;
  *' build k3s-agent' | *' pull k3s-agent')
    [ ! -e offline ] || { echo 'no such release' >&2; exit 1; }
    case ${COMPOSE_FILE-} in *:-) name=$(sed 's/.*image: \([^ ]*\).*/\1/') ;; esac
    echo "$release" >"images/$name" ;;
  *' up --no-start '*) [ ! -e fails-up ] && cp "images/$name" container ;;
  'image inspect '*) cat "images/$5" ;;
  'image rm '*) shift 2 && cd images && rm "$@" ;;
  'tag '*) if [ -e "images/$2" ]; then cp "images/$2" "images/$3"; else echo "$2" >"images/$3"; fi ;;
  'run --rm -i '*) echo "version k3s version $8 (0abc)" ;;
  'run '*) echo "k3s version $7 (0abc)" ;;
  'inspect --type container '*) [ ! -e inspection ] || cat inspection ;;
  *RestartCount*) echo running 0 ;;
esac
