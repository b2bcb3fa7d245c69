package hearsay.simulations.simulator.run.data;

import hearsay.client.connection.Reply;
import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Writes one copy of `fixture.txt`, which explains its own syntax, to a master.
public final class FixtureWriter {
    /// The prefix of the keys and libraries of all copies.
    public static final String PREFIX = "fixture";

    /// Outlasts a TTL of 1 ms, and the way of a blocking command at the default latency.
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    /// The errors for a command, an option or a database that a server lacks. Any other error is a
    /// failure.
    private static final Pattern UNSUPPORTED =
            Pattern.compile(
                    "(?i)ERR (unknown|syntax error|wrong number|invalid stream ID|DB index|.* not allowed in cluster)");

    private record Paragraph(List<List<String>> commands) {
        boolean dependsOn(String command) {
            return commands.getFirst().getFirst().equals("if")
                    && commands.getFirst().get(1).equals(command);
        }
    }

    private static final List<Paragraph> PARAGRAPHS = load();

    private final ScenarioTestbed testbed;
    private final int port;
    private final String name;
    private final String keyPrefix;
    private final Pipeline writer;

    private final List<String> skipped = new ArrayList<>();
    private CompletableFuture<Void> blocked = CompletableFuture.allOf();
    private String lastReply = "";

    /// @param number keeps the copies of one run apart
    /// @param tag the hash tag of the keys
    public FixtureWriter(ScenarioTestbed testbed, int port, int number, String tag) {
        this.testbed = testbed;
        this.port = port;
        name = PREFIX + number;
        keyPrefix = name + "{" + tag + "}";
        writer = new Pipeline(testbed, port);
    }

    /// Parses commands that begin optional parts of the fixture, as in `MSETEX, VADD`.
    public static List<String> parseParts(String text) {
        List<String> names = List.of(text.strip().toUpperCase(Locale.ROOT).split("\\s*,\\s*", -1));
        for (String name : names)
            if (PARAGRAPHS.stream().noneMatch(paragraph -> paragraph.dependsOn(name)))
                throw new IllegalArgumentException(
                        "'%s' begins no optional part of the fixture; expected for instance MSETEX or VADD"
                                .formatted(name));
        return names;
    }

    /// Returns the copy as the master has it after the last write. The result fails with a
    /// [DataException].
    ///
    /// @param without the result of [#parseParts]
    public CompletableFuture<Dataset> write(List<String> without) {
        CompletableFuture<Void> done = CompletableFuture.allOf();
        for (Paragraph paragraph : PARAGRAPHS)
            if (without.stream().noneMatch(paragraph::dependsOn))
                done = done.thenCompose(_ -> send(paragraph.commands)).thenCompose(_ -> pause());
        return done.thenCompose(_ -> DatasetReader.read(testbed, port, name))
                .whenComplete((_, _) -> writer.close());
    }

    /// Returns the name of the first command of each paragraph that the server does not support.
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    private CompletableFuture<Void> send(List<List<String>> commands) {
        List<List<String>> lines = commands.stream().map(this::substitute).toList();
        if (lines.getFirst().getFirst().equals("block")) {
            var client = new BlockedClient(port, restOf(lines.getFirst()));
            testbed.connect(port, client);
            blocked = CompletableFuture.allOf(client.served);
            return CompletableFuture.allOf(client.sent);
        }
        addAll(lines);
        return writer.flush().thenCompose(_ -> blocked);
    }

    private List<String> substitute(List<String> words) {
        return words.stream()
                .map(word ->
                        word.equals("$reply")
                                ? lastReply
                                : word.replace("@", keyPrefix).replace("$library", name))
                .toList();
    }

    private void addAll(List<List<String>> commands) {
        if (commands.isEmpty()) return;
        List<String> first = commands.getFirst();
        switch (first.getFirst()) {
            case "if" ->
                    writer.add(
                            restOf(first),
                            reply -> {
                                if (isUnsupported(reply)) {
                                    skipped.add(first.get(1));
                                    return;
                                }
                                onReply(reply);
                                addAll(restOf(commands));
                            });
            case "unless" ->
                    writer.add(
                            restOf(first),
                            reply -> {
                                if (isUnsupported(reply)) addAll(restOf(commands));
                            });
            default -> commands.forEach(command -> writer.add(command, this::onReply));
        }
    }

    private static boolean isUnsupported(Reply reply) {
        return reply instanceof Reply.Failure error
                && UNSUPPORTED.matcher(error.text()).lookingAt();
    }

    private static <T> List<T> restOf(List<T> list) {
        return list.subList(1, list.size());
    }

    private void onReply(Reply reply) {
        if (reply.orThrow() instanceof Reply.Bulk) lastReply = Pipeline.bytesOf(reply);
        else if (reply instanceof Reply.Array(var items)) items.forEach(Reply::orThrow);
    }

    private CompletableFuture<Void> pause() {
        var over = new CompletableFuture<Boolean>();
        testbed.at(testbed.nanos() + PAUSE_NANOS, () -> over.complete(true));
        return CompletableFuture.allOf(over);
    }

    private static List<Paragraph> load() {
        try (InputStream file =
                Objects.requireNonNull(FixtureWriter.class.getResourceAsStream("fixture.txt"))) {
            return Stream.of(
                            new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                                    .split("\n\r?\n"))
                    .map(FixtureWriter::parse)
                    .filter(paragraph -> !paragraph.commands.isEmpty())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Paragraph parse(String text) {
        return new Paragraph(
                text.lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> Objects.requireNonNull(ConfigTokenizer.split(line), line))
                        .toList());
    }
}
