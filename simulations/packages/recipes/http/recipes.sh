#!/usr/bin/env bash
# The recipes with curl, jq and redis-cli. Each runs twice: it must fail for the unsafe code, and pass for the safe code.
# A recipe sets $verdict, so that an error of the script itself cannot pass for a failure of the unsafe code.
set -euo pipefail

# The server exits when this script does.
read -r ready < <(exec "${HEARSAY_COMMAND:-hearsay}" serve --parent $$)
url=$(jq -r .url <<<"$ready")
token=$(jq -r .token <<<"$ready")

# api METHOD PATH [BODY]
api() {
    local response
    response=$(curl -sS --fail-with-body --noproxy '*' -H "Authorization: Bearer $token" -X "$1" ${3:+-d "$3"} "$url$2") || {
        echo "$1 $2: $response" >&2
        exit 1
    }
    echo "$response"
}

create() {
    local json
    json=$(api POST /groups "$1")
    group=/groups/$(jq -r .id <<<"$json")
    port=$(jq .port <<<"$json")
}

inject() { api POST "$group/faults" "$1" >/dev/null; }
wait_until() { api POST "$group/wait" "$1" >/dev/null; }
redis() { redis-cli -p "$port" "$@" 2>/dev/null; }
expect() { if [ "$1" = "$2" ]; then verdict=passes; else verdict=fails; fi; }

count_with_a_counter() { redis INCR orders || redis INCR orders; }
count_with_a_set() { { redis SADD orders "$1" || redis SADD orders "$1"; } >/dev/null && redis SCARD orders; }

# An order is counted once, although the code retries.
lose_a_reply() {
    create '{"type": "single"}'
    inject '{"fault": "drop-reply", "key": "orders", "times": 1}'
    expect "$("$1" order-1)" 1
}

save() { [ "$(redis SET "$1" paid)" = OK ]; }
save_and_wait() { [ "$(printf 'SET %s paid\nWAIT 1 500\n' "$1" | redis)" = $'OK\n1' ]; }

# A confirmed order survives a failover.
lose_the_last_write() {
    create '{"type": "managed"}'
    local fault confirmed=''
    fault=$(api POST "$group/faults" '{"fault": "lose-writes"}' | jq .id)
    if "$1" order-1; then confirmed=paid; fi
    api DELETE "$group/faults/$fault" >/dev/null
    expect "$(redis GET order-1)" "$confirmed"
}

get() { timeout 5 redis-cli -p "$port" GET "$1"; }
get_with_retry() { for _ in 1 2 3 4 5; do timeout 1 redis-cli -p "$port" GET "$1" && return; done; }

# The client moves on to the master's successor within 5 s.
freeze_the_master() {
    create '{"type": "managed", "oldConnections": "silent"}'
    redis SET basket apples >/dev/null
    wait_until '{"until": "replicated"}'
    inject '{"fault": "pause", "target": "master of key basket"}'
    expect "$("$1" basket)" apples
}

release() { redis DEL lock; }
release_if_owner() { redis EVAL "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end" 1 lock "$1"; }

# A late release leaves the next owner's lock alone.
expire_a_lock() {
    create '{"type": "single"}'
    redis SET lock alice EX 30 NX >/dev/null
    inject '{"fault": "clock-jump", "by": "31s"}'
    redis SET lock bob EX 30 NX >/dev/null
    "$1" alice >/dev/null
    expect "$(redis GET lock)" bob
}

# run RECIPE CODE EXPECTED_VERDICT
run() {
    "$1" "$2"
    untested=$(api DELETE "$group" | jq -r '.unmatchedFaults[].text, .doubts[].text')
    echo "$1: $2 $verdict${untested:+, but it has tested nothing: $untested}"
    [ "$verdict" = "$3" ] && [ -z "$untested" ]
}

run lose_a_reply count_with_a_counter fails
run lose_a_reply count_with_a_set passes
run lose_the_last_write save fails
run lose_the_last_write save_and_wait passes
run freeze_the_master get fails
run freeze_the_master get_with_retry passes
run expire_a_lock release fails
run expire_a_lock release_if_owner passes
