# Saves a verified backup, and only then deletes this release's older ones beyond KEEP.
set -euo pipefail
cd /backups
# Left by a job that was killed.
find . -maxdepth 1 -name 'quorate-*.unfinished' -mmin +60 -delete
file=$NAME-$(date -u +%Y%m%dT%H%M%SZ).snapshot
quorate backup --timeout 1m "$file"
printf '%s\n' "$NAME"-????????T??????Z.snapshot | head -n "-$KEEP" | xargs -r rm -v --
