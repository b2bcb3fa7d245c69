package hearsay.node.fault;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The connections and commands of applications, so that a test can tell what a fault has affected.
/// It sees commands only while the [CommandLog] records them. Thread-safe.
public final class ApplicationTraffic {
    /// Limit for the commands and the connections that are kept for one fault.
    public static final int MAX_KEPT = 1_000;

    private static final int MAX_UNKNOWN_COMMANDS = 100;

    /// @param address the client's `ip:port`
    public record Connection(int node, String address) {}

    /// The traffic that one rule has hit, or all traffic from some moment on.
    public final class Window {
        private final Set<Connection> connections = new LinkedHashSet<>();
        private final List<LogElement> elements = new ArrayList<>();
        private int commandCount;
        private List<LogElement> earlier = List.of();
        private boolean hasAllEarlier;

        private void add(LogElement element) {
            if (isFull()) return;
            elements.add(element);
            commandCount += element.commandCount();
        }

        /// Returns whether later commands may be missing.
        public boolean isFull() {
            synchronized (ApplicationTraffic.this) {
                return commandCount >= MAX_KEPT;
            }
        }

        /// Returns the connections that the rule has hit, or that were open at the start.
        public List<Connection> connections() {
            synchronized (ApplicationTraffic.this) {
                return List.copyOf(connections);
            }
        }

        public List<LoggedCommand> commands() {
            List<LogElement> kept;
            synchronized (ApplicationTraffic.this) {
                kept = List.copyOf(elements);
            }
            return decode(kept);
        }

        public int commandCount() {
            synchronized (ApplicationTraffic.this) {
                return commandCount;
            }
        }

        /// Returns whether a command from before the window matches, or may have been forgotten.
        public boolean mayFollow(Predicate<LoggedCommand> matcher) {
            return !hasAllEarlier || decode(earlier).stream().anyMatch(matcher);
        }

        private static List<LoggedCommand> decode(List<LogElement> kept) {
            var commands = new ArrayList<LoggedCommand>();
            for (var element : kept) element.forEachMatch(CommandFilter.ANY, commands::add);
            return commands;
        }
    }

    private final Set<Connection> open = new LinkedHashSet<>();
    private final List<Window> windows = new ArrayList<>();
    private final Map<Long, Window> hitsByRule = new TreeMap<>();
    private final SortedSet<String> unknownCommands = new TreeSet<>();
    private boolean wasUsed;

    ApplicationTraffic() {}

    /// Forgets all but the open connections.
    public synchronized void reset() {
        windows.clear();
        hitsByRule.clear();
        unknownCommands.clear();
        wasUsed = !open.isEmpty();
    }

    /// Returns whether an application has sent anything, or was connected at the last reset.
    public synchronized boolean wasUsed() {
        return wasUsed;
    }

    /// Returns the commands that the server's table does not have, in lower case.
    public synchronized List<String> unknownCommands() {
        return List.copyOf(unknownCommands);
    }

    public synchronized Window hitsOf(long ruleId) {
        return hitsByRule.computeIfAbsent(ruleId, _ -> new Window());
    }

    synchronized Window openWindow(
            List<LogElement> earlier, boolean hasAllEarlier, List<LogElement> pending) {
        var window = new Window();
        window.earlier = earlier;
        window.hasAllEarlier = hasAllEarlier;
        open.stream().limit(MAX_KEPT).forEach(window.connections::add);
        pending.forEach(window::add);
        windows.add(window);
        return window;
    }

    synchronized void onOpened(Connection connection) {
        wasUsed = true;
        open.add(connection);
    }

    synchronized void onClosed(Connection connection) {
        open.remove(connection);
    }

    synchronized void onCommands(LogElement element) {
        if (element instanceof LogEntry entry
                && !entry.command.isKnown()
                && unknownCommands.size() < MAX_UNKNOWN_COMMANDS)
            unknownCommands.add(entry.command.name());
        if (windows.isEmpty()) return;
        for (var window : windows) window.add(element);
        windows.removeIf(Window::isFull);
    }

    synchronized void onHit(ClientFaults.Hit hit) {
        wasUsed = true;
        var connections = hitsOf(hit.id()).connections;
        if (connections.size() < MAX_KEPT)
            connections.add(new Connection(hit.node(), hit.address()));
    }

    synchronized void onHit(ClientFaults.Hit hit, LogEntry entry) {
        hitsOf(hit.id()).add(entry);
    }
}
