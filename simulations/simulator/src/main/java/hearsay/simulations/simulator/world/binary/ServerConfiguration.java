package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.gossip.version.Release;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Adapts the configuration that the simulator writes for its model to a real server.
final class ServerConfiguration {

    /// Directives that only the model knows, or that the arguments replace.
    private static final Pattern DROPPED =
            Pattern.compile("(?m)^(hearsay-\\S+|dir|cluster-port|enable-debug-command) .*\n");

    /// The fields after the bus port in nodes.conf, which Redis 7.2 introduced.
    private static final Pattern AUXILIARY_FIELDS =
            Pattern.compile("(?m)^(\\w{40} \\S+@\\d+),\\S*");

    /// A new name of a command with which the simulator asks for the status.
    private static final Pattern RENAMED =
            Pattern.compile(
                    "(?im)^rename-command +[\"']?(PING|INFO|CLUSTER|DEBUG)[\"']? +[\"']?([^\\s\"']*).*");

    private final Release release;
    private final boolean protectsBus;
    private final Map<String, String> newNames = new TreeMap<>();

    ServerConfiguration(ServerProgram program) {
        release = program.release();
        protectsBus = BusProtection.isKnownTo(program.path());
    }

    /// Returns a query with the name that the adapted files give to its command.
    String rename(String query) {
        if (newNames.isEmpty()) return query;
        String command = query.split(" ", 2)[0];
        return newNames.getOrDefault(command, command) + query.substring(command.length());
    }

    /// Returns the command-line arguments. They override the configuration file.
    List<String> arguments(Path file, boolean isSentinel) {
        return arguments(file, isSentinel, System.getProperty("os.arch"));
    }

    List<String> arguments(Path file, boolean isSentinel, String architecture) {
        var arguments = new ArrayList<>(List.of(file.toString()));
        if (isSentinel) arguments.add("--sentinel");
        arguments.addAll(List.of("--dir", ".", "--logfile", "", "--loglevel", "debug"));
        arguments.addAll(List.of("--daemonize", "no", "--syslog-enabled", "no"));
        if (release.isIn("-", "8.1"))
            arguments.addAll(List.of("--log-format", "legacy", "--log-timestamp-format", "legacy"));
        // The allocator's thread wakes in real time.
        arguments.addAll(List.of("--jemalloc-bg-thread", "no"));
        if (release.isIn("7.0", "7.2")) arguments.addAll(List.of("--enable-debug-command", "yes"));
        // On arm64, a server looks in /proc for a bug of old kernels, and exits if it cannot.
        if (architecture.equals("aarch64"))
            arguments.addAll(List.of("--ignore-warnings", "ARM64-COW-BUG"));
        return arguments;
    }

    /// Returns the content of a file as the server needs it.
    byte[] adapt(String name, byte[] content) {
        if (!name.endsWith(".conf")) return content;
        String text = new String(content, ISO_8859_1);
        if (!name.equals("nodes.conf")) return adaptDirectives(text).getBytes(ISO_8859_1);
        if (release.isIn("7.2", "7.2")) return content;
        return AUXILIARY_FIELDS.matcher(text).replaceAll("$1").getBytes(ISO_8859_1);
    }

    private String adaptDirectives(String text) {
        String adapted =
                RENAMED.matcher(DROPPED.matcher(text).replaceAll(""))
                        .replaceAll(this::keepReachable);
        // This comes first, so that a scenario can override it.
        return protectsBus && text.contains("cluster-enabled yes")
                ? BusProtection.DIRECTIVE + " no\n" + adapted
                : adapted;
    }

    /// Gives a disabled command a name that only the simulator uses.
    private String keepReachable(MatchResult line) {
        String command = line.group(1).toUpperCase(Locale.ROOT);
        String name = line.group(2).isEmpty() ? "HEARSAY-" + command : line.group(2);
        newNames.put(command, name);
        return Matcher.quoteReplacement("rename-command " + command + " " + name);
    }
}
