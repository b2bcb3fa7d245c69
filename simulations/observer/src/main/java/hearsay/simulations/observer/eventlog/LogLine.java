package hearsay.simulations.observer.eventlog;

/// A node's log line that is not a protocol event.
public record LogLine(String text) implements EntryContent {

    public static final String TYPE = "log";

    /// Returns the content for a node's line: a typed event if the line is one, or else the line.
    public static EntryContent of(String text) {
        return MigrationStateEvent.parse(text)
                .map(EntryContent.class::cast)
                .orElseGet(() -> new LogLine(text));
    }

    @Override
    public String type() {
        return TYPE;
    }
}
