# with-settings.sh COMMAND...: runs a command with the variables of quorate.service that a restore needs.
set -euo pipefail
unit_variables=$(systemctl show quorate --property Environment --value | xargs -n 1)
files=$(systemctl show quorate --property EnvironmentFiles --value | sed 's/ (ignore_errors=[a-z]*)$//')
[ -n "$unit_variables" ] || { echo "found no quorate.service; install it first" >&2; exit 1; }

# Prints the assignments of a variable in the order in which systemd applies them.
# The files are not shell scripts, so they cannot be sourced.
assignments() {
  local file
  sed -n "s/^$1=.*/&/p" <<<"$unit_variables"
  while IFS= read -r file; do
    [ ! -f "$file" ] || sed -n "s/\s*$//; s/^\s*$1\s*=\s*/$1=/p" "$file" | sed -E "s/=([\"'])(.*)\1$/=\2/"
    echo
  done <<<"$files"
}

for name in JAVA_HOME DATA_DIR NODE_URL CLUSTER_URLS FOLLOWER_URLS MIN_WRITE_QUORUM AUTH_FILE UNSECURED_START; do
  assignment=$(assignments "$name" | sed '/^$/d' | tail -n 1)
  [ -z "$assignment" ] || export "$assignment"
done
cd /
exec "$@"
