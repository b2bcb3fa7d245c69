#!/bin/bash
# Usage: reproduce.sh [SERVER [CLI]]
# shellcheck source=simulations/findings/servers.sh
. "$(dirname "$0")/../servers.sh"

start_three_masters
start 7403 --appendonly yes
replicate 7403 7400
await replies aof_rewrite_in_progress:0 7403 info persistence
cli 7400 set b 1
await replies 1 7403 dbsize
cli 7403 cluster reset hard
echo "Keys after the reset: $(cli 7403 dbsize)"
cli 7403 shutdown
start 7403 --appendonly yes
echo "Keys after the restart: $(cli 7403 dbsize)"
cli 7403 cluster nodes
