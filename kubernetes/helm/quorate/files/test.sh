# Writes to all nodes, reads the value back, and compares the replicas.
set -euo pipefail

# The image has no HTTP client.
get() {
  local head="GET $1 HTTP/1.0\r\nHost: $NAME:8080\r\n"
  if [ -n "${QUORATE_CA:-}" ]; then
    printf '%bAuthorization: Bearer %s\r\n\r\n' "$head" "$(<"$QUORATE_TOKEN_FILE")" |
      openssl s_client -quiet -verify_quiet -verify_return_error -CAfile "$QUORATE_CA" \
        -servername "$NAME" -verify_hostname "$NAME" -connect "$NAME:8080"
  else
    { printf '%b\r\n' "$head" >&3 && cat <&3; } 3<>"/dev/tcp/$NAME/8080"
  fi
}

quorate status --check
value=$(</proc/sys/kernel/random/uuid)
quorate put --w $((REPLICAS - 1)) --ttl 5m "helm-test/$value" "$value"
[ "$(quorate get "helm-test/$value")" = "$value" ] || { echo "read another value than was written" >&2; exit 1; }
quorate delete "helm-test/$value"
response=$(get /v1/convergence) || true
echo "${response##*$'\r\n'}"
[[ $response == *'{"converged":true'* ]]
