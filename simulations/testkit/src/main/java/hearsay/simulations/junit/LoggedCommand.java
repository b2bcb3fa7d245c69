package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.CommandRecord;
import java.time.Instant;
import java.util.List;

/// An entry of the [CommandLog].
///
/// @param time when the command arrived
/// @param port the node at which it arrived
/// @param connection the connection's number, unique for one run of that node
/// @param address the client's `ip:port`
/// @param client the name from CLIENT SETNAME
/// @param library the name from CLIENT SETINFO LIB-NAME
/// @param user the ACL user
/// @param command the full name in lower case, such as `incr` or `client|list`
/// @param args the request from its first word on, shortened and without passwords
/// @param reply the reply as shortened text, even if the client never got it
/// @param faultId the [InjectedFault#id] of the last fault that hit the command, or 0
public record LoggedCommand(
        Instant time,
        int port,
        long connection,
        String address,
        String client,
        String library,
        String user,
        String command,
        List<String> args,
        List<String> keys,
        Outcome outcome,
        String reply,
        Delivery delivery,
        long faultId) {

    /// The fate of a command at the node.
    public enum Outcome {
        /// Not answered yet: held by a fault, blocked, or queued in a transaction.
        PENDING,
        /// The command ran, though perhaps with an error such as WRONGTYPE.
        EXECUTED,
        /// The node refused to run it: MOVED, READONLY, NOAUTH, NOSCRIPT and the like.
        REJECTED,
        /// A fault kept it from the node, or its transaction was not executed.
        NOT_EXECUTED,
        /// The connection closed before the node replied, or replies were switched off.
        UNKNOWN
    }

    /// The fate of a reply.
    public enum Delivery {
        PENDING,
        /// The whole reply was written to the connection. The client may not have read it.
        DELIVERED,
        CUT,
        LOST,
        /// There was no reply.
        NONE
    }

    static LoggedCommand of(CommandRecord entry) {
        return new LoggedCommand(
                Instant.ofEpochMilli(entry.timeMillis()),
                entry.node(),
                entry.connection(),
                entry.address(),
                entry.client(),
                entry.library(),
                entry.user(),
                entry.command(),
                entry.args(),
                entry.keys(),
                Outcome.valueOf(entry.outcome()),
                entry.reply(),
                Delivery.valueOf(entry.delivery()),
                entry.faultId());
    }
}
