package hearsay.node.fuzz.lua;

import hearsay.node.fuzz.Vocabulary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates scripts for `struct`: numbers and strings in C layouts.
public final class StructGenerator extends ScriptGenerator {

    private static final List<String> FORMAT_CODES =
            List.of(
                    "b",
                    "B",
                    "h",
                    "H",
                    "l",
                    "L",
                    "i",
                    "I",
                    "i1",
                    "i2",
                    "i3",
                    "I4",
                    "i8",
                    "I8",
                    "i9",
                    "T",
                    "f",
                    "d",
                    "s",
                    "c0",
                    "c1",
                    "c5",
                    "x",
                    "<",
                    ">",
                    "=",
                    "!",
                    "!1",
                    "!2",
                    "!4",
                    "!8",
                    "!3",
                    "!16",
                    " ",
                    "y",
                    "i99",
                    "(",
                    ")",
                    "1",
                    "c2147483647");

    private static final List<String> VALUES =
            List.of(
                    "0", "1", "-1", "5", "127", "128", "255", "256", "65535", "65536", "2^31",
                    "2^32", "-2^31", "2^53", "2^63", "1.5", "0.1", "1e300", "'x'", "'hello'",
                    "'12'", "''", "nil", "{}", "true");

    @Override
    public String name() {
        return "struct";
    }

    @Override
    String program(Vocabulary vocabulary) {
        var program =
                new StringBuilder(
                        """
                        local log = {}
                        local function add(...) log[#log+1] = show(...) end
                        local function both(format, ...)
                          local ok, packed = pcall(struct.pack, format, ...)
                          add(ok, packed)
                          if ok then add(pcall(struct.unpack, format, packed)) end
                        end
                        """);
        for (int i = 1 + vocabulary.random().nextInt(4); i > 0; i--) {
            program.append(
                    switch (vocabulary.random().nextInt(5)) {
                        case 0, 1, 2 ->
                                "both('%s', %s)\n"
                                        .formatted(
                                                randomFormat(vocabulary), randomValues(vocabulary));
                        case 3 ->
                                "add(pcall(struct.size, '%s'))\n"
                                        .formatted(randomFormat(vocabulary));
                        default ->
                                "add(pcall(struct.unpack, '%s', %s%s))\n"
                                        .formatted(
                                                randomFormat(vocabulary),
                                                quote(randomBytes(vocabulary)),
                                                vocabulary.pick(
                                                        List.of(
                                                                "", ", 1", ", 2", ", 0", ", -1",
                                                                ", 100")));
                    });
        }
        return program.append("return table.concat(log, '|')").toString();
    }

    private static String randomFormat(Vocabulary vocabulary) {
        return IntStream.range(0, 1 + vocabulary.random().nextInt(5))
                .mapToObj(_ -> vocabulary.pick(FORMAT_CODES))
                .collect(Collectors.joining());
    }

    private static String randomValues(Vocabulary vocabulary) {
        return IntStream.range(0, 1 + vocabulary.random().nextInt(5))
                .mapToObj(_ -> vocabulary.pick(VALUES))
                .collect(Collectors.joining(", "));
    }

    private static String randomBytes(Vocabulary vocabulary) {
        var bytes = new StringBuilder();
        for (int i = vocabulary.random().nextInt(24); i > 0; i--) {
            bytes.append((char) (vocabulary.oneIn(3) ? 0 : vocabulary.random().nextInt(256)));
        }
        return bytes.toString();
    }
}
