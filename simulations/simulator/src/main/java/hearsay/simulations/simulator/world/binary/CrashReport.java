package hearsay.simulations.simulator.world.binary;

import hearsay.simulations.observer.serverlog.LoggedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the bug report of a server, or the report of AddressSanitizer, from a log.
public final class CrashReport {

    private static final String BUG_REPORT = "BUG REPORT START";
    private static final String SANITIZER_REPORT = "==ERROR: AddressSanitizer";

    private static final Pattern CAUSE = Pattern.compile("crashed by signal|==> |Guru Meditation");
    private static final Pattern SANITIZER_CAUSE =
            Pattern.compile("SUMMARY: (AddressSanitizer: \\S+)");

    /// A frame as glibc prints it, or as the sanitizer and libbacktrace do.
    private static final Pattern FRAME = Pattern.compile(".*\\[0x\\p{XDigit}+]|\\s*#\\d+ +0x.*");

    /// A frame of the libraries through which files.c records a stack.
    private static final Pattern OWN_FRAME = Pattern.compile("/(preload|libasan)\\.so[.\\d]*\\(");

    /// The sanitizer's headings of the stacks that accessed, freed and allocated the memory.
    private static final Pattern HEADING =
            Pattern.compile("(READ|WRITE) of size .*|.* by thread .* here:");

    private static final int MAX_FRAMES_PER_STACK = 12;
    private static final int MAX_LINES = 40;

    private CrashReport() {}

    static boolean beginsAt(String line) {
        return line.contains(BUG_REPORT)
                || (line.startsWith("==") && line.contains(SANITIZER_REPORT));
    }

    /// Returns the cause that a line of a report states, in words that are the same in every run.
    static Optional<String> causeIn(String line) {
        Matcher summary = SANITIZER_CAUSE.matcher(line);
        if (summary.lookingAt()) return Optional.of(summary.group(1));
        return LoggedLine.parse(line).map(LoggedLine::text).filter(CAUSE.asPredicate());
    }

    /// Returns the innermost frames of the first report in a log; nothing if it has none.
    public static List<String> stackTraceIn(String log) {
        List<String> report =
                log.lines()
                        .dropWhile(line -> !beginsAt(line))
                        .skip(1)
                        .takeWhile(line -> !beginsAt(line))
                        .filter(line -> !OWN_FRAME.matcher(line).find())
                        .toList();
        List<String> trace = new ArrayList<>();
        int depth = 0;
        for (String line : report) {
            if (HEADING.matcher(line).matches()) {
                trace.add(line);
                depth = 0;
            } else if (FRAME.matcher(line).matches() && depth++ < MAX_FRAMES_PER_STACK)
                trace.add(line);
        }
        return trace.stream().limit(MAX_LINES).toList();
    }
}
