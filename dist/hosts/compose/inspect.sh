#!/bin/sh
# Prints what `parseProject` reads. The caller sets `project`, defines `compose` and the functions of engine.sh, and
# enters the project directory.
label=label=com.docker.compose.project=${project:?}
for file in $ROLE_FILES; do
  [ ! -e "fleet-role.d/$file" ] || printf '%s %s\n' "$file" "$(tr -s '[:space:]' ' ' <"fleet-role.d/$file")"
done
[ ! -e "$OVERRIDE" ] || printf 'override %s\n' "$(head -n 1 "$OVERRIDE")"
grep -nsE "^ *(export +)?($ENV_NAMES)=" .env | sed 's/^/env /'
# The engine answers this request from memory, without locking a container, so it also serves as the test for a hang.
if ! found=$(ask_docker 8 ps -aq --no-trunc --filter "$label"); then
  printf '%s\n' "$found" | sed 's/^/docker /'
  describe_engines "${1-}" "$label" "$found"
  # Without an engine, only the files show whether the containers have the guards: the override, or a mount of their own.
  if export -p | grep -shE '^ *(export +)?COMPOSE_FILE=' - .env | grep -qF "$OVERRIDE" ||
    grep -lsF fleet-role.d ./*.yml ./*.yaml | grep -qvF "$OVERRIDE"; then
    echo mounts-roles
  fi
  exit 0
fi
# shellcheck disable=SC2086 # `found` is a list of IDs.
docker inspect --type container --format "$CONTAINER_FORMAT" "$SERVER_CONTAINER" "$AGENT_CONTAINER" $found 2>/dev/null
fingerprint=$({ echo "$found"; cksum .env ./*.yml ./*.yaml; } 2>/dev/null | cksum)
[ -z "$fingerprint" ] || echo "fingerprint $fingerprint"
[ "${fingerprint:-none}" != "$REMEMBERED" ] || exit 0
docker image ls --all --no-trunc --format 'image {{.ID}}' || echo incomplete
[ -n "$found" ] || echo "context $(docker context inspect --format '{{.Name}}' 2>/dev/null)"
docker volume ls --format 'volume {{.Label "com.docker.compose.volume"}} {{.Name}}' --filter "$label" || echo incomplete
[ "$PWD" != / ] || exit 0
echo config
{ errors=$(compose --profile '*' config --no-interpolate --format json 2>&1 >&3) || printf '\nproject %s\n' "$errors"; } 3>&1
