package hearsay.simulations.faults.syntax;

import hearsay.node.command.Commands;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.config.RedisConf;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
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

    private static final int MAX_INCLUDE_DEPTH = 16;
    private static final int MAX_LINES = 10_000;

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
        var words = new ArrayList<>(bytes.stream().map(ByteStrings::toText).toList());
        words.set(0, words.getFirst().toLowerCase(Locale.ROOT));
        if (words.getFirst().equals("sentinel") && words.size() > 1)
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

    /// Reads the directives of a file, with those of its includes in their place.
    static List<FileLine> readAll(Path file, Consumer<Path> fileCheck) {
        List<FileLine> lines = new ArrayList<>();
        read(file, 0, lines, fileCheck);
        return lines;
    }

    private static void read(Path file, int depth, List<FileLine> lines, Consumer<Path> fileCheck) {
        fileCheck.accept(file);
        int number = 0;
        for (String text : TextFileReader.readPasted(file).lines().toList()) {
            number++;
            if (text.isBlank() || text.strip().startsWith("#")) continue;
            FileLine line = parse(text, file.toString(), number);
            if (depth > MAX_INCLUDE_DEPTH || lines.size() > MAX_LINES)
                throw line.error(
                        "there are more than %s nested includes or %s directives; check for a file that includes itself"
                                .formatted(MAX_INCLUDE_DEPTH, MAX_LINES));
            if (!line.name().equals("include") || line.words.size() != 2) lines.add(line);
            else
                for (Path included : line.includedFiles(file))
                    read(included, depth + 1, lines, fileCheck);
        }
    }

    private List<Path> includedFiles(Path including) {
        Path pattern = including.resolveSibling(value());
        String name = String.valueOf(pattern.getFileName());
        if (!name.matches(".*[*?\\[].*"))
            return List.of(
                    findFile()
                            .orElseThrow(() ->
                                    error(
                                            "the included file %s does not exist; put it beside this file, or remove the line"
                                                    .formatted(value()))));
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> matches =
                Files.newDirectoryStream(pattern.toAbsolutePath().resolveSibling(""), name)) {
            matches.forEach(files::add);
        } catch (IOException | IllegalArgumentException _) {
            // A server also accepts a pattern that matches nothing.
        }
        return files.stream().filter(Files::isRegularFile).sorted().toList();
    }

    /// Finds the file that this line names. Its path may be that of another machine, so a file of
    /// that name beside this one counts too.
    Optional<Path> findFile() {
        Path named = Path.of(file).resolveSibling(value());
        Path beside = Path.of(file).resolveSibling(String.valueOf(named.getFileName()));
        return Stream.of(named, Path.of(value()), beside).filter(Files::isRegularFile).findFirst();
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
        try {
            var _ =
                    RedisConf.read(
                            new CommandLine(
                                    Optional.empty(),
                                    false,
                                    "hearsay-version %s\n%s\n".formatted(version.id(), text())),
                            ConfigFiles.NONE,
                            Commands::isKnown);
            return Optional.empty();
        } catch (ConfigException e) {
            return e.text()
                    .strip()
                    .lines()
                    .filter(line -> !line.startsWith("("))
                    .reduce((_, later) -> later);
        }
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
