#!/bin/bash
# Usage: reproduce.sh [SERVER [CLI]]
# shellcheck source=simulations/findings/servers.sh
. "$(dirname "$0")/../servers.sh"

start_three_masters
for port in 7403 7404; do
    start $port --cluster-replica-validity-factor 0
    replicate $port 7400
done
sleep 3
signal KILL 7400 7404

# The voters are frozen during the first election. The request waits in their sockets.
await logged 7403 "Start of election delayed"
signal STOP 7401 7402
# The candidate must keep these connections. Any answer would do that; here its PINGs are made rare.
cli 7403 config set cluster-ping-interval 60000 >/dev/null

# They answer it when the second election is scheduled, and are frozen again before that starts.
await logged 7403 "Start of election delayed" 2
signal CONT 7401 7402
sleep 0.1
signal STOP 7401 7402
sleep 2
grep -E "Starting a failover|auth granted|election won" "$directory"/740[123]/log
echo "7403 is a $(cli 7403 role | head -1)."
