package hearsay.simulations.testkit.embedded;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/// Forwards warnings from Akka and Netty to the event logs of all groups, because the libraries
/// cannot tell which group is affected.
public final class Complaints {

    private static final Set<GroupEventLog> EVENT_LOGS = new CopyOnWriteArraySet<>();

    private Complaints() {}

    static void register(GroupEventLog eventLog) {
        EVENT_LOGS.add(eventLog);
    }

    static void leave(GroupEventLog eventLog) {
        EVENT_LOGS.remove(eventLog);
    }

    /// @param loggerName the SLF4J logger name
    public static void report(String loggerName, String text) {
        for (var eventLog : EVENT_LOGS) eventLog.append("jvm", loggerName + ": " + text);
    }
}
