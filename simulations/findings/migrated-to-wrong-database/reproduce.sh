#!/bin/bash
# Usage: reproduce.sh [SERVER [CLI]]
# shellcheck source=simulations/findings/servers.sh
. "$(dirname "$0")/../servers.sh"

start_two_masters --cluster-databases 16

# The key b is in slot 3300. The delay only widens the window, which any large slot opens too.
cli 7400 set b old >/dev/null
cli 7400 -n 5 set b other >/dev/null
cli 7400 config set rdb-key-save-delay 500000 >/dev/null
cli 7400 cluster migrateslots slotsrange 3300 3300 node "$(cli 7401 cluster myid)" >/dev/null
await replies '^snapshotting' 7400 cluster getslotmigrations
echo "SET b new on 7400: $(cli 7400 set b new)"
await replies '^success' 7400 cluster getslotmigrations
echo "7401: b is $(cli 7401 --no-raw get b) in database 0, and $(cli 7401 --no-raw -n 5 get b) in database 5."
