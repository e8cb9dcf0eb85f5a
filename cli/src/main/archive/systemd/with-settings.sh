# with-settings.sh COMMAND...: runs a command with the variables of quorate.service that a restore needs.
# A misread DATA_DIR would have a restore fill the wrong folder, so the script refuses what it cannot read for certain.
# systemd.exec(5) describes the settings. Their files are not shell scripts, so they cannot be sourced.
set -euo pipefail
needed='JAVA_HOME|DATA_DIR|NODE_URL|CLUSTER_URLS|FOLLOWER_URLS|MIN_WRITE_QUORUM|AUTH_FILE|UNSECURED_START'
single_quoted="^'([^']*)'$"
double_quoted='^"(([^"\]|\\.)*)"$'
continued='(^|[^\])(\\\\)*\\$'

fail() { echo "$1" >&2; exit 1; }
property() { systemctl show quorate --property "$1" --value; }

# assign SOURCE NAME VALUE
assign() {
  [[ $2 =~ ^($needed)$ ]] || return 0
  [[ $3 != *\\* ]] || fail "$1: cannot read the backslash in $2; write the value without one"
  export "$2=$3"
}

read_unit() {
  local assignments assignment
  assignments=$(property Environment | xargs -r printf '%s\n' 2>/dev/null) ||
    fail "quorate.service: cannot read the quotes in Environment=; move those variables to /etc/quorate/node.env"
  [ -n "$assignments" ] || fail "found no quorate.service; install it first"
  while IFS= read -r assignment; do
    assign quorate.service "${assignment%%=*}" "${assignment#*=}"
  done <<<"$assignments"
}

read_file() {
  local lines line name value next
  lines=$(tr '\r' '\n' <"$1")
  while IFS= read -r line; do
    if [[ $line =~ ^[[:blank:]]*[#\;] ]]; then
      # Only systemd before 254 takes the next line for part of the comment.
      [[ ! $line =~ $continued ]] || fail "$1: a comment ends with a backslash; remove the backslash"
      continue
    fi
    [[ $line == *=* ]] || continue
    read -r name <<<"${line%%=*}"
    value=${line#*=}
    while [[ ! $value =~ ^[[:blank:]]*\' && $value =~ $continued ]] && IFS= read -r next; do value=${value%\\}$next; done
    read -r value <<<"$value"
    if [[ $value =~ $single_quoted || $value =~ $double_quoted ]]; then
      value=${BASH_REMATCH[1]}
    elif [[ $value == [\"\']* ]]; then
      fail "$1: cannot read the quotes of $name; put the whole value on one line, in one pair of quotes"
    fi
    assign "$1" "$name" "$value"
  done <<<"$lines"
}

read_files() {
  local patterns pattern file IFS= LC_ALL=C
  patterns=$(property EnvironmentFiles | sed 's/ (ignore_errors=[a-z]*)$//')
  while read -r pattern; do
    for file in $pattern; do
      [ ! -f "$file" ] || IFS=$' \t' read_file "$file"
    done
  done <<<"$patterns"
}

# These settings change a variable, or the folder to which a path leads.
refuse_other_settings() {
  local settings setting
  settings=$(systemctl show quorate --property NeedDaemonReload,ExecStart,PassEnvironment,UnsetEnvironment,BindPaths,RootDirectory,RootImage)
  ! grep -qx NeedDaemonReload=yes <<<"$settings" || fail "quorate.service has changed; run systemctl daemon-reload"
  setting=$(grep -E "^(ExecStart|PassEnvironment|UnsetEnvironment)=.*($needed)|^(BindPaths|RootDirectory|RootImage)=." <<<"$settings") ||
    return 0
  fail "quorate.service: cannot follow ${setting%%=*}=; remove it, or stop the nodes and run quorate restore on each"
}

# A node that runs has its variables from systemd itself.
compare_with_node() {
  local actual
  actual=$(tr '\0' '\n' 2>/dev/null <"/proc/$(property MainPID)/environ" | sed -n 's/^DATA_DIR=//p') || return 0
  [ "${actual:-$DATA_DIR}" = "$DATA_DIR" ] ||
    fail "the node runs with DATA_DIR=$actual, but its settings name $DATA_DIR; correct them, or stop the node to restore there"
}

refuse_other_settings
read_unit
read_files
[[ ${DATA_DIR:-} == /* ]] || fail "DATA_DIR: got \"${DATA_DIR:-}\"; set it to the full path of the node's directory"
compare_with_node
cd /
exec "$@"
