package hearsay.node.fuzz;

import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Generates Redis 7.2's commands for a node that emulates another version.
record VersionedGenerator(Generator commands, ServerVersion version) implements Generator {

    private static final Pattern LONGER_IN_VALKEY =
            Pattern.compile(
                    "-ERR wrong number of arguments for '(cluster\\|replicate|script\\|debug)' command\r\n");

    private static final Pattern IDEMPOTENCE_FIELD =
            Pattern.compile("\\$\\d+\r\n(idmp|pids|iids)-[a-z]+\r\n:\\d+\r\n");

    @Override
    public String name() {
        return commands.name();
    }

    @Override
    public String[] next(Vocabulary vocabulary) {
        return commands.next(vocabulary);
    }

    @Override
    public ReplyComparison comparison(String[] args) {
        return commands.comparison(args);
    }

    @Override
    public List<KnownDifference> knownDifferences() {
        var differences = new ArrayList<>(commands.knownDifferences());
        differences.addAll(new NewerCommandsGenerator(version.line().id()).knownDifferences());
        differences.add(
                new KnownDifference(
                        "Valkey 9's further arguments of CLUSTER REPLICATE and SCRIPT DEBUG are not implemented",
                        (_, actual, _) ->
                                version.isValkey() && LONGER_IN_VALKEY.matcher(actual).matches()));
        differences.add(
                new KnownDifference(
                        "Redis 8.6, the stand-in for 8.4, reports on idempotent producers",
                        (args, actual, expected) ->
                                version == ServerVersion.REDIS_8_4_0
                                        && args[0].equalsIgnoreCase("XINFO")
                                        && equalsWithoutIdempotence(args, actual, expected)));
        differences.add(
                new KnownDifference(
                        "a category has commands that are not implemented",
                        (args, actual, expected) ->
                                String.join(" ", args).matches("(?is)ACL CAT .*")
                                        && RawReply.isAggregate(actual)
                                        && RawReply.items(expected)
                                                .containsAll(RawReply.items(actual))));
        differences.add(
                new KnownDifference(
                        "Redis 8 and Valkey 9 have other rules for embstr, and Valkey 9.1 does not encode a script's integers",
                        (args, actual, expected) ->
                                Stream.of(args).anyMatch("ENCODING"::equalsIgnoreCase)
                                        && maskStringEncoding(actual)
                                                .equals(maskStringEncoding(expected))));
        return differences;
    }

    private String maskStringEncoding(String reply) {
        String encodings =
                switch (version.line()) {
                    case REDIS_8_4_0, VALKEY_8_1_7, VALKEY_9_0_3 -> "embstr|raw";
                    case VALKEY_9_1_0 -> "embstr|raw|int";
                    default -> "embstr";
                };
        return reply.replaceAll("\\$\\d\r\n(" + encodings + ")\r\n", "(string)");
    }

    private boolean equalsWithoutIdempotence(String[] args, String actual, String expected) {
        if (!RawReply.isAggregate(actual) || !RawReply.isAggregate(expected)) return false;
        // The header has the number of fields.
        String older =
                actual.substring(0, actual.indexOf('\n'))
                        + IDEMPOTENCE_FIELD
                                .matcher(expected.substring(expected.indexOf('\n')))
                                .replaceAll("");
        return actual.equals(older)
                || comparison(args).isEquivalent(args, actual, older)
                || commands.knownDifferences().stream()
                        .anyMatch(known -> known.matcher().of(args, actual, older));
    }

    @Override
    public List<String> serverArguments() {
        return commands.serverArguments();
    }

    @Override
    public boolean touchesKeys() {
        return commands.touchesKeys();
    }

    @Override
    public boolean mixesGenericCommands() {
        return commands.mixesGenericCommands();
    }

    @Override
    public boolean canMutate(String[] args) {
        return commands.canMutate(args);
    }
}
