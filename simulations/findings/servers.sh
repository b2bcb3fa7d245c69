#!/bin/bash
# Starts and stops the servers of a reproduce.sh, whose arguments are the server and its CLI.
set -eu
server=${1:-valkey-server}
client=${2:-${server%-server}-cli}
directory=$(mktemp -d)
pids=()
trap 'kill -KILL "${pids[@]}" 2>/dev/null || true; echo "The logs are in $directory."' EXIT

cli() { "$client" -h 127.0.0.1 -p "$@"; }

# await COMMAND…: repeats a command until it succeeds, for up to a minute.
await() {
    local deadline=$((SECONDS + 60))
    until "$@" >/dev/null 2>&1; do
        [ $SECONDS -lt $deadline ] || { echo "Timed out: $*"; exit 2; }
        sleep 0.01
    done
}

# logged PORT TEXT [COUNT]
logged() { [ "$(grep -c "$2" "$directory/$1/log")" -ge "${3:-1}" ]; }

# replies PATTERN PORT COMMAND…
replies() { cli "${@:2}" | grep -q "$1"; }

# launch PORT [ARGUMENT…]
launch() {
    mkdir -p "$directory/$1"
    "$server" "${@:2}" --port "$1" --bind 127.0.0.1 --dir "$directory/$1" >"$directory/$1/log" &
    pids[$1]=$!
    disown
}

# start_standalone PORT [OPTION…]
start_standalone() {
    launch "$@" --repl-diskless-sync-delay 0
    await logged "$1" "Ready to accept"
}

# start_replica PORT MASTER [OPTION…]
start_replica() {
    start_standalone "$1" --replicaof 127.0.0.1 "${@:2}"
    await replies link_status:up "$1" info replication
}

# start_sentinel PORT [DIRECTIVE…]: monitors 7400 with a quorum of 2.
start_sentinel() {
    printf 'sentinel %s\n' "monitor mymaster 127.0.0.1 7400 2" "down-after-milliseconds mymaster 2000" \
        "failover-timeout mymaster 5000" "${@:2}" >"$directory/$1.conf"
    launch "$1" "$directory/$1.conf" --sentinel
    await logged "$1" +monitor
}

# start PORT [OPTION…]: starts a cluster node.
start() { start_standalone "$@" --cluster-enabled yes --cluster-node-timeout 2000 --cluster-allow-replica-migration no; }

# signal NAME PORT…
signal() { for port in "${@:2}"; do kill "-$1" "${pids[port]}"; done; }

# replicate PORT MASTER
replicate() {
    cli "$1" cluster meet 127.0.0.1 "$2" >/dev/null
    await replies OK "$1" cluster replicate "$(cli "$2" cluster myid)"
    await replies link_status:up "$1" info replication
}

start_three_masters() {
    for port in 7400 7401 7402; do start $port; done
    "$client" --cluster create 127.0.0.1:740{0,1,2} --cluster-yes >/dev/null
    await replies state:ok 7400 cluster info
}

# start_two_masters [OPTION…]
start_two_masters() {
    for port in 7400 7401; do start $port "$@"; done
    cli 7400 cluster addslotsrange 0 8191 >/dev/null
    cli 7401 cluster addslotsrange 8192 16383 >/dev/null
    cli 7400 cluster meet 127.0.0.1 7401 >/dev/null
    for port in 7400 7401; do await replies state:ok $port cluster info; done
}
