package hearsay.node.fuzz.lua;

import hearsay.node.fuzz.Vocabulary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates scripts for `cmsgpack`: packing, unpacking and invalid input.
public final class MessagePackGenerator extends ScriptGenerator {

    private static final List<String> VALUES =
            List.of(
                    "0",
                    "1",
                    "-1",
                    "127",
                    "128",
                    "-32",
                    "-33",
                    "-128",
                    "-129",
                    "255",
                    "256",
                    "65535",
                    "65536",
                    "-32768",
                    "-32769",
                    "2^31",
                    "-2^31",
                    "2^32",
                    "2^53",
                    "-2^53",
                    "2^63",
                    "1e300",
                    "1.5",
                    "0.1",
                    "1/0",
                    "true",
                    "false",
                    "nil",
                    "''",
                    "'text'",
                    "('x'):rep(31)",
                    "('x'):rep(32)",
                    "('x'):rep(255)",
                    "('x'):rep(256)",
                    "('x'):rep(70000)",
                    "'\\255\\0'",
                    "function() end");

    @Override
    public String name() {
        return "cmsgpack";
    }

    @Override
    String program(Vocabulary vocabulary) {
        var program =
                new StringBuilder(
                        """
                        local log = {}
                        local function add(...) log[#log+1] = show(...) end
                        local function both(...)
                          local ok, packed = pcall(cmsgpack.pack, ...)
                          add(ok, packed)
                          if ok then add(pcall(cmsgpack.unpack, packed)) end
                        end
                        """);
        for (int i = 1 + vocabulary.random().nextInt(4); i > 0; i--) {
            program.append(
                    switch (vocabulary.random().nextInt(5)) {
                        case 0, 1, 2 -> "both(%s)\n".formatted(randomValues(vocabulary));
                        case 3 ->
                                "add(pcall(cmsgpack.unpack, %s))\n"
                                        .formatted(quote(randomBytes(vocabulary)));
                        default ->
                                "add(pcall(cmsgpack.%s, %s%s))\n"
                                        .formatted(
                                                vocabulary.pick(
                                                        List.of("unpack_one", "unpack_limit")),
                                                quote(randomBytes(vocabulary)),
                                                vocabulary.pick(
                                                        List.of(
                                                                "",
                                                                ", 0",
                                                                ", 1",
                                                                ", 2",
                                                                ", 2, 1",
                                                                ", -1",
                                                                ", 1, 100")));
                    });
        }
        return program.append("return table.concat(log, '|')").toString();
    }

    private static String randomValues(Vocabulary vocabulary) {
        return IntStream.range(0, vocabulary.random().nextInt(4))
                .mapToObj(_ -> value(vocabulary, 0))
                .collect(Collectors.joining(", "));
    }

    private static String value(Vocabulary vocabulary, int depth) {
        if (depth > 3 || vocabulary.oneIn(2)) return vocabulary.pick(VALUES);
        return IntStream.range(0, vocabulary.random().nextInt(5))
                .mapToObj(_ ->
                        vocabulary
                                .pick(List.of("%s", "%s", "x = %s", "[5] = %s", "[1.5] = %s"))
                                .formatted(value(vocabulary, depth + 1)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /// Returns random bytes, mostly short encodings so that many are complete.
    private static String randomBytes(Vocabulary vocabulary) {
        var bytes = new StringBuilder();
        var random = vocabulary.random();
        for (int i = random.nextInt(8); i > 0; i--) {
            bytes.append(
                    (char)
                            switch (random.nextInt(4)) {
                                case 0 -> random.nextInt(256);
                                case 1 -> 0x80 + random.nextInt(0x24);
                                case 2 -> 0xc0 + random.nextInt(0x20);
                                default -> random.nextInt(4);
                            });
        }
        return bytes.toString();
    }
}
