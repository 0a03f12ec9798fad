#!/bin/sh
# `print_entry NAME` prints its input as one line: mode, base64 content, name. `print_flag NAME` prints an empty entry.
# `texts` reads paths from its input and prints an entry for each file.
print_entry() {
  case $1 in
    /*) printf '%s =' "$(stat -L -c %a "$1" 2>/dev/null || echo 0)" ;;
    *) printf '0 =' ;;
  esac
  # shellcheck disable=SC2046 # Splitting joins the lines without a further process.
  printf %s $(base64)
  printf ' %s\n' "$1"
}
print_flag() { printf '0 = %s\n' "$1"; }
# shellcheck disable=SC2094 # print_entry does not write to the file.
texts() { while IFS= read -r path; do [ ! -f "$path" ] || print_entry "$path" <"$path"; done; }
