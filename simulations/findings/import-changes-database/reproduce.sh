#!/bin/bash
# Usage: reproduce.sh [SERVER [CLI]]
# shellcheck source=simulations/findings/servers.sh
. "$(dirname "$0")/../servers.sh"

start_two_masters --cluster-databases 16
start 7402 --cluster-databases 16
replicate 7402 7401

# The key b is in slot 3300 of 7400, and the key a in a slot of 7401.
cli 7400 -n 5 set b 1 >/dev/null
cli 7401 set a old >/dev/null
cli 7400 cluster migrateslots slotsrange 3300 3300 node "$(cli 7401 cluster myid)" >/dev/null
await replies '^success' 7400 cluster getslotmigrations
printf 'set a new\nwait 1 5000\n' | cli 7401 >/dev/null
for port in 7401 7402; do
    for database in 0 5; do
        echo "$port: a is $(printf 'readonly\nget a\n' | cli $port --no-raw -n $database | tail -n 1) in database $database."
    done
done
