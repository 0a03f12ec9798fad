#!/bin/sh

# Prints only the arguments or config.yaml lines that enable one of `SPLIT_FLAGS`. Others may hold a token.
find_split_flags() {
  grep -E '^(--|.?)('"$SPLIT_FLAGS"')(=true|.?: *.?(true|True|yes).*)?$' | sed 's/^/split /'
}

# Prints only the role's taints. Their effect distinguishes them from labels.
find_taints() {
  sed 's/#.*//' | grep -oE "$ROLE_KEYS"'(=[A-Za-z0-9._-]*)?:(NoSchedule|PreferNoSchedule|NoExecute)' | sed 's/^/taint /'
}

find_port() {
  sed -nE 's/^(--|.?)https-listen-port[^0-9]+([0-9]+).*/port \2/p'
}
