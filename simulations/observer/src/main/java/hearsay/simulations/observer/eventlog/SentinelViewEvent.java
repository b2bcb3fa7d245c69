package hearsay.simulations.observer.eventlog;

import hearsay.simulations.observer.serverlog.SentinelLine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A Sentinel changes its opinion of an instance, or repoints a replica. The entry follows the line
/// that the Sentinel has logged.
///
/// @param instance the port of the master, replica or Sentinel
public record SentinelViewEvent(Kind kind, String instance) implements EntryContent {
    public enum Kind {
        SDOWN("+sdown", "sdown", "finds %s down: no valid reply within down-after (SDOWN)"),
        SDOWN_CLEARED("-sdown", "clears-sdown", "hears from %s again"),
        ODOWN("+odown", "odown", "has a quorum that finds %s down (ODOWN)"),
        REPOINTED("+slave-reconf-sent", "repoints", "tells %s to follow the new master"),
        DEMOTED("+convert-to-slave", "demotes", "tells %s to become a replica");

        private final String channel;
        private final String type;
        private final String text;

        Kind(String channel, String type, String text) {
            this.channel = channel;
            this.type = type;
            this.text = text;
        }
    }

    static final List<String> TYPES = Stream.of(Kind.values()).map(kind -> kind.type).toList();

    /// Returns the event that a message of a Sentinel's log reports, if any.
    static Optional<SentinelViewEvent> parse(String message) {
        return SentinelLine.read(
                message,
                line -> {
                    for (Kind kind : Kind.values())
                        if (kind.channel.equals(line.type()))
                            return new SentinelViewEvent(
                                    kind, Integer.toString(line.instance().port()));
                    return null;
                });
    }

    @Override
    public String type() {
        return kind.type;
    }

    @Override
    public String text() {
        return kind.text.formatted(instance);
    }

    @Override
    public List<Detail> details() {
        return List.of(new Detail("node", instance));
    }
}
