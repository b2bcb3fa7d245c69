package hearsay.simulations.realtime;

import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.eventlog.EntryContent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.WorldEvent;
import java.util.Optional;

/// Converts the failover steps in one Sentinel's log to the events that a simulated Sentinel logs.
final class SentinelLogParser {

    private long epoch;

    /// Returns the entry as a structured event, or unchanged if it is not a failover step.
    EventLogEntry parse(EventLogEntry entry) {
        return parse(entry.text())
                .map(event ->
                        new EventLogEntry(entry.nanos(), entry.source(), entry.level(), event))
                .orElse(entry);
    }

    /// Parses lines such as these:
    ///
    /// ```
    /// +new-epoch 3
    /// +promoted-slave slave 127.0.0.1:7001 127.0.0.1 7001 @ mymaster 127.0.0.1 7000
    /// +switch-master mymaster 127.0.0.1 7000 127.0.0.1 7001
    /// ```
    private Optional<EntryContent> parse(String line) {
        String[] tokens = line.split(" ", -1);
        if (tokens[0].equals("+new-epoch")) epoch = Long.parseLong(tokens[1]);
        return switch (tokens[0]) {
            // The line lacks the numbers of votes that Milestone.Elected requires.
            case "+elected-leader" ->
                    Optional.of(WorldEvent.of(SentinelMilestoneEvent.ELECTED, line));
            case "+failover-state-send-slaveof-noone" ->
                    event(
                            new Milestone.PromotionRequested(
                                    tokens[6], epoch, parseAddress(tokens, 3)));
            case "+promoted-slave" ->
                    event(new Milestone.Promoted(tokens[6], epoch, parseAddress(tokens, 3)));
            case "+switch-master" ->
                    event(
                            new Milestone.Switched(
                                    tokens[1],
                                    epoch,
                                    parseAddress(tokens, 2),
                                    parseAddress(tokens, 4)));
            default -> Optional.empty();
        };
    }

    private static Optional<EntryContent> event(Milestone milestone) {
        return Optional.of(new SentinelMilestoneEvent(milestone));
    }

    private static InstanceAddress parseAddress(String[] tokens, int index) {
        return new InstanceAddress(
                tokens[index], tokens[index], Integer.parseInt(tokens[index + 1]));
    }
}
