package hearsay.simulations.explain.read;

import hearsay.node.port.Log;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.observer.serverlog.LoggedLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Assigns the lines of one file to processes.
///
/// Several nodes in a file differ in the prefix of their lines, in their process IDs, or in their
/// place: a new excerpt begins where time runs backwards, or after a title.
final class FileSplitter {

    private static final int MAX_SECTIONS = 2000;
    private static final int MAX_STEPS_BACK = 8;
    private static final int MAX_CACHED_PREFIXES = 10_000;

    /// Threads and children of a server may write their lines a little out of order.
    private static final long MAX_DISORDER_MILLIS = 1000;

    private static final Pattern FORK = Pattern.compile(" started by pid (\\d{1,9})");
    private static final Pattern OWN_PORT =
            Pattern.compile("(?: on port |listening socket \\S*:)(\\d{1,5})\\b");
    private static final Pattern KILLED_FOR_MEMORY =
            Pattern.compile("ut of memory: Kill(?:ed)? process (\\d{1,9}) ");

    /// Matches the lines of the logo, and the marks around and within an excerpt.
    private static final Pattern DECORATION =
            Pattern.compile("\\W*|```\\w*|.*(?:[_.`-]{4}|`-\\._|``).*");

    private static final Pattern DAMAGED_LINE =
            Pattern.compile("\\d:[MSCX]\\b|\\d\\d:\\d\\d\\S{0,12} [*#] ");
    private static final Pattern OMISSION =
            Pattern.compile("(?i)\\W{0,5}\\.{3}.{0,60}|\\W{1,5}(snip|omitted|truncated).{0,40}|--");

    /// The lines that one source has written without a break, which may be those of several
    /// processes.
    private static final class Section {
        final ProcessLog.Origin origin;
        final Map<Long, ProcessLog> byPid = new HashMap<>(); // never iterated
        final Map<Long, ProcessLog> previousByPid = new HashMap<>(); // never iterated
        @Nullable ProcessLog latest;
        @Nullable ProcessLog latestParent;
        long childPid = -1;
        long firstMillis = Long.MAX_VALUE;

        final Map<String, String> idByPidAndPort = new HashMap<>(); // never iterated
        final Set<String> ids = new HashSet<>(); // never iterated
        private @Nullable LoggedLine lastEvent;

        Section(ProcessLog.Origin origin) {
            this.origin = origin;
        }

        /// In containers, a failed start has the same ID as the process that goes on running.
        @Nullable ProcessLog writerOf(LoggedLine line) {
            ProcessLog process = byPid.get(line.pid());
            if (process == null
                    || !process.isFailedStart()
                    || line.millis() - process.lastLine().loggedMillis() <= MAX_DISORDER_MILLIS)
                return process;
            return byPid.compute(line.pid(), (pid, _) -> previousByPid.get(pid));
        }

        void add(ProcessLog process) {
            ProcessLog previous = byPid.put(process.pid, process);
            if (previous != null && !previous.isFailedStart())
                previousByPid.put(process.pid, previous);
        }

        boolean isShippedAgain(LoggedLine line) {
            LoggedLine previous = lastEvent;
            lastEvent = line;
            return previous != null
                    && previous.pid() == line.pid()
                    && previous.millis() == line.millis()
                    && previous.text().equals(line.text());
        }
    }

    private final String file;
    private final ProcessLog.Origin fileOrigin;
    private final LongPredicate isWanted;
    private final TimeoutFinder timeouts;
    private final UnknownLines unknownLines;
    private final List<ProcessLog> processes = new ArrayList<>();
    private final Map<String, Section> sections = new HashMap<>(); // never iterated
    private final Map<String, String> labels = new HashMap<>(); // never iterated
    private final StartupLogo logo = new StartupLogo();
    private @Nullable ProcessLog lastWriter;
    private long position;
    private int sectionCount;
    private long previousMillis;
    private int stepsBack;
    private @Nullable String title;
    private boolean isInBugReport;
    private boolean hasSettings;

    FileSplitter(
            String file,
            ProcessLog.Origin fileOrigin,
            LongPredicate isWanted,
            TimeoutFinder timeouts,
            UnknownLines unknownLines) {
        this.file = file;
        this.fileOrigin = fileOrigin;
        this.isWanted = isWanted;
        this.timeouts = timeouts;
        this.unknownLines = unknownLines;
    }

    List<ProcessLog> processes() {
        return processes;
    }

    /// Returns whether the file sets a timeout.
    boolean hasSettings() {
        return hasSettings;
    }

    /// Reads a line, and returns the number of events that it adds.
    int read(long number, String text) {
        return read(number, text, Optional.empty());
    }

    /// @param exportedSource the node that an export's fields name, which replaces the line's
    ///   prefix
    int read(long number, String text, Optional<String> exportedSource) {
        LoggedLine line = LoggedLine.parse(text).orElse(null);
        if (line == null) return readOtherText(number, text);
        boolean isQuiet = line.level().compareTo(Log.Level.NOTICE) < 0;
        Message message =
                isQuiet && !line.text().endsWith("possibly failing")
                        ? Message.ROUTINE
                        : MessageParser.parse(line.text());
        boolean isStart = message != null && message.signal() == Signal.STARTED;
        if (isStart) isInBugReport = false;
        if (line.text().startsWith("+set ")) hasSettings |= timeouts.read(line.text());

        checkOrder(line);
        Section section =
                sectionOf(
                        line,
                        exportedSource.orElseGet(
                                () -> line.prefix().isEmpty() ? "" : labelOf(line.prefix())));
        if (message != null && message.signal() != Signal.ALIVE && section.isShippedAgain(line))
            return 0;
        if (message != null && message.signal() == Signal.OWN_ID)
            checkIdentity(section, line, message.values().getFirst(), number);
        title = null;
        ProcessLog process = section.writerOf(line);
        // The time of a signal handler is in another zone than that of the other lines.
        boolean isHandler = line.clock() == LoggedLine.Clock.UTC_SECONDS;
        boolean isChild =
                !isStart
                        && (isHandler || line.role() == 'C' || line.pid() == section.childPid)
                        && process == null;
        if (isChild) process = section.latestParent != null ? section.latestParent : section.latest;
        long millis =
                isHandler && process != null ? process.lastLine().loggedMillis() : line.millis();
        var source = new SourceLine(file, number, ++position, millis, line.role(), line.text());

        int added = 0;
        boolean precedesBanner = !isChild && line.role() == 'C' && isFirstLineOfStart(line);
        if (process == null
                || (isStart && !process.events().isEmpty())
                || ((isStart || precedesBanner) && hasRun(process, millis))) {
            if (isHandler) return 0;
            process = new ProcessLog(section.origin, line.pid(), source);
            processes.add(process);
            section.add(process);
            section.firstMillis = Math.min(section.firstMillis, millis);
            isChild = false;
            added++;
        }
        if (!isChild && !isHandler) SummerTime.requireUnambiguous(process, source);
        if (isChild || isHandler) process.onChildLine();
        else process.onLine(source);
        if (!isChild) section.latest = process;
        lastWriter = process;
        logo.applyTo(process);
        if (message != null) recordStart(process, message, line);
        Matcher fork = line.text().contains(" started by pid ") ? FORK.matcher(line.text()) : null;
        if (fork != null && fork.find()) {
            section.latestParent = process;
            section.childPid = Long.parseLong(fork.group(1));
        }
        if (isStart) section.latestParent = null;

        if (message == null && !isInBugReport)
            unknownLines.addMessage(source, line.level() == Log.Level.WARNING);
        if (message != null)
            unknownLines.addKnown(
                    source,
                    message.signal(),
                    line.level() == Log.Level.WARNING,
                    isWanted.test(millis));
        Signal signal = message == null ? Signal.REMARK : message.signal();
        boolean isRemark = signal == Signal.REMARK || signal == Signal.PROBLEM;
        if (isRemark && !isInBugReport && !isHandler && isWanted.test(millis))
            added += process.addRemark(signal, source);
        if (message == null || !isKept(message, millis, isHandler)) return added;
        return added + process.add(message.signal(), message.values(), source);
    }

    private static void recordStart(ProcessLog process, Message message, LoggedLine line) {
        process.onMessage(message);
        if (message.signal() != Signal.READY
                && (message.signal() != Signal.START_FAILED || process.port().isPresent())) return;
        Matcher port = OWN_PORT.matcher(line.text());
        if (port.find()) process.setPort(port.group(1));
    }

    /// Log viewers export the newest line first, which would turn effects into causes.
    private void checkOrder(LoggedLine line) {
        if (line.clock() == LoggedLine.Clock.UTC_SECONDS) return;
        if (line.millis() != previousMillis)
            stepsBack = line.millis() < previousMillis ? stepsBack + 1 : 0;
        previousMillis = line.millis();
        if (stepsBack == MAX_STEPS_BACK)
            throw new InputException(
                    file, "has the newest line first. Reverse it, for instance with tac.");
    }

    /// Returns whether a process has run before this start, rather than written a warning just
    /// before its first regular line.
    private static boolean hasRun(ProcessLog process, long startMillis) {
        return Math.abs(startMillis - process.firstLine().loggedMillis()) > MAX_DISORDER_MILLIS;
    }

    /// A signal handler's line has no usable time, and a shutdown is logged again with one.
    private boolean isKept(Message message, long millis, boolean isHandler) {
        return switch (message.signal()) {
            case ALIVE, PROBLEM, REMARK, ADVICE -> false;
            case STARTED, MODE, OWN_ID, OWN_IP, MONITORS -> true;
            case SHUTDOWN -> !isHandler;
            default -> isWanted.test(millis);
        };
    }

    /// A node changes its ID only when it has no nodes.conf, or is reset.
    private void checkIdentity(Section section, LoggedLine line, String id, long number) {
        String port =
                Optional.ofNullable(section.byPid.get(line.pid()))
                        .flatMap(ProcessLog::port)
                        .orElse("");
        String previous = section.idByPidAndPort.put(line.pid() + ":" + port, id);
        if (previous != null
                && !previous.equals(id)
                && line.text().startsWith("Node configuration loaded")
                && !section.ids.contains(id))
            throw MixedLines.refusal(file, number, "its starts load different node IDs");
        section.ids.add(id);
    }

    private Section sectionOf(LoggedLine line, String label) {
        Section section = sections.get(label);
        if (section != null && !beginsExcerpt(section, line)) return section;
        if (++sectionCount > MAX_SECTIONS)
            throw new InputException(
                    file,
                    "seems to contain the logs of more than %s nodes. If each line has a different prefix, remove it."
                            .formatted(MAX_SECTIONS));
        var next = new Section(originOf(label, section == null));
        sections.put(label, next);
        return next;
    }

    private ProcessLog.Origin originOf(String label, boolean isFirst) {
        if (!label.isEmpty()) return new ProcessLog.Origin(LogNames.LABEL_KEY + label, label);
        String name = title == null ? "" : LogNames.ofTitle(title);
        if (isFirst && (name.isEmpty() || !isExcerptTitle(title))) return fileOrigin;
        return name.isEmpty()
                ? new ProcessLog.Origin(fileOrigin.key() + " " + sectionCount, fileOrigin.name())
                : new ProcessLog.Origin(fileOrigin.key() + " " + name, name);
    }

    /// Returns whether a line is a title, rather than the output of a start script.
    private static boolean isExcerptTitle(@Nullable String text) {
        return text != null
                && text.matches(
                        "(?i)\\s*(?:[#*=$]|\\S+[$#] ).*|.*:\\W*|.*\\b(?:logs?|node|master|primary|replica|slave|sentinel)\\b.{0,20}");
    }

    private boolean beginsExcerpt(Section section, LoggedLine line) {
        if (section.latest == null || line.clock() == LoggedLine.Clock.UTC_SECONDS) return false;
        ProcessLog process = section.byPid.getOrDefault(line.pid(), section.latest);
        long lastMillis = process.lastLine().loggedMillis();
        long stepBackMillis = lastMillis - line.millis();
        boolean isOtherProcess = process.pid != line.pid() && line.role() != 'C';
        boolean isOtherKind = (process.isSentinel() ? "MS" : "X").indexOf(line.role()) >= 0;
        if (process.pid == line.pid() && isOtherKind && process.lastLine().role() != 'C')
            return true;
        if (title != null && line.prefix().isEmpty())
            if (stepBackMillis > 0 || (isExcerptTitle(title) && !line.text().startsWith("oO0O")))
                return true;
        if (process.pid == line.pid() && SummerTime.isStepBack(lastMillis, line.millis()))
            return false;
        // A start that reuses a process ID cannot precede the lines above it.
        if (process.pid == line.pid()
                && isFirstLineOfStart(line)
                && section.latest.lastLine().loggedMillis() - line.millis() > MAX_DISORDER_MILLIS)
            return true;
        // A clock that is set back loses seconds, or an hour; a new log starts over.
        return !isOtherProcess
                && stepBackMillis > MAX_DISORDER_MILLIS
                && stepBackMillis > (lastMillis - section.firstMillis) / 2;
    }

    /// Newer servers check the system and their settings before they print their banner.
    private static boolean isFirstLineOfStart(LoggedLine line) {
        return line.text().startsWith("oO0O")
                || line.text().startsWith("WARNING Memory overcommit")
                || line.text().startsWith("WARNING: Changing databases number");
    }

    /// Most prefixes differ only in the digits of their time, so labels are cached without those.
    private String labelOf(String prefix) {
        var key = new StringBuilder(prefix.length());
        for (int start = 0, end = 0; start < prefix.length(); start = end) {
            end = prefix.indexOf(' ', start) + 1;
            if (end == 0) end = prefix.length();
            int colon = prefix.indexOf(':', start);
            boolean isTime = colon > 0 && colon + 3 < end && prefix.charAt(colon + 3) == ':';
            if (!isTime || !Character.isDigit(prefix.charAt(start))) key.append(prefix, start, end);
        }
        if (labels.size() == MAX_CACHED_PREFIXES) labels.clear();
        return labels.computeIfAbsent(key.toString(), _ -> LogNames.ofPrefix(prefix));
    }

    private int readOtherText(long number, String text) {
        if (text.contains("BUG REPORT ")) isInBugReport = text.contains("BUG REPORT START");
        if (isInBugReport || text.isBlank() || text.contains("BUG REPORT END")) return 0;
        if (timeouts.read(text)) {
            hasSettings = true;
            return 0;
        }
        if (text.contains("ut of memory: Kill")) return readKernelLine(number, text);
        boolean isDamaged = DAMAGED_LINE.matcher(text).find();
        if (lastWriter != null && (isDamaged || OMISSION.matcher(text).matches()))
            lastWriter.markOmission();
        if (logo.read(text)) return 0;
        if (text.length() < 100 && DECORATION.matcher(text).matches()) return 0;
        unknownLines.addOtherText(isDamaged);
        title = text;
        return 0;
    }

    /// The kernel's line is taken to follow the last line of the process at once.
    private int readKernelLine(long number, String text) {
        Matcher killed = KILLED_FOR_MEMORY.matcher(text);
        long pid = killed.find() ? Long.parseLong(killed.group(1)) : -1;
        for (ProcessLog process : processes.reversed()) {
            if (process.pid != pid) continue;
            SourceLine last = process.lastLine();
            var line =
                    new SourceLine(
                            file, number, ++position, last.loggedMillis(), last.role(), text);
            return process.add(Signal.KILLED_FOR_MEMORY, List.of(), line);
        }
        unknownLines.addOtherText(false);
        return 0;
    }
}
