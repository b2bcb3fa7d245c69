package hearsay.simulations.explain.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Removes what is in the input twice, as after a second download of a log.
final class DuplicateLogs {
    private DuplicateLogs() {}

    /// @param remarks receives a sentence for each file that repeats another
    static List<ProcessLog> remove(List<ProcessLog> processes, Consumer<String> remarks) {
        List<ProcessLog> kept = new ArrayList<>();
        List<ProcessLog> running = new ArrayList<>();
        Map<ProcessLog.Origin, ProcessLog.Origin> originals = new HashMap<>(); // never iterated
        for (ProcessLog process :
                processes.stream()
                        .sorted(Comparator.comparingLong(each -> each.firstLine().loggedMillis()))
                        .toList()) {
            running.removeIf(each -> endOf(each) < process.firstLine().loggedMillis());
            ProcessLog original =
                    running.stream().filter(each -> isCopy(process, each)).findFirst().orElse(null);
            if (original != null) {
                if (originals.put(
                                process.origin,
                                originals.getOrDefault(original.origin, original.origin))
                        == null)
                    remarks.accept(
                            "%s repeats lines of %s; they count once."
                                    .formatted(
                                            process.firstLine().location(),
                                            Printable.of(original.firstLine().file())));
                if (endOf(process) <= endOf(original)) continue;
                process.dropUntil(endOf(original));
            }
            kept.add(process);
            running.add(process);
        }
        for (ProcessLog process : kept)
            process.origin = originals.getOrDefault(process.origin, process.origin);
        return kept;
    }

    private static long endOf(ProcessLog process) {
        return process.events().getLast().line().loggedMillis();
    }

    /// Two nodes may log one line in the same millisecond, but not a series over time.
    private static boolean isCopy(ProcessLog process, ProcessLog earlier) {
        if (process.pid != earlier.pid) return false;
        long from = process.firstLine().loggedMillis();
        long to = Math.min(endOf(process), endOf(earlier));
        boolean isWhole =
                textOf(process.firstLine()).equals(textOf(earlier.firstLine()))
                        && textOf(process.lastLine()).equals(textOf(earlier.lastLine()));
        List<String> shared = isWhole ? linesOf(process, from, to) : linesOf(process, from + 1, to);
        return (isWhole || shared.size() > 1)
                && shared.equals(linesOf(earlier, isWhole ? from : from + 1, to));
    }

    /// Which routine or repeated lines are kept depends on where a file begins.
    private static List<String> linesOf(ProcessLog process, long from, long to) {
        return process.events().stream()
                .filter(event -> !event.is(Signal.ALIVE) && !event.signal().isRepeated())
                .map(Event::line)
                .filter(line -> line.loggedMillis() >= from && line.loggedMillis() <= to)
                .map(DuplicateLogs::textOf)
                .toList();
    }

    private static String textOf(SourceLine line) {
        return line.loggedMillis() + " " + line.role() + line.text();
    }
}
