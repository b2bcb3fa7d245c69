package hearsay.node.fuzz;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Generates COMMAND GETKEYS and GETKEYSANDFLAGS for every command, with some valid and many
/// invalid argument lists.
final class KeyPositionsGenerator implements Generator {

    /// All command names, except those newer than Redis 7.0. Those with a `|` are subcommands.
    private static final List<String> COMMANDS =
            Commands.table().all().stream()
                    .flatMap(KeyPositionsGenerator::withSubcommands)
                    .map(Command::fullName)
                    .filter(name ->
                            !List.of(
                                            "client|setinfo",
                                            "client|no-touch",
                                            "cluster|myshardid",
                                            "waitaof")
                                    .contains(name))
                    .toList();

    private static final List<String> ARGUMENTS =
            List.of(
                    "k",
                    "k2",
                    "k3",
                    "0",
                    "1",
                    "2",
                    "3",
                    "-1",
                    "100",
                    "x",
                    "",
                    "STORE",
                    "STOREDIST",
                    "BY",
                    "GET",
                    "SET",
                    "LIMIT",
                    "STREAMS",
                    "GROUP",
                    "COUNT",
                    "BLOCK",
                    "KEYS",
                    "AUTH",
                    "AUTH2",
                    "COPY",
                    "REPLACE",
                    "LEFT",
                    "MIN",
                    "WEIGHTS",
                    "OVERFLOW",
                    "u8",
                    "INCRBY",
                    "FROMMEMBER",
                    "*",
                    ">");

    @Override
    public String name() {
        return "getkeys";
    }

    @Override
    public String[] next(Vocabulary vocabulary) {
        var args = new ArrayList<String>();
        args.add("COMMAND");
        args.add(vocabulary.oneIn(2) ? "GETKEYS" : "GETKEYSANDFLAGS");
        args.addAll(List.of(vocabulary.pick(COMMANDS).split("\\|")));
        // Redis 7.0 rejects a command without arguments here, so add at least one.
        int argCount = 1 + vocabulary.random().nextInt(8);
        for (int i = 0; i < argCount; i++) args.add(vocabulary.pick(ARGUMENTS));
        return args.toArray(new String[0]);
    }

    @Override
    public boolean canMutate(String[] args) {
        return false;
    }

    private static KnownDifference of(String command, String reason) {
        return new KnownDifference(
                reason, (args, _, _) -> args.length > 2 && args[2].equalsIgnoreCase(command));
    }

    /// Compares key flags in any order.
    @Override
    public ReplyComparison comparison(String[] args) {
        return args.length > 1 && args[1].equals("GETKEYSANDFLAGS")
                ? FLAGS_COMPARISON
                : ReplyComparison.EXACT;
    }

    private static final ReplyComparison FLAGS_COMPARISON =
            (_, actual, expected) ->
                    sortedFlags(actual).equals(sortedFlags(expected)) && !RawReply.isError(actual);

    private static List<List<String>> sortedFlags(String reply) {
        var keys = new ArrayList<List<String>>();
        for (var key : RawReply.items(reply)) {
            var keyAndFlags = RawReply.items(key);
            var flags = new ArrayList<>(RawReply.items(keyAndFlags.getLast()));
            flags.sort(null);
            flags.addFirst(keyAndFlags.getFirst());
            keys.add(flags);
        }
        return keys;
    }

    private static Stream<Command> withSubcommands(Command command) {
        return command.isContainer() ? command.subcommands().stream() : Stream.of(command);
    }
}
