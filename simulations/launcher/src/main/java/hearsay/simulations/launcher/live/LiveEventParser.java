package hearsay.simulations.launcher.live;

import hearsay.node.remote.MembershipChange;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.SentinelLine;
import hearsay.simulations.observer.serverlog.SentinelLogParser;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/// Turns the plain lines of one log that belong on the timeline into events: changes of the Akka
/// cluster, and a Sentinel's steps in a failover.
final class LiveEventParser {

    private final Set<InstanceAddress> otherSentinels = new HashSet<>();
    private final SentinelLogParser milestones =
            new SentinelLogParser(_ -> otherSentinels.size() + 1);

    EventLogEntry parse(EventLogEntry entry) {
        if (!(entry.content() instanceof LogLine(String text))) return entry;
        SentinelLine.read(text, line -> line.type().equals("+sentinel") ? line.instance() : null)
                .ifPresent(otherSentinels::add);
        return MembershipChange.parse(text)
                .map(LiveEventParser::toEvent)
                .or(() -> milestones.parse(text).map(SentinelMilestoneEvent::new))
                .map(content ->
                        new EventLogEntry(entry.nanos(), entry.source(), entry.level(), content))
                .orElse(entry);
    }

    private static EntryContent toEvent(MembershipChange change) {
        return WorldEvent.of(
                "akka-" + change.kind().name().toLowerCase(Locale.ROOT), change.text());
    }
}
