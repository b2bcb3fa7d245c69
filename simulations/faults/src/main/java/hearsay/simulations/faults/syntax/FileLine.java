package hearsay.simulations.faults.syntax;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.config.DirectiveLine;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.text.InputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A directive of a redis.conf or sentinel.conf.
///
/// @param words its name in lower case, and its arguments
/// @param number its line in the file; 0 for one that the file only implies
public record FileLine(List<String> words, String file, int number) {

    /// Matches addresses, directories, logs, daemons, scripts, modules, and the state of a
    /// Sentinel.
    private static final Pattern OF_MACHINE =
            Pattern.compile(
                    "(cluster-)?port|bind.*|protected-mode|replicaof|(replica|cluster)-announce-.*|unixsocket.*|(tls|rdma)-.*|socket-mark-id"
                            + "|dir|dbfilename|append(file|dir)name|(pid|log|acl|cluster-config-)file|log-.*format|syslog-.*"
                            + "|daemonize|supervised|.*cpulist|loadmodule|(search|bf|cf|ts|json)-.+|\\S+\\.\\S+"
                            + "|hearsay-(seed-nodes|authority|cut-off)"
                            + "|sentinel (myid|known-.*|.*-epoch|announce-.*|resolve-hostnames|.*-script)");

    public FileLine {
        words = List.copyOf(words);
    }

    static FileLine implied(String... words) {
        return new FileLine(List.of(words), "", 0);
    }

    /// Parses one directive.
    ///
    /// @throws InputException if its quotes are unbalanced
    public static FileLine parse(String text, String file, int number) {
        List<String> bytes = ConfigTokenizer.split(ByteStrings.of(text.strip()));
        if (bytes == null || bytes.isEmpty())
            throw new InputException(file, number, "expected a directive with balanced quotes");
        return of(bytes, file, number);
    }

    static FileLine of(DirectiveLine line) {
        return of(line.words(), ByteStrings.toText(line.file()), line.numberInFile());
    }

    private static FileLine of(List<String> bytes, String file, int number) {
        var words = new ArrayList<>(bytes.stream().map(ByteStrings::toText).toList());
        if (!words.isEmpty()) words.set(0, words.getFirst().toLowerCase(Locale.ROOT));
        if (words.size() > 1 && words.getFirst().equals("sentinel"))
            words.set(1, words.get(1).toLowerCase(Locale.ROOT));
        return new FileLine(words, file, number);
    }

    /// Returns the usual form of a directive that a restart is to change.
    ///
    /// @throws IllegalArgumentException if no version accepts it, or Hearsay sets it for each node
    public static String checkChange(String text) {
        if (ConfigTokenizer.split(ByteStrings.of(text)) == null || text.isBlank())
            throw new IllegalArgumentException(
                    "redis-conf: expected a directive with balanced quotes");
        FileLine line = parse(text, "", 0);
        if (line.isOfMachine()
                || line.name().matches("cluster-enabled|include|user|hearsay-version"))
            throw new IllegalArgumentException(
                    "redis-conf: a restart cannot change " + line.name());
        if (ServerVersion.lines().stream()
                .allMatch(version -> line.findRefusal(version).isPresent()))
            throw new IllegalArgumentException(
                    "redis-conf: %s: %s"
                            .formatted(
                                    line.name(),
                                    line.findRefusal(ServerVersion.DEFAULT).orElseThrow()));
        return line.text();
    }

    /// Returns the lines that apply changes at the end of a configuration, where `save` adds up.
    public static List<String> asOverrides(List<String> changes) {
        boolean setsSave = changes.stream().anyMatch(line -> line.startsWith("save "));
        return Stream.concat(setsSave ? Stream.of("save \"\"") : Stream.empty(), changes.stream())
                .toList();
    }

    boolean isOfMachine() {
        return OF_MACHINE.matcher(name()).matches();
    }

    /// Returns the current name of the directive. That of a Sentinel's has two words.
    public String name() {
        return words.getFirst().equals("sentinel") && words.size() > 1
                ? "sentinel " + words.get(1)
                : StockConfig.canonicalName(words.getFirst());
    }

    public String value() {
        return words.getLast();
    }

    public String text() {
        return format(words);
    }

    /// Returns a line in ASCII, from which a server reads the bytes of these words.
    public static String format(List<String> words) {
        return words.stream()
                .map(word ->
                        word.matches("[!$-&(-~]+")
                                ? word
                                : ConfigTokenizer.quote(ByteStrings.of(word)))
                .collect(Collectors.joining(" "));
    }

    /// Returns whether another line is about the same setting, user, command or class of clients.
    public boolean setsTheSameAs(List<String> other) {
        if (!StockConfig.canonicalName(other.getFirst()).equals(name())) return false;
        if (!name().matches("user|rename-command|client-output-buffer-limit")) return true;
        return other.size() > 1 && words.size() > 1 && other.get(1).equalsIgnoreCase(words.get(1));
    }

    /// Returns why a server of some version refuses this line.
    public Optional<String> findRefusal(ServerVersion version) {
        return Refusal.ofServer(List.of(this), version).map(Refusal::reason);
    }

    InputException error(String reason) {
        return new InputException(file, number, reason);
    }

    /// Leaves out the arguments, among which are passwords.
    @Override
    public String toString() {
        return name();
    }
}
