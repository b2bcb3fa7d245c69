package hearsay.simulations.clients.servers;

import hearsay.node.fault.LoggedCommand;

/// A time in which a node executed nothing.
///
/// @param node the port by which the command log knows it
/// @param until [Long#MAX_VALUE] if the node has not come back
public record Outage(int node, long from, long until) {

    public boolean covers(LoggedCommand command) {
        return command.node() == node
                && command.timeMillis() >= from
                && command.timeMillis() <= until;
    }
}
