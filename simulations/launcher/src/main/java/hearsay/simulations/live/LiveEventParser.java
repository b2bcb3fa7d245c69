package hearsay.simulations.live;

import hearsay.node.remote.MembershipChange;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.simulations.eventlog.EntryContent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.serverlog.SentinelLine;
import hearsay.simulations.serverlog.SentinelLogParser;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns the plain lines of one log that belong on the timeline into events: changes of the Akka
/// cluster, and a Sentinel's steps in a failover.
final class LiveEventParser {
    /// The detail of a Sentinel's FAILED event that names the master.
    static final String SUBJECT = "subject";

    private final Set<InstanceAddress> otherSentinels = new HashSet<>();
    private final SentinelLogParser milestones =
            new SentinelLogParser(master -> otherSentinels.size() + 1);

    EventLogEntry parse(EventLogEntry entry) {
        if (!(entry.content() instanceof LogLine(String text))) return entry;
        return MembershipChange.parse(text)
                .map(LiveEventParser::toEvent)
                .or(() -> milestones.parse(text).map(SentinelMilestoneEvent::new))
                .or(() -> SentinelLine.read(text, this::parseSentinelLine))
                .map(content ->
                        new EventLogEntry(entry.nanos(), entry.source(), entry.level(), content))
                .orElse(entry);
    }

    private static EntryContent toEvent(MembershipChange change) {
        return WorldEvent.of(
                "akka-" + change.kind().name().toLowerCase(Locale.ROOT), change.text());
    }

    private @Nullable EntryContent parseSentinelLine(SentinelLine line) {
        if (line.type().equals("+sentinel")) otherSentinels.add(line.instance());
        if (!line.type().equals("+odown")) return null;
        String master = Integer.toString(line.instance().port());
        return WorldEvent.of(
                        EventNames.FAILED,
                        "has a quorum for the failure of %s (ODOWN)".formatted(master))
                .withDetail(SUBJECT, master);
    }
}
