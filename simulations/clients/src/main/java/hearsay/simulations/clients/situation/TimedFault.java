package hearsay.simulations.clients.situation;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.syntax.FaultRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A fault of a situation, as its file has it, with the properties that the judges need.
///
/// @param at the time since all clients have been found to work
/// @param sparesNewConnections whether this client fault has `connections = existing`
public record TimedFault(
        Duration at, FaultRequest request, Fault fault, boolean sparesNewConnections) {

    /// The target that selects the node at which the client has subscribed.
    private static final String SUBSCRIBER = "node of the subscriber";

    public String keyword() {
        return request.keyword();
    }

    public String target() {
        return request.target().orElseThrow();
    }

    public boolean targetsSubscriber() {
        return target().equals(SUBSCRIBER);
    }

    /// Returns the fault with other options.
    public Fault faultWith(Map<String, String> options) {
        return new FaultRequest(keyword(), request.target(), options, request.duration()).fault();
    }

    public boolean isClientFault() {
        return fault instanceof Fault.Client;
    }

    /// Returns whether this is a client fault that is armed and counted for each client separately.
    public boolean isPerClient() {
        return isClientFault()
                && (sparesNewConnections
                        || Stream.of("key", "times", "skip")
                                .anyMatch(request.options()::containsKey));
    }

    public boolean isFailover() {
        return fault instanceof Fault.ManualFailover || fault instanceof Fault.ManagedFailover;
    }

    public boolean refusesConnections() {
        return keyword().equals("refuse-connections");
    }

    /// Returns whether the targets execute nothing from the injection until they run again.
    public boolean stopsNodes() {
        return fault instanceof Fault.OnProcesses || fault instanceof Fault.Restart;
    }

    /// Returns whether the fault can close or stall a connection without hitting one of its
    /// commands.
    public boolean breaksConnections() {
        return stopsNodes()
                || isFailover()
                || refusesConnections()
                || fault instanceof Fault.RollingRestart
                || fault instanceof Fault.Partition
                || fault instanceof Fault.Hold
                || keyword().equals("silence")
                || sends("KILL");
    }

    /// Returns whether a node may read a command long after it was sent, without being paused.
    public boolean holdsCommands() {
        return Set.of("silence", "delay-command", "slow-disk").contains(keyword())
                || (fault instanceof Fault.Partition partition
                        && partition.clients() != Fault.Partition.Clients.EVERYWHERE);
    }

    public boolean startsMigration() {
        return sends("MIGRATING");
    }

    private boolean sends(String word) {
        return fault instanceof Fault.Order order
                && order.command().toUpperCase(Locale.ROOT).contains(" " + word + " ");
    }

    /// Returns the fault on one line, as in `drop-reply = all, command = INCRBY, times = 1`.
    public String text() {
        return request.format(UnaryOperator.identity())
                + (sparesNewConnections ? ", connections = existing" : "");
    }
}
