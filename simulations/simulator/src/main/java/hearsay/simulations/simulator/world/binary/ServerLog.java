package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.observer.serverlog.ClusterLogParser;
import hearsay.simulations.observer.serverlog.LoggedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Reads the output of a real server into the event log.
///
/// The server logs at level `debug`, because that is the only level at which Redis reports that it
/// suspects a node. Lines below `notice` that are not events are discarded.
final class ServerLog {

    /// The clocks that show virtual time. The counter of counter.c runs at 1 GHz, which a server's
    /// calibration may round.
    private static final Pattern VIRTUAL_CLOCK =
            Pattern.compile("clock_gettime|@ 1000(\\.0\\d)? ticks/us");

    private static final int TAIL_LINES = 8;

    private record LoggedVote(ClusterLogEvent.VoteGranted event, String line) {}

    private final Log log;
    private final StringBuilder file;

    private final Consumer<String> onMessage;
    private final Consumer<ClusterLogEvent> onEvent;
    private final List<String> crashCauses = new ArrayList<>();
    private final List<LoggedVote> unsentVotes = new ArrayList<>();
    private final int startOffset;
    private String partialLine = "";
    private boolean isVoteSaved;
    private boolean hasCrashed;
    private boolean hasLoggedQuietly;

    /// @param file receives the lines that are kept
    /// @param onMessage receives the text of each line that is not a cluster event
    ServerLog(
            Log log,
            StringBuilder file,
            Consumer<String> onMessage,
            Consumer<ClusterLogEvent> onEvent) {
        this.log = log;
        this.file = file;

        this.onMessage = onMessage;
        this.onEvent = onEvent;
        startOffset = file.length();
    }

    /// Reads more output, and returns whether any line was kept.
    boolean append(String output) {
        if (output.isEmpty()) return false;
        int lengthBefore = file.length();
        String text = partialLine + output;
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            String line = text.substring(start, end);
            boolean isQuiet = isQuiet(line);
            hasLoggedQuietly |= isQuiet;
            if (!isQuiet || mayBeEvent(line)) read(line);
            start = end + 1;
        }
        partialLine = text.substring(start);
        return file.length() > lengthBefore;
    }

    /// Returns whether the level after the timestamp is `debug` or `verbose`. Most lines are, and
    /// parsing them would take longer than the server needs to write them.
    private static boolean isQuiet(String line) {
        int sign = line.indexOf('.') + ".123 ".length();
        return line.startsWith(". ", sign) || line.startsWith("- ", sign);
    }

    private static boolean mayBeEvent(String line) {
        return line.contains("possibly failing")
                || line.contains("configEpoch collision")
                || line.contains("mismatching sender ID");
    }

    private void read(String text) {
        file.append(text).append('\n');
        hasCrashed |= CrashReport.beginsAt(text);
        if (hasCrashed) CrashReport.causeIn(text).ifPresent(crashCauses::add);
        else LoggedLine.parse(text).ifPresent(this::read);
    }

    private void read(LoggedLine line) {

        if (reportsWrongClock(line.text()))
            throw new ServerException(
                    "The server reads the processor's clock, but not at the simulated 1000 ticks/us (%s). Use a build that calls clock_gettime."
                            .formatted(line.text()));
        if ((line.role() == 'M' && !line.hasTransientRole()) || line.role() == 'S')
            log.setRole(line.role());
        var event = ClusterLogParser.parse(line.text());
        if (event.isPresent()) {
            onEvent.accept(event.get());
            if (event.get() instanceof ClusterLogEvent.VoteGranted vote) {
                unsentVotes.add(new LoggedVote(vote, line.text()));
                isVoteSaved = false;
            } else log.logEvent(event.get(), line.text());
        } else {
            log.log(line.level(), line.text());
            onMessage.accept(line.text());
        }
    }

    /// Returns whether a line below `notice` has come since the last call.
    boolean takeHasLoggedQuietly() {
        boolean result = hasLoggedQuietly;
        hasLoggedQuietly = false;
        return result;
    }

    /// Reports that the server's event loop has waited for the disk.
    void onDiskCall() {
        isVoteSaved = true;
    }

    /// A server logs a vote, syncs it to its disk, and only then sends it. If it dies in between,
    /// it has not voted, so the event waits for a packet. Others may leave before the sync, also
    /// the vote of an earlier epoch.
    void onPacketSent(BusMessage message) {
        long votedEpoch =
                message instanceof BusMessage.Vote(var header) ? header.currentEpoch() : -1;
        while (!unsentVotes.isEmpty()
                && (isVoteSaved || unsentVotes.getFirst().event.epoch() <= votedEpoch)) {
            LoggedVote vote = unsentVotes.removeFirst();
            log.logEvent(vote.event, vote.line);
        }
    }

    /// Returns whether the server or its child has begun a bug report.
    boolean hasCrashed() {
        return hasCrashed;
    }

    static boolean reportsWrongClock(String message) {
        return message.startsWith("monotonic clock: ") && !VIRTUAL_CLOCK.matcher(message).find();
    }

    /// Returns the failed assertion or the signal from the bug report.
    String crashCause() {
        return String.join("; ", crashCauses);
    }

    /// Returns the last lines of this process, indented.
    String tail() {
        List<String> lines = (file.substring(startOffset) + partialLine).lines().toList();
        return String.join(
                        "\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()))
                .indent(4)
                .stripTrailing();
    }
}
