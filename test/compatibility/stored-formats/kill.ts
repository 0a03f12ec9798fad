/**
 * Shell functions that kill the script just before its `number`th change (a rename, a deletion or a systemd reload).
 * The changes are counted in the file `log`, so the count continues across scripts.
 */
export function killBeforeChange(number: number, log: string): string {
  return `change() {
  echo "$*" >>'${log}'
  [ "$(wc -l <'${log}')" -lt ${number} ] || { kill -KILL $$; exit 1; }
  command "$@"
}
mv() { change mv "$@"; }
rm() { change rm "$@"; }
systemctl() { if [ "$1" = daemon-reload ]; then change systemctl "$@"; else command systemctl "$@"; fi; }
`;
}
