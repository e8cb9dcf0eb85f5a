# Fills the empty volume of a founding member from the backup FILE. Any other node gets its data from the leader.
set -euo pipefail
trap 'exit 1' TERM
if ((${HOSTNAME##*-} >= 3)) || [ -e "$DATA_DIR/identity" ]; then exit; fi

echo "waiting for $FILE, or for a cluster that serves"
until timeout 3 bash -c "</dev/tcp/$NAME/8080" 2>/dev/null; do
  if [ -e "$FILE" ]; then exec quorate restore "$FILE"; fi
  sleep 1
done

# The leader now has the data for this node, which does not start on an interrupted restore. The marker goes last.
if [ -e "$DATA_DIR/restore.unfinished" ]; then
  rm -f "$DATA_DIR"/{snapshot-*,segment-*,failover,secured}
  rm "$DATA_DIR/restore.unfinished"
fi
