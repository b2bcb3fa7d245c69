package hearsay.client.demonstration;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Promises that an event occurs at most `count` times in any sliding window, for example requests
/// that pass a rate limiter or items sold from a stock.
///
/// A worker observes an event some time after it occurred. Only events that certainly fall in the
/// same window are counted: those that both started and ended within it.
///
/// @param what the event label: `was let through`
/// @param count the maximum number of events
/// @param window the length of the sliding window
/// @param things the counted noun with its verb, for reports: `requests passed`
public record AtMost(String what, int count, Duration window, String things) implements Promise {

    private static final Duration WHOLE_RUN = Duration.ofNanos(Long.MAX_VALUE);

    /// Creates a limit for the whole run.
    public AtMost(String what, int count, String things) {
        this(what, count, WHOLE_RUN, things);
    }

    @Override
    public String says() {
        return "Never more than %s %s%s.".formatted(count, things, windowSuffix());
    }

    @Override
    public List<Breach> breaches(List<Entry> entries) {
        var busiest = busiestWindow(entries);
        if (busiest.size() <= count) return List.of();
        var description =
                "%s %s%s, not %s at most".formatted(busiest.size(), things, windowSuffix(), count);
        long exceededAtNanos = busiest.get(count).fromNanos();
        return List.of(
                new Breach(
                        description,
                        List.of(busiest.getFirst(), busiest.getLast()),
                        exceededAtNanos,
                        exceededAtNanos));
    }

    @Override
    public Map<String, Long> metrics(List<Entry> entries) {
        return Map.of("most " + things + windowSuffix(), (long) busiestWindow(entries).size());
    }

    /// Returns the largest group of events that fall in one window.
    private List<Entry> busiestWindow(List<Entry> entries) {
        var matching = entries.stream().filter(entry -> entry.what().equals(what)).toList();
        if (window.equals(WHOLE_RUN)) return matching;
        List<Entry> busiest = List.of();
        for (int i = 0; i < matching.size(); i++) {
            var inWindow = windowStartingAt(matching.subList(i, matching.size()));
            if (inWindow.size() > busiest.size()) busiest = inWindow;
        }
        return busiest;
    }

    /// Returns the entries that ended within the window that starts at the first entry.
    private List<Entry> windowStartingAt(List<Entry> entries) {
        long end = entries.getFirst().fromNanos() + window.toNanos();
        return entries.stream()
                .takeWhile(entry -> entry.fromNanos() < end)
                .filter(entry -> entry.untilNanos() < end)
                .toList();
    }

    private String windowSuffix() {
        if (window.equals(WHOLE_RUN)) return "";
        return " within " + window.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
