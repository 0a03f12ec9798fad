#!/bin/sh
# Functions for the image of a Compose service. The caller defines `compose` and enters the project directory.

# load_service PROJECT SERVICE: sets `definition`, which holds secrets, and `image`.
load_service() {
  definition=$(compose --profile '*' config --format json) || exit 1
  definition=$(printf '%s\n' "$definition" | sed -n '/^  "services": {/,/^  }/p' | sed -n "/^    \"$2\": {/,/^    }/p")
  image=$(setting '      "image"')
  image=${image:-$1-$2}
}

# setting KEY: a string of the definition, without the escapes of JSON and Compose. KEY includes its indentation.
setting() {
  printf '%s\n' "$definition" | sed -n "s/^$1: \"\\(.*\\)\",\\{0,1\\}\$/\\1/p" |
    sed -e 's/\\u0026/\&/g' -e 's/\\u003c/</g' -e 's/\\u003e/>/g' -e 's/\\\(.\)/\1/g' -e 's/[$][$]/$/g'
}

# inspect_image PROJECT SERVICE FALLBACK SCRIPT: describes the image, and runs SCRIPT in it with the service's token as
# its input. If the image is missing, SCRIPT runs in the image FALLBACK.
inspect_image() {
  load_service "$1" "$2"
  echo "image $image"
  if printf '%s\n' "$definition" | grep -q '^      "build":'; then echo 'source build'; fi
  if id=$(docker image inspect --format '{{.Id}}' "$image" 2>/dev/null); then echo "id $id"; else id=$3; fi
  [ -n "$id" ] || return 0
  { [ -n "$(setting '        "K3S_TOKEN_FILE"')" ] || setting '        "K3S_TOKEN"'; } |
    docker run --rm -i --network none --entrypoint /bin/sh "$id" -c "$4"
}
