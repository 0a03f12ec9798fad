#!/bin/sh

# Prints only the arguments or config.yaml lines that enable one of `SPLIT_FLAGS`. Others may hold a token.
find_split_flags() {
  grep -E '^(--|.?)('"$SPLIT_FLAGS"')(=true|.?: *.?(true|True|yes).*)?$' | sed 's/^/split /'
}

# Prints only the role's taints. Their effect distinguishes them from labels.
find_taints() {
  sed 's/#.*//' | grep -oE "$ROLE_KEYS"'(=[A-Za-z0-9._-]*)?:(NoSchedule|PreferNoSchedule|NoExecute)' | sed 's/^/taint /'
}

# Prints the flags of `CRITICAL_FLAGS` that a shell script names outside its comments, each with the word after it.
find_critical_flags() {
  sed -E 's/(^|[[:space:]])#.*//' | tr -d '"'"'" | tr ';()\\\t' '     ' |
    grep -oE '[-]-[a-z0-9-]+(=[^ ]*| +[^ -][^ ]*)?' | grep -E '^--('"$CRITICAL_FLAGS"')([= ]|$)' | sed 's/^/critical /'
}

find_port() {
  sed -nE 's/^(--|.?)https-listen-port[^0-9]+([0-9]+).*/port \2/p'
}
