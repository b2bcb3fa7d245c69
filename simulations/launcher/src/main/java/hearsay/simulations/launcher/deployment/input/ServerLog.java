package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.observer.serverlog.LoggedLine;
import java.util.List;
import java.util.regex.Pattern;

/// Recognizes the lines of a server's or a Sentinel's log. They mention addresses and roles, but
/// are no list of members.
final class ServerLog {

    /// Matches the start of an entry in logfmt or JSON, which cannot be parsed if it is cut short.
    private static final Pattern STRUCTURED_ENTRY =
            Pattern.compile("\\bpid=\\d{1,9} role=\\w|\"pid\": ?\\d{1,9}, ?\"role\":");

    private ServerLog() {}

    static void skip(List<Line> lines, ParsedInput input) {
        for (Line line : lines) {
            if (LoggedLine.parse(line.text()).isEmpty()
                    && !STRUCTURED_ENTRY.matcher(line.text()).find()) continue;
            line.consume();
            if (input.logLineCount++ == 0)
                input.notices.doubt(
                        "The input has a server's log, from line %s on. The review does not read logs, and this one may show a problem. Give it to %s explain, and remove it here.",
                        line.number(), ProgramName.NAME);
        }
    }
}
