# Restores the nodes that quorate.service runs on these hosts, through ssh as root. See docs/operate/backups.md.
set -euo pipefail
usage='usage: bash restore.sh [--allow-other-members] FILE HOST...   restores a backup file; name all hosts
       bash restore.sh --discard HOST...                      deletes the data that restores have set aside'
. "$(dirname "$0")/../lib/restore-cluster"

replace_data() { ssh "root@$1" "bash /opt/quorate/systemd/with-settings.sh bash /opt/quorate/lib/replace-data ${*:2}"; }

systemctl_on_all() {
  local node
  for node in "${nodes[@]}"; do ssh "root@$node" "systemctl $1 quorate" || return; done
}

stop_nodes() { systemctl_on_all stop; }
start_nodes() { systemctl_on_all start; }

flags=()
if [ "${1:-}" = --allow-other-members ]; then
  flags=("$1")
  shift
fi
nodes=("${@:2}")
case ${#nodes[@]}:${1:-} in
  0:-h | 0:--help) echo "$usage" ;;
  [1-9]*:--discard) discard_replaced_data ;;
  0:* | *:-*) echo "$usage" >&2 && exit 2 ;;
  *)
    check_file "$1"
    restore_cluster "$1" ${flags[@]+"${flags[@]}"}
    ;;
esac
