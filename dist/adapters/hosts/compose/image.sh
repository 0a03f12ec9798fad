#!/bin/sh
# Functions for the image of a Compose service. The caller defines `compose` and enters the project directory.

# load_service PROJECT SERVICE: sets `definition`, which holds secrets, `image`, and `next`, which is the image that
# the service's next container will have.
load_service() {
  definition=$(compose --profile '*' config --format json) || exit 1
  definition=$(printf '%s\n' "$definition" | sed -n '/^  "services": {/,/^  }/p' | sed -n "/^    \"$2\": {/,/^    }/p")
  image=$(setting '      "image"')
  image=${image:-$1-$2}
  next=$image
}

# setting KEY: a string of the definition, without the escapes of JSON and Compose. KEY includes its indentation.
setting() {
  printf '%s\n' "$definition" | sed -n "s/^$1: \"\\(.*\\)\",\\{0,1\\}\$/\\1/p" |
    sed -e 's/\\u0026/\&/g' -e 's/\\u003c/</g' -e 's/\\u003e/>/g' -e 's/\\\(.\)/\1/g' -e 's/[$][$]/$/g'
}

id_of() { docker image inspect --format '{{.Id}}' "$1" 2>/dev/null; }

# inspect_image FALLBACK SCRIPT: describes the next image, and runs SCRIPT in it with the service's token as its input.
# If the image is missing, SCRIPT runs in the image FALLBACK.
inspect_image() {
  echo "image $image"
  if printf '%s\n' "$definition" | grep -q '^      "build":'; then echo 'source build'; fi
  if id=$(id_of "$next"); then echo "id $id"; else id=$1; fi
  [ -n "$id" ] || return 0
  { [ -n "$(setting '        "K3S_TOKEN_FILE"')" ] || setting '        "K3S_TOKEN"'; } |
    docker run --rm -i --network none --entrypoint /bin/sh "$id" -c "$2"
}

# select_image PROJECT SERVICE STAGED PREVIOUS VERSION: `load_service` for an upgrade, which the functions below need.
# The service's own image has the version already if it was pulled under a new name, or if an earlier run renamed it.
select_image() {
  load_service "$1" "$2"
  staged=$3
  previous=$4
  version=$5
  { id_of "$staged" || id_of "$previous"; } >/dev/null && ! has_version "$image" || return 0
  if has_version "$previous"; then next=$previous; elif id_of "$staged" >/dev/null; then next=$staged; fi
}

# has_version IMAGE [VERSION]: runs the image by its ID, because Docker would try to pull a name that is missing.
has_version() {
  id=$(id_of "$1") || return 1
  case $(docker run --rm --network none --entrypoint /bin/sh "$id" -c 'k3s --version') in
    *" version ${2:-$version} "* | *" version ${2:-$version}+"*) ;;
    *) return 1 ;;
  esac
}

# pull_staged SERVICE: a tag that does not depend on the version, such as `stable`, is moved by the pull. It is then
# put back on the image in use.
pull_staged() {
  old=$(id_of "$image") || old=
  compose pull "$1" || return 1
  [ -n "$old" ] && [ "$(id_of "$image")" != "$old" ] || return 0
  docker tag "$image" "$staged" && docker tag "$old" "$image"
}

require_version() {
  has_version "$next" && return
  echo "the host has no image with k3s $version. Run the upgrade again" >&2
  exit 1
}

# keep_previous IMAGE STATE VERIFIED: names the image in use, so that neither a prune nor its replacement deletes it. An
# earlier one stays if STATE is `crashing`, if the host goes back to it, or if it has the last verified release.
keep_previous() {
  if id_of "$previous" >/dev/null; then
    [ "$2" != crashing ] && [ "$next" != "$previous" ] && ! has_version "$previous" "$3" || return 0
  fi
  has_version "$1" || docker tag "$1" "$previous" || exit 1
}

# install_image STAGED...: gives the next image the service's name, and removes those staging tags that exist.
install_image() {
  [ "$next" = "$image" ] || docker tag "$next" "$image" || exit 1
  docker image rm "$@" >/dev/null 2>&1 || true
}
