package hearsay.node.port;

import hearsay.gossip.eventlog.ClusterLogEvent;

/// A node's log, with Redis' four levels.
@FunctionalInterface
public interface Log {

    enum Level {
        DEBUG,
        VERBOSE,
        NOTICE,
        WARNING
    }

    void log(Level level, String text);

    /// Sets the role shown in later lines: `M` for a master, `S` for a replica.
    default void setRole(char role) {}

    /// Logs a cluster membership event as a line of text. Override this to receive the typed event.
    default void logEvent(ClusterLogEvent event) {
        switch (event.level()) {
            case UNLOGGED -> {}
            case DEBUG -> debug(event.line());
            case VERBOSE -> verbose(event.line());
            case NOTICE -> notice(event.line());
            case WARNING -> warning(event.line());
        }
    }

    default void notice(String text) {
        log(Level.NOTICE, text);
    }

    default void warning(String text) {
        log(Level.WARNING, text);
    }

    default void verbose(String text) {
        log(Level.VERBOSE, text);
    }

    default void debug(String text) {
        log(Level.DEBUG, text);
    }

    /// Logs an event that was parsed from a line, which another server may word differently.
    default void logEvent(ClusterLogEvent event, String line) {
        logEvent(event);
    }
}
