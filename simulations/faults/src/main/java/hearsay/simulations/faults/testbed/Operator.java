package hearsay.simulations.faults.testbed;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.text.ReplyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// An operator who sends commands to the nodes, past the client faults and the command log.
public interface Operator {

    /// Connections that stay open from one command to the next.
    interface Session {

        /// Sends a command. Exactly one of the callbacks runs, possibly before this method returns.
        ///
        /// @param onFailure receives the reason if there is no reply
        void send(
                int port,
                List<byte[]> command,
                Consumer<Reply> onReply,
                Consumer<String> onFailure);

        void close();
    }

    /// The first line of a reply, or the reason why there is none.
    ///
    /// @param reply all of it, as redis-cli prints it; "" if there is none
    record Outcome(boolean isSuccess, String text, String reply) {

        /// The node may have executed the command.
        public static final Outcome NO_REPLY = new Outcome(false, "closed without a reply");

        public Outcome(boolean isSuccess, String text) {
            this(isSuccess, text, "");
        }

        public static Outcome of(String command, Reply reply) {
            String printed = ReplyText.of(command, reply);
            String whole = printed.isEmpty() ? "\"\"" : printed;
            return reply instanceof Reply.Failure error
                    ? new Outcome(false, error.text(), whole)
                    : new Outcome(true, whole.lines().findFirst().orElse(""), whole);
        }
    }

    Session open();

    /// Opens a session for commands that may take long, if this runtime's have a shorter timeout.
    default Session open(Duration replyTimeout) {
        return open();
    }

    /// Like [#sendLine], for a command that occupies its node for the given time. Only a runtime
    /// with long commands can do this.
    default void sendSlowLine(int port, String line, Duration takes, Consumer<Outcome> onOutcome) {
        throw new InvalidFaultException(
                "takes", "only the faults of a simulation can have a duration");
    }

    /// Sends a command as it is typed, on a connection of its own.
    default void sendLine(int port, String line, Consumer<Outcome> onOutcome) {
        List<byte[]> words = ConfigTokenizer.splitText(line);
        if (words == null) throw new InvalidFaultException("command", "expected balanced quotes");
        var session = open();
        try {
            session.send(
                    port,
                    words,
                    reply -> onOutcome.accept(Outcome.of(line, reply)),
                    reason -> onOutcome.accept(new Outcome(false, reason)));
        } finally {
            session.close();
        }
    }

    /// Returns the host at which other nodes reach a node.
    String hostOf(int port);

    /// Returns the arguments with which MIGRATE logs in to a node.
    default List<String> migrateLogin(int port) {
        return List.of();
    }

    /// Returns the atomic migration that all running nodes have; empty if one has another or none.
    Optional<MigrationDialect> migrationDialect();

    /// Returns whether a node may have keys of a slot outside database 0.
    boolean hasKeysInOtherDatabases(int port, int slot);

    /// Returns the time that MIGRATE would take for the data that a simulation declares for a slot.
    default long declaredMigrationNanos(int fromPort, int toPort) {
        return 0;
    }

    /// Returns whether a node is too full to take declared data, for which no MIGRATE is sent.
    default boolean refusesDeclaredData(int port) {
        return false;
    }

    /// Returns the name under which the Sentinels monitor a node's shard.
    String masterNameOf(int port);

    /// Orders the managed service to replace its master. Needs [Capability#MANAGED_PRIMARY].
    ///
    /// @param oldConnections empty for the service's default
    /// @param onCompleted runs when the address has moved
    void replaceManagedMaster(Optional<OldConnections> oldConnections, Runnable onCompleted);
}
