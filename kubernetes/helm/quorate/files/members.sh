# Makes the first REPLICAS pods the members of the cluster. With the argument "shrink", waits for no new pod.
# Each step starts from the leader's list, so the script may be interrupted and run again.
set -euo pipefail
mode=$1
if [ "$mode" = shrink ]; then add=add_running; else add=add_missing; fi

# As a hook, this script runs in the new image before an upgrade replaces any pod. Early releases print no version.
case $(quorate version) in
  '' | 'quorate 1.'*)
    echo "image.tag: this chart cannot run the release in that image; set 2.0 or later, or keep the chart of that release" >&2
    exit 1
    ;;
esac

host() { echo "$NAME-$1.$NAME-nodes"; }
listens() { timeout 3 bash -c "</dev/tcp/$1/8080" 2>/dev/null; }

# Prints the ordinal and the role of each member that is a pod of this release, the highest ordinal first.
list() {
  listens "$NAME" || { echo "no node is ready" >&2; return 1; }
  quorate members | tr '}' '\n' |
    sed -nE "s|.*\"url\":\"https?://$NAME-([0-9]+)\.$NAME-nodes:8080\".*\"role\":\"([a-z]+)\".*|\1 \2|p" | sort -rn
}

remove_surplus() {
  local ordinal role
  # First, because a removed node forwards its last requests to the leader that it knew.
  ordinal=$(sed -n 's/ leader$//p' <<<"$members")
  if ((ordinal >= REPLICAS)); then
    echo "moving the leadership away from $NAME-$ordinal"
    quorate switchover "http://$(host $((RANDOM % REPLICAS))):8080" || return
  fi
  local status=0
  while read -r ordinal role; do
    ((ordinal >= REPLICAS)) || continue
    echo "removing the $role $NAME-$ordinal"
    quorate members --remove "http://$(host "$ordinal"):8080" || status=1
  done <<<"$members"
  return $status
}

# Never returns to an earlier pod, which the next upgrade may already be removing.
next=0
add_missing() {
  for (( ; next < REPLICAS; next++)); do
    ! grep -Eqx "$next (leader|follower)" <<<"$members" || continue
    echo "adding $NAME-$next"
    quorate members --add "http://$(host $next):8080" || return
  done
}

# Undoes a shrink that failed halfway. A rollback cannot, because its own job has already completed.
add_running() {
  local ordinal
  for ((ordinal = 3; ordinal < REPLICAS; ordinal++)); do
    if ! grep -q "^$ordinal " <<<"$members" && listens "$(host $ordinal)"; then
      quorate members --add "http://$(host $ordinal):8080" || return 0
    fi
  done
}

while true; do
  if members=$(list); then
    if remove_surplus && "$add"; then exit; fi
  elif [ "$mode" = shrink ] && ! getent hosts "$NAME-$REPLICAS-peer" >/dev/null && ! getent hosts "$(host "$REPLICAS")" >/dev/null; then
    echo "found no leader, but the upgrade stops no pod for good, and may be the repair"
    exit
  fi
  if [ "$mode" = shrink ] && ((SECONDS > 180)); then
    echo "cannot shrink to $REPLICAS members, so all pods stay: fix the cause above, and upgrade again" >&2
    echo "if replicaCount is unchanged, --no-hooks skips this step" >&2
    exit 1
  fi
  sleep 2
done
