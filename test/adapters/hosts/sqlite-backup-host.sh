#!/bin/sh
# `docker` and `systemctl` for one server, whose files are in HOME. The file `running` holds the release that runs.
cd "$HOME" || exit 1
case $* in
  'stop '*)
    rm -f running && echo flushed >>data/server/db/state.db
    while [ -e stops-slowly ]; do echo stopping >&2 && sleep 0.1; done
    ;;
  'start '* | 'restart '*) [ ! -e fails-start ] && bin/k3s >started && mv started running ;;
  *MainPID*) [ -e running ] || echo 0 ;;
  *State.Running*) [ -e running ] || echo false ;;
  *ActiveState*) if [ -e crashes ]; then echo ActiveState=failed; else printf 'ActiveState=active\nNRestarts=0\n'; fi ;;
  'run --rm --volumes-from '*)
    until [ "$1" = -c ]; do shift; done
    exec "$CONTAINER_SHELL" -c "$2" sh "$HOME/data/server" "$5" "$6"
    ;;
  'run '*) bin/.k3s.staged ;;
  *' up --no-start '*) ! grep -q k3s2 .env || mv bin/.k3s.staged bin/k3s ;;
esac
