package hearsay.node.fuzz.lua;

import hearsay.node.fuzz.Vocabulary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates scripts for `cjson`: encoding, decoding and invalid JSON.
public final class JsonGenerator extends ScriptGenerator {

    private static final List<String> VALUES =
            List.of(
                    "1",
                    "-1",
                    "0",
                    "-0",
                    "1.5",
                    "0.1",
                    "1/3",
                    "1e15",
                    "1e16",
                    "123456789012345678",
                    "1e300",
                    "-1e-7",
                    "1/0",
                    "0/0",
                    "true",
                    "false",
                    "nil",
                    "cjson.null",
                    "''",
                    "'text'",
                    "'\\n\\t\\\"\\\\/\\127\\1\\0'",
                    "'\\195\\164'",
                    "'\\255'",
                    "print",
                    "function() end");

    private static final List<String> JSON_FRAGMENTS =
            List.of(
                    "1",
                    "-1",
                    "0",
                    "-0",
                    "01",
                    "1.5",
                    "1e5",
                    "1E+5",
                    "1e",
                    ".5",
                    "5.",
                    "-",
                    "+1",
                    "0x10",
                    "nan",
                    "NaN",
                    "inf",
                    "-Infinity",
                    "1e999",
                    "true",
                    "false",
                    "null",
                    "tru",
                    "\"\"",
                    "\"text\"",
                    "\"\\u0041\"",
                    "\"\\u00e4\"",
                    "\"\\u20ac\"",
                    "\"\\ud83d\\ude00\"",
                    "\"\\ud83d\"",
                    "\"\\ud83dx\"",
                    "\"\\uZZZZ\"",
                    "\"\\n\\t\\b\\f\\r\\/\\\\\\\"\"",
                    "\"\\x\"",
                    "\"open",
                    "\"\u0001\"",
                    "\"\u00ff\"",
                    "{",
                    "}",
                    "[",
                    "]",
                    ",",
                    ":",
                    " ",
                    "\n",
                    "x",
                    "123456789012345678901234567890",
                    "[1,2,3]",
                    "{\"a\":1}",
                    "{\"1\":2}");

    private static final List<String> SETTINGS =
            List.of(
                    "cjson.encode_sparse_array(%s)",
                    "cjson.encode_max_depth(%s)",
                    "cjson.decode_max_depth(%s)",
                    "cjson.encode_number_precision(%s)",
                    "cjson.encode_invalid_numbers(%s)",
                    "cjson.decode_invalid_numbers(%s)",
                    "cjson.encode_keep_buffer(%s)");

    private static final List<String> SETTING_VALUES =
            List.of(
                    "",
                    "true",
                    "false",
                    "true,2,3",
                    "1",
                    "2",
                    "3",
                    "14",
                    "16",
                    "17",
                    "0",
                    "'null'",
                    "'x'",
                    "1,2,3,4");

    @Override
    public String name() {
        return "cjson";
    }

    @Override
    String program(Vocabulary vocabulary) {
        // Settings persist in the Lua state, so each program first restores the defaults.
        var program =
                new StringBuilder(
                        """
                        cjson.encode_sparse_array(false, 2, 10) cjson.encode_max_depth(1000)
                        cjson.decode_max_depth(1000) cjson.encode_number_precision(14)
                        cjson.encode_invalid_numbers(false) cjson.decode_invalid_numbers(true)
                        local log = {}
                        local function add(...) log[#log+1] = show(...) end
                        """);
        for (int i = vocabulary.random().nextInt(3); i > 0; i--) {
            program.append(
                    "add(pcall(function() return %s end))\n"
                            .formatted(
                                    vocabulary
                                            .pick(SETTINGS)
                                            .formatted(vocabulary.pick(SETTING_VALUES))));
        }
        for (int i = 1 + vocabulary.random().nextInt(4); i > 0; i--) {
            program.append(
                    vocabulary.oneIn(2)
                            ? "add(pcall(cjson.encode, %s))\n".formatted(value(vocabulary, 0))
                            : "add(pcall(cjson.decode, %s))\n"
                                    .formatted(quote(randomJson(vocabulary, 0))));
        }
        return program.append("return table.concat(log, '|')").toString();
    }

    private static String value(Vocabulary vocabulary, int depth) {
        if (depth > 3 || vocabulary.oneIn(2)) return vocabulary.pick(VALUES);
        return IntStream.range(0, vocabulary.random().nextInt(5))
                .mapToObj(_ ->
                        vocabulary
                                .pick(
                                        List.of(
                                                "%s",
                                                "%s",
                                                "x = %s",
                                                "[5] = %s",
                                                "[20] = %s",
                                                "[1.5] = %s",
                                                "['7'] = %s",
                                                "[-1] = %s",
                                                "[true] = %s"))
                                .formatted(value(vocabulary, depth + 1)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String randomJson(Vocabulary vocabulary, int depth) {
        if (depth > 3 || vocabulary.oneIn(3)) return vocabulary.pick(JSON_FRAGMENTS);
        var items = IntStream.range(0, vocabulary.random().nextInt(4));
        return switch (vocabulary.random().nextInt(5)) {
            case 0, 1 ->
                    items.mapToObj(_ -> randomJson(vocabulary, depth + 1))
                            .collect(Collectors.joining(",", "[", "]"));
            case 2, 3 ->
                    items.mapToObj(_ ->
                                    "\""
                                            + vocabulary.pick(List.of("a", "b", "1", ""))
                                            + "\": "
                                            + randomJson(vocabulary, depth + 1))
                            .collect(Collectors.joining(", ", "{", "}"));
            default -> vocabulary.pick(JSON_FRAGMENTS) + vocabulary.pick(JSON_FRAGMENTS);
        };
    }
}
