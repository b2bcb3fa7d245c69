package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A command line in a pasted terminal session, which identifies the server that wrote the lines
/// below it.
///
/// @param line the line number, which distinguishes repetitions of a command
/// @param command the Redis command and its arguments; empty for other programs
record Prompt(int line, Optional<Address> server, List<String> command) {

    static final Prompt NONE = new Prompt(0, Optional.empty(), List.of());

    private static final int MAX_LENGTH = 1000;
    private static final int DEFAULT_PORT = 6379;
    private static final Pattern INTERACTIVE =
            Pattern.compile("(?:redis )?([^\\s>]+?:\\d{1,5})(?:\\[\\d+])?>(.*)");
    private static final Pattern CLIENT =
            Pattern.compile("(?:redis|valkey|keydb)-cli(?:\\.exe)?(?= |$)");
    private static final Pattern SHELL =
            Pattern.compile("(?:\\$|%|PS [^>]*+>|\\[[^]]*+][$#]|[\\w.-]++@[^$#%]*+[$#%])(?: .*|)");
    private static final Pattern BARE_COMMAND =
            Pattern.compile(
                    "(?i)[$#%>]? *+(cluster (?:nodes|shards|slots|info)|info(?: [a-z]++)?|config get \\S++"
                            + "|sentinel (?:masters|myid|(?:master|replicas|slaves|sentinels|ckquorum) \\S++)):?");
    private static final Set<String> COMMANDS = Set.of("cluster", "sentinel", "info", "config");

    static Optional<Prompt> parse(int line, String text) {
        // A web page may have joined the prompt and its output into one line.
        if (text.length() > MAX_LENGTH || text.contains(" connected")) return Optional.empty();
        Matcher interactive = INTERACTIVE.matcher(text);
        if (interactive.matches())
            return Optional.of(
                    new Prompt(
                            line,
                            Address.parse(interactive.group(1)),
                            tokenize(interactive.group(2))));
        Matcher client = CLIENT.matcher(text);
        if (client.find())
            return Optional.of(parseClientCommand(line, tokenize(text.substring(client.end()))));
        Matcher bare = BARE_COMMAND.matcher(text);
        if (bare.matches())
            return Optional.of(new Prompt(line, Optional.empty(), tokenize(bare.group(1))));
        return SHELL.matcher(text).matches()
                ? Optional.of(new Prompt(line, Optional.empty(), List.of()))
                : Optional.empty();
    }

    private static Prompt parseClientCommand(int line, List<String> args) {
        int start = 0;
        while (start < args.size() && !COMMANDS.contains(args.get(start).toLowerCase(Locale.ROOT)))
            start++;
        List<String> options = args.subList(0, start);
        Optional<String> host = option(options, "-h");
        Optional<String> port = option(options, "-p");
        Optional<Address> server =
                host.isEmpty() && port.isEmpty()
                        ? Optional.empty()
                        : Address.of(host.orElse("127.0.0.1"), port.orElse("" + DEFAULT_PORT));
        return new Prompt(line, server, args.subList(start, args.size()));
    }

    private static Optional<String> option(List<String> args, String name) {
        int index = args.indexOf(name);
        return index < 0 || index + 1 == args.size()
                ? Optional.empty()
                : Optional.of(args.get(index + 1));
    }

    private static List<String> tokenize(String text) {
        return Stream.of(text.split("[\\s\"']+", -1)).filter(token -> !token.isEmpty()).toList();
    }

    boolean isCommand(String name, String subcommand) {
        return command.size() >= 2
                && command.get(0).equalsIgnoreCase(name)
                && command.get(1).equalsIgnoreCase(subcommand);
    }

    /// Returns NAME of `SENTINEL REPLICAS NAME` and similar commands.
    Optional<String> masterName() {
        boolean hasName =
                Stream.of("replicas", "slaves", "sentinels")
                        .anyMatch(subcommand -> isCommand("sentinel", subcommand));
        return hasName && command.size() >= 3 ? Optional.of(command.get(2)) : Optional.empty();
    }
}
