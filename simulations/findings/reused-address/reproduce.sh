#!/bin/bash
# Usage: reproduce.sh [SERVER [CLI]]
# shellcheck source=simulations/findings/servers.sh
. "$(dirname "$0")/../servers.sh"

start_three_masters
for port in 7403 7404; do
    start $port
    replicate $port $((port - 3))
done
cli 7400 set b 1
sleep 3

# 7404 misses the failover from 7400 to 7403.
signal KILL 7404 7400
await logged 7403 "election won"

# A new node takes the address of 7400, and gets a greater epoch by a failover in another shard.
rm -r "$directory/7400"
start 7400
replicate 7400 7402
sleep 3
cli 7400 cluster failover
await logged 7400 "election won"
sleep 1

# 7404 returns, and hears from the new node before it hears from 7403.
signal STOP 7403
start 7404
sleep 0.4
signal CONT 7403
sleep 8
grep -E "Reconfiguring myself|lost" "$directory/7403/log" || true
echo "7403 is a $(cli 7403 role | head -1), and has $(cli 7403 dbsize) of 1 keys."
cli 7404 cluster nodes
