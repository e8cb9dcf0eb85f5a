# Fills the empty volume of a founding member from the backup FILE. Any other node gets its data from the leader.
set -euo pipefail
trap 'exit 1' TERM
if ((${HOSTNAME##*-} >= 3)) || [ -e "$DATA_DIR/identity" ]; then exit; fi

echo "waiting for $FILE, or for a cluster that serves"
until timeout 3 bash -c "</dev/tcp/$NAME/8080" 2>/dev/null; do
  if [ -e "$FILE" ]; then exec quorate restore "$FILE"; fi
  sleep 1
done
