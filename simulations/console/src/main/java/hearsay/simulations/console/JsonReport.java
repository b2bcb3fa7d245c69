package hearsay.simulations.console;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The output of a command that runs with `--json`. Text goes to standard error, and the results
/// are collected in one JSON object, which is printed to standard output when the command returns
/// or is interrupted.
///
/// A command passes its output writer to the static methods. They do nothing without `--json`.
public final class JsonReport extends PrintWriter {

    private final PrintWriter standardOutput;
    private final Map<String, @Nullable Object> members = new LinkedHashMap<>();
    private final Map<String, List<Object>> arrays = new HashMap<>();
    private boolean printed;

    public JsonReport(PrintWriter standardOutput, PrintWriter standardError) {
        super(standardError, true);
        this.standardOutput = standardOutput;
    }

    /// Returns whether results are collected, for callers whose results are expensive to build.
    public static boolean isRequested(PrintWriter out) {
        return out instanceof JsonReport;
    }

    /// Sets a member of the object.
    ///
    /// @param value any value of a [JsonObject]
    public static void put(PrintWriter out, String name, @Nullable Object value) {
        if (!(out instanceof JsonReport report)) return;
        synchronized (report.members) {
            report.members.put(name, value);
        }
    }

    public static void putAll(PrintWriter out, Map<?, ?> members) {
        members.forEach((name, value) -> put(out, String.valueOf(name), value));
    }

    /// Appends a value to the array with this name.
    public static void add(PrintWriter out, String name, Object value) {
        if (!(out instanceof JsonReport report)) return;
        synchronized (report.members) {
            List<Object> array = report.arrays.computeIfAbsent(name, _ -> new ArrayList<>());
            array.add(value);
            report.members.put(name, array);
        }
    }

    /// Prints the object, unless it has been printed. A command that runs until it is stopped calls
    /// this as soon as it is ready.
    public static void finish(PrintWriter out) {
        if (!(out instanceof JsonReport report)) return;
        synchronized (report.members) {
            if (report.printed) return;
            report.printed = true;
            if (InterruptHook.isInterrupted()) report.members.put("interrupted", true);
            report.flush();
            report.standardOutput.println(JsonObject.format(report.members));
            report.standardOutput.flush();
        }
    }
}
