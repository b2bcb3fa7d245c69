package hearsay.simulations.clients.situation;

import hearsay.simulations.fault.ClientFaultSyntax;
import hearsay.simulations.fault.Quantities;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A fault of a situation, in the words of the scenario language.
///
/// @param at the time since all clients have been found to work
/// @param duration the time after which it is reverted; empty if it stays
public record Step(
        Duration at,
        String keyword,
        String target,
        Map<String, String> options,
        Optional<Duration> duration) {

    /// The target that selects the node at which the client has subscribed.
    public static final String SUBSCRIBER = "node of the subscriber";

    /// The option of a client fault that, with the value `existing`, spares new connections.
    public static final String CONNECTIONS = "connections";

    public boolean isClientFault() {
        return ClientFaultSyntax.isKeyword(keyword);
    }

    /// Returns whether this is a client fault that is armed and counted for each client separately.
    public boolean isPerClient() {
        return isClientFault()
                && Stream.of("key", "times", "skip", CONNECTIONS).anyMatch(options::containsKey);
    }

    /// Returns whether the fault can close or stall a connection without hitting one of its
    /// commands.
    public boolean breaksConnections() {
        return Set.of("crash", "pause", "failover", "refuse-connections", "silence")
                        .contains(keyword)
                || sends("KILL");
    }

    public boolean startsMigration() {
        return sends("MIGRATING");
    }

    private boolean sends(String word) {
        return keyword.equals("send")
                && options.getOrDefault("command", "")
                        .toUpperCase(Locale.ROOT)
                        .contains(" " + word + " ");
    }

    /// Returns the options that a rule of [ClientFaultSyntax] takes.
    public Map<String, String> ruleOptions() {
        var ruleOptions = new TreeMap<>(options);
        ruleOptions.remove(CONNECTIONS);
        return ruleOptions;
    }

    /// Returns the fault on one line, as in `drop-reply = all, command = INCRBY, times = 1`.
    public String text() {
        var text = new StringBuilder(keyword + " = " + target);
        options.forEach(
                (name, value) -> text.append(", ").append(name).append(" = ").append(value));
        duration.ifPresent(time -> text.append(", for = ").append(Quantities.of(time)));
        return text.toString();
    }
}
