# Saves a verified backup in BACKUP_DIR, and only then deletes the older ones of this NAME beyond KEEP.
set -euo pipefail
[[ $KEEP =~ ^[1-9][0-9]*$ ]] || { echo "KEEP: got \"$KEEP\"; takes a number from 1" >&2; exit 2; }
cd "${BACKUP_DIR:-/backups}"
# Left by a job that was killed.
find . -maxdepth 1 -name 'quorate-*.unfinished' -mmin +60 -delete
# Fails without a leader. Such a backup could lack confirmed writes, and would displace one that has them.
quorate status --timeout 1m >/dev/null
file=$NAME-$(date -u +%Y%m%dT%H%M%SZ).snapshot
quorate backup --timeout 1m "$file"
printf '%s\n' "$NAME"-????????T??????Z.snapshot | head -n "-$KEEP" | xargs -r rm -v --
