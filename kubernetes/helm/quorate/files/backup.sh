# Saves a verified backup in BACKUP_DIR, and only then deletes the older ones of this NAME beyond KEEP.
# With --follow, keeps a continuous backup of the last KEEP_FOR there instead.
# The chart runs this script, and so do the archive's systemd units.
set -euo pipefail
# Under systemd, the default Java is the node's. Its settings are not a shell script, so they cannot be sourced.
if [[ -z ${JAVA_HOME:-} && -n ${CREDENTIALS_DIRECTORY:-} && -f $CREDENTIALS_DIRECTORY/node.env ]]; then
  JAVA_HOME=$(sed -n 's/\s*$//; s/^\s*JAVA_HOME\s*=\s*//p' "$CREDENTIALS_DIRECTORY/node.env" | tail -n 1 | xargs)
  export JAVA_HOME
fi
if [[ ${1:-} == --follow ]]; then
  # systemd passes a comment on as part of the value, and the backup would begin anew in a folder of that name.
  if [[ $BACKUP_DIR =~ [[:space:]][#\;]|#[[:space:]] && ! -d $BACKUP_DIR ]]; then
    echo "BACKUP_DIR: got \"$BACKUP_DIR\"; put the comment on a line of its own, or create this folder" >&2
    exit 2
  fi
  exec quorate backup --follow "$BACKUP_DIR" --keep "$KEEP_FOR" --min-free "${MIN_FREE:-auto}"
fi

[[ $KEEP =~ ^[1-9][0-9]*$ ]] || { echo "KEEP: got \"$KEEP\"; takes a number from 1" >&2; exit 2; }
cd "${BACKUP_DIR:-/backups}"
# Left by a job that was killed.
find . -maxdepth 1 -name 'quorate-*.unfinished' -mmin +60 -delete
file=$NAME-$(date -u +%Y%m%dT%H%M%SZ).snapshot
quorate backup --json --timeout 1m "$file"
printf '%s\n' "$NAME"-????????T??????Z.snapshot | head -n "-$KEEP" | xargs -r rm -v --
