# shellcheck shell=sh
# A client of the Kubernetes API, which the chart prepends to the scripts that need one. It uses openssl because the
# image has no curl.
set -eu

server=kubernetes.default.svc
account=/var/run/cairn/account

# send METHOD PATH JSON: prints the response. HTTP/1.0 keeps its body in one piece, and YAML puts a member on each line.
send() {
    {
        printf '%s\r\n' "$1 $2 HTTP/1.0" "Host: $server" "Authorization: Bearer $(cat "$account/token")" \
            'Accept: application/yaml' 'Content-Type: application/json' "Content-Length: ${#3}" ''
        printf %s "$3"
    } | timeout 10 openssl s_client -quiet -connect "$server:443" -CAfile "$account/ca.crt" -no-CApath -no-CAstore \
        -partial_chain -verify_hostname "$server" -verify_return_error -verify_quiet
}

status_of() {
    printf '%s\n' "$1" | sed -n '1s/^HTTP[^ ]* \([0-9]*\).*/\1/p'
}

# member RESPONSE KEY: prints a scalar without its quotes. KEY includes its indentation, which selects the depth.
member() {
    printf '%s\n' "$1" | sed -n "s/^$2: //p" | tr -d '"'
}

# api STATUSES METHOD PATH [JSON]: prints the first response that has one of the statuses. Fails after five attempts.
api() {
    for pause_s in 0 1 2 4 8; do
        sleep "$pause_s"
        response=$(send "$2" "$3" "${4-}") || response=
        for status in $1; do
            if [ "$(status_of "$response")" = "$status" ]; then
                printf '%s\n' "$response"
                return
            fi
        done
    done
    printf '%s\n' "$2 $3 failed at $server: ${response:-no response}" >&2
    return 1
}
