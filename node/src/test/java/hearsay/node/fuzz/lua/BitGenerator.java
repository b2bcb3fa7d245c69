package hearsay.node.fuzz.lua;

import hearsay.node.fuzz.Vocabulary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates scripts for the `bit` library of 32-bit operations.
public final class BitGenerator extends ScriptGenerator {

    private static final List<String> FUNCTIONS =
            List.of(
                    "tobit", "tohex", "bnot", "band", "bor", "bxor", "lshift", "rshift", "arshift",
                    "rol", "ror", "bswap");

    private static final List<String> VALUES =
            List.of(
                    "0", "1", "-1", "2", "7", "8", "31", "32", "33", "255", "65535", "2^31",
                    "2^31-1", "-2^31", "2^32", "2^32-1", "2^53", "1e15", "1e300", "1/0", "0/0",
                    "0.5", "1.5", "-0.5", "2.5", "'12'", "'0xff'", "'x'", "nil", "{}", "-8", "-4");

    @Override
    public String name() {
        return "bit";
    }

    @Override
    String program(Vocabulary vocabulary) {
        return IntStream.range(0, 8)
                .mapToObj(_ ->
                        "show(pcall(bit.%s%s))"
                                .formatted(vocabulary.pick(FUNCTIONS), randomArguments(vocabulary)))
                .collect(Collectors.joining(",\n", "return table.concat({", "}, '|')"));
    }

    private static String randomArguments(Vocabulary vocabulary) {
        return IntStream.range(0, vocabulary.random().nextInt(4))
                .mapToObj(_ -> ", " + vocabulary.pick(VALUES))
                .collect(Collectors.joining());
    }
}
