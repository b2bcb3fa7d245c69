package hearsay.simulations.launcher.command;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/// Writes a drawn redis.conf or sentinel.conf with its includes. All strings are byte strings.
final class DrawnConfig {

    private static final List<String> SECRETS =
            Stream.concat(
                            Stream.of(
                                            "plain",
                                            "blue\u2013heron",
                                            "heron\uff01",
                                            "gr\u00fcn",
                                            "a b",
                                            "#1",
                                            "\u201cquoted\u201d",
                                            "it's",
                                            "say\"so",
                                            "back\\slash",
                                            "no\u00a0break",
                                            "tab\there",
                                            "zero\u200bwidth",
                                            "\ud83d\udd11",
                                            "$HOME")
                                    .map(ByteStrings::of),
                            Stream.of("gr\u00fcn", "\u00ff\u00fe\u0080"))
                    .toList();
    private static final List<String> SETTINGS =
            List.of(
                    "hz 2%d",
                    "maxmemory %d5mb",
                    "timeout %d00",
                    "repl-timeout 6%d",
                    "save 90%d 1",
                    "save \"30%d 10\"",
                    "slave-priority %d",
                    "repl-backlog-size 1%dMB",
                    "tcp-keepalive %d",
                    "client-output-buffer-limit pubsub 3%dmb 8mb 60",
                    "min-slaves-max-lag 1%d",
                    "list-max-ziplist-size 1%d",
                    "save \"\"",
                    "appendonly YES",
                    "notify-keyspace-events 'KEA'",
                    "rename-command FLUSHALL \"\"",
                    "databases 1%d");
    private static final List<String> SENTINEL_SETTINGS =
            List.of(
                    "down-after-milliseconds shop 1%d000",
                    "failover-timeout shop 9%d000",
                    "parallel-syncs shop 1%d",
                    "DOWN-AFTER-MILLISECONDS \"shop\" '2%d000'",
                    "failover-timeout shop 4%d000ms");
    private static final List<String> MISTAKES =
            List.of(
                    "hz 10 # was 5",
                    "maxmemroy 1gb",
                    "requirepass \"open",
                    "hz \"1\"0",
                    "port many",
                    "include missing.conf",
                    "daemonize perhaps",
                    "hz\u00c2\u00a010",
                    "include a b",
                    "user bad on secret",
                    "logfile a b",
                    "aclfile missing.acl",
                    "cluster-enabled maybe");
    private static final List<String> SENTINEL_MISTAKES =
            List.of(
                    "sentinel down-after-milliseconds shop 12000 # raised from 2000",
                    "sentinel down-after-milliseconds other 5000",
                    "sentinel failover-timeout shop 0",
                    "sentinel monitor shop 127.0.0.1 1 1",
                    "sentinel down-after shop 5000");

    private final SplittableRandom random;
    private final Path directory;
    private final boolean isSentinel;
    private final boolean hasAclFile;
    private int nameCount;

    DrawnConfig(SplittableRandom random, Path directory, boolean isSentinel) {
        this.random = random;
        this.directory = directory;
        this.isSentinel = isSentinel;
        hasAclFile = !isSentinel && random.nextInt(4) == 0;
    }

    /// Returns every value that `requirepass` can have, as text.
    static List<String> passwords() {
        return Stream.concat(Stream.of(""), SECRETS.stream().map(ByteStrings::toText)).toList();
    }

    /// @param start the lines that the file begins with
    Path write(List<String> start) throws IOException {
        List<String> lines = new ArrayList<>(start);
        if (hasAclFile) {
            List<String> users = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) users.add(user(UnaryOperator.identity()));
            write("users.acl", users);
            lines.add("aclfile users.acl");
        }
        lines.addAll(body(0));
        return write(isSentinel ? "sentinel.conf" : "redis.conf", lines);
    }

    private List<String> body(int depth) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = random.nextInt(1, 7); i > 0; i--) {
            int kind = random.nextInt(60);
            if (kind < 1)
                lines.add(
                        pick(
                                isSentinel && random.nextBoolean()
                                        ? SENTINEL_MISTAKES
                                        : MISTAKES.subList(0, isSentinel ? 9 : MISTAKES.size())));
            else if (kind < 13 && depth < 2)
                lines.add(pick(List.of("include ", "INCLUDE\t")) + include(depth));
            else if (kind < 22)
                lines.add(
                        pick(List.of("", "  # ", "#hz 99 \""))
                                .replaceAll(
                                        "(?<=[ \"])$", Matcher.quoteReplacement(pick(SECRETS))));
            else if (isSentinel)
                lines.add("sentinel " + pick(SENTINEL_SETTINGS).formatted(random.nextInt(10)));
            else if (kind < 28)
                lines.add(pick(List.of("requirepass ", "RequirePass\t")) + quote(pick(SECRETS)));
            else if (kind < 36 && !hasAclFile) lines.add(user(this::quote));
            else
                lines.add(
                        pick(List.of("", " ", "\t"))
                                + pick(SETTINGS).formatted(random.nextInt(10)));
        }
        return lines;
    }

    private String include(int depth) throws IOException {
        String folder = pick(List.of("conf", "my conf")) + ++nameCount;
        for (String name : List.of("b.conf", "a.conf", ".hidden.conf", "B.conf", "sub/c.conf"))
            if (name.equals("b.conf") || random.nextInt(3) == 0)
                write(folder + "/" + name, body(depth + 1));
        String prefix = pick(List.of("", "./", directory + "/"));
        return '"'
                + prefix
                + folder
                + "/"
                + pick(List.of(
                                "b.conf",
                                "*.conf",
                                "*",
                                "[!a].conf",
                                "[a-b].conf",
                                "?.conf",
                                "*/c.conf",
                                ".h*.conf",
                                "none-*.conf"))
                        .replaceFirst(
                                "^\\*/",
                                Files.exists(directory.resolve(folder + "/sub")) ? "*/" : "*")
                + '"';
    }

    private String user(UnaryOperator<String> quoting) {
        String pattern = pick(SECRETS).replaceAll("[ \t]", "_");
        return "user u%s on %s %s &* %s"
                .formatted(
                        ++nameCount,
                        quoting.apply(">" + pick(SECRETS)),
                        quoting.apply("~" + pattern + ":*"),
                        pick(List.of("+@all", "+get  +set", "+@read (~other:* +set)")));
    }

    private String quote(String word) {
        return switch (random.nextInt(4)) {
            case 0 -> ConfigTokenizer.quote(word);
            case 1 -> "'" + word.replace("'", "\\'") + "'";
            case 2 -> '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            default -> word;
        };
    }

    private Path write(String name, List<String> lines) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        String end = pick(List.of("\n", "\n", "\r\n"));
        String last = random.nextInt(12) == 0 ? "" : end;
        return Files.write(file, ByteStrings.toBytes(String.join(end, lines) + last));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
