package hearsay.simulations.launcher.program;

import hearsay.client.connection.Reply;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.KeySpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the keys and categories of a real server's commands, for a proxy.
///
/// Source: Redis documentation, "COMMAND" and "Command key specifications".
public final class ServerCommandTable {
    private static final int FIRST_KEY = 3;
    private static final int CATEGORIES = 6;
    private static final int KEY_SPECS = 8;
    private static final Set<String> FLAGS =
            Set.of("write", "readonly", "admin", "pubsub", "blocking", "fast");

    private ServerCommandTable() {}

    /// Returns the commands whose keys the server describes completely.
    ///
    /// @throws IOException if the server refuses COMMAND, or its reply has another form
    public static List<Command> read(RespConnection server) throws IOException {
        try {
            return server
                    .exchange(List.of("COMMAND".getBytes(StandardCharsets.US_ASCII)))
                    .orThrow()
                    .items()
                    .stream()
                    .flatMap(row -> parse(row.items()).stream())
                    .toList();
        } catch (IllegalStateException | IndexOutOfBoundsException | NumberFormatException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Optional<Command> parse(List<Reply> row) {
        List<String> flags = row.get(2).items().stream().map(Reply::text).toList();
        List<KeySpec> specs =
                row.size() > KEY_SPECS
                        ? row.get(KEY_SPECS).items().stream()
                                .map(ServerCommandTable::parseSpec)
                                .toList()
                        : legacySpecs(row);
        boolean hasMovingSpec =
                specs.stream()
                        .anyMatch(spec ->
                                spec.begin() instanceof KeySpec.Begin.Keyword
                                        || spec.find() instanceof KeySpec.Find.KeyCount);
        if ((flags.contains("movablekeys") && !hasMovingSpec)
                || specs.stream()
                        .anyMatch(spec ->
                                spec.begin() instanceof KeySpec.Begin.Unknown
                                        || spec.find() instanceof KeySpec.Find.Unknown))
            return Optional.empty();
        Command command =
                Command.command(
                                row.getFirst().text(),
                                number(row.get(1)),
                                flags.stream()
                                        .filter(FLAGS::contains)
                                        .collect(Collectors.joining(" "))
                                        .toUpperCase(Locale.ROOT),
                                "",
                                _ -> {
                                    throw new IllegalStateException("a proxy executes no command");
                                })
                        .withKeyFinder((request, visitor) ->
                                KeySpec.positions(specs, request).forEach(visitor::accept));
        if (row.size() > CATEGORIES)
            for (Reply category : row.get(CATEGORIES).items())
                command.acl(category.text().substring(1));
        return Optional.of(command);
    }

    /// Before Redis 7, a command has only a first key, a last key and a step.
    private static List<KeySpec> legacySpecs(List<Reply> row) {
        int first = number(row.get(FIRST_KEY));
        int last = number(row.get(FIRST_KEY + 1));
        if (first == 0) return List.of();
        return List.of(
                new KeySpec(
                        new KeySpec.Begin.Index(first),
                        new KeySpec.Find.Range(
                                last < 0 ? last : last - first, number(row.get(FIRST_KEY + 2)), 0),
                        List.of()));
    }

    private static KeySpec parseSpec(Reply spec) {
        return new KeySpec(
                parseBegin(field(spec, "begin_search")),
                parseFind(field(spec, "find_keys")),
                List.of());
    }

    private static KeySpec.Begin parseBegin(Reply begin) {
        Reply spec = field(begin, "spec");
        return switch (field(begin, "type").text()) {
            case "index" -> new KeySpec.Begin.Index(number(field(spec, "index")));
            case "keyword" ->
                    new KeySpec.Begin.Keyword(
                            field(spec, "keyword").text(), number(field(spec, "startfrom")));
            default -> new KeySpec.Begin.Unknown();
        };
    }

    private static KeySpec.Find parseFind(Reply find) {
        Reply spec = field(find, "spec");
        return switch (field(find, "type").text()) {
            case "range" ->
                    new KeySpec.Find.Range(
                            number(field(spec, "lastkey")),
                            number(field(spec, "keystep")),
                            number(field(spec, "limit")));
            case "keynum" ->
                    new KeySpec.Find.KeyCount(
                            number(field(spec, "keynumidx")),
                            number(field(spec, "firstkey")),
                            number(field(spec, "keystep")));
            default -> new KeySpec.Find.Unknown();
        };
    }

    private static Reply field(Reply map, String name) {
        List<Reply> items = map.items();
        for (int i = 0; i + 1 < items.size(); i += 2)
            if (items.get(i).text().equals(name)) return items.get(i + 1);
        throw new IllegalStateException("a key specification has no " + name);
    }

    private static int number(Reply reply) {
        return Integer.parseInt(reply.text());
    }
}
