package hearsay.simulations.launcher.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Identifies a process started on this machine.
///
/// Pids are reused, but a pid together with the start time is unique. Linux derives that time from
/// the wall clock at each query, so it moves when the clock steps. The boot ID and the ticks since
/// the boot do not move. macOS stores the start time itself.
///
/// @param startedMillis start time since the Unix epoch
/// @param bootAndTicks the start as `BOOT_ID+TICKS`; empty without `/proc`, and in the files of
///   earlier releases
public record ProcessIdentity(long pid, long startedMillis, String bootAndTicks) {

    /// Placeholder that matches no process.
    public static final ProcessIdentity NONE = new ProcessIdentity(0, 0);

    private static final long CLOCK_TOLERANCE_MILLIS = 3000;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private static final boolean HAS_PROC = Files.exists(Path.of("/proc/self/stat"));

    /// The index of `starttime` among the fields of `/proc/PID/stat` that follow the name.
    private static final int START_TICKS_FIELD = 19;

    public ProcessIdentity(long pid, long startedMillis) {
        this(pid, startedMillis, "");
    }

    public static ProcessIdentity of(ProcessHandle process) {
        long started = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return new ProcessIdentity(process.pid(), started, readBootAndTicks(process.pid()));
    }

    /// Parses a pid and the result of [#formatStart].
    ///
    /// @throws NumberFormatException if either is malformed
    public static ProcessIdentity parse(String pid, String start) {
        String[] parts = start.split("@", 2);
        return new ProcessIdentity(
                Long.parseLong(pid), Long.parseLong(parts[0]), parts.length == 2 ? parts[1] : "");
    }

    /// Returns the start as one word, for state files.
    public String formatStart() {
        return startedMillis + (bootAndTicks.isEmpty() ? "" : "@" + bootAndTicks);
    }

    /// Returns the process if it is still running.
    public Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid)
                .filter(this::isSameProcess)
                .filter(ProcessHandle::isAlive)
                .filter(_ -> !hasExited());
    }

    private boolean isSameProcess(ProcessHandle process) {
        if (!bootAndTicks.isEmpty()) return bootAndTicks.equals(readBootAndTicks(pid));
        return process.info()
                .startInstant()
                .map(startTime ->
                        Math.abs(startTime.toEpochMilli() - startedMillis) < CLOCK_TOLERANCE_MILLIS)
                .orElse(false);
    }

    /// Linux keeps an exited process as a zombie (Z) until its parent reaps it (X). That can happen
    /// during this call, and must not make the process appear to run again.
    private boolean hasExited() {
        try {
            String state = readStatFields(pid).getFirst();
            return state.equals("Z") || state.equals("X");
        } catch (IOException _) {
            return HAS_PROC;
        }
    }

    private static String readBootAndTicks(long pid) {
        try {
            String ticks = readStatFields(pid).get(START_TICKS_FIELD);
            return Files.readAllLines(BOOT_ID).getFirst() + "+" + ticks;
        } catch (IOException _) {
            return "";
        }
    }

    /// Returns the fields after the program's name, which may contain any bytes.
    private static List<String> readStatFields(long pid) throws IOException {
        Path file = Path.of("/proc", Long.toString(pid), "stat");
        String stat = Files.readString(file, StandardCharsets.ISO_8859_1);
        return List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
    }
}
