package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses a sentinel.conf, or several that follow each other.
final class SentinelConfParser {

    private static final int DEFAULT_PORT = 26_379;

    /// Directives that occur once per file, so that a repetition starts the next file.
    private static final Set<String> UNIQUE_DIRECTIVES =
            Set.of("port", "bind", "myid", "announce-ip", "monitor");

    private final ParsedInput input;
    private final Set<String> seenInFile = new HashSet<>();
    private final List<List<String>> directives = new ArrayList<>();

    private SentinelConfParser(ParsedInput input) {
        this.input = input;
    }

    static void parse(List<Line> lines, ParsedInput input) {
        var parser = new SentinelConfParser(input);
        for (Line line : lines) {
            List<String> tokens = tokenize(line.rest());
            if (tokens.size() < 2 || line.isComment()) continue;
            boolean isSentinel = tokens.getFirst().equalsIgnoreCase("sentinel");
            List<String> directive =
                    new ArrayList<>(tokens.subList(isSentinel ? 1 : 0, tokens.size()));
            directive.set(0, directive.getFirst().toLowerCase(Locale.ROOT));
            if (isSentinel
                    ? !isValid(directive)
                    : !directive.getFirst().matches("port|tls-port|bind")) continue;
            parser.add(directive);
            if (isSentinel) line.consume();
        }
        parser.endFile();
    }

    private static List<String> tokenize(String text) {
        int comment = text.indexOf(" #");
        return LineTokens.splitFields(comment < 0 ? text : text.substring(0, comment));
    }

    private static boolean isValid(List<String> tokens) {
        int size = tokens.size();
        return switch (tokens.getFirst()) {
            case "monitor" -> size == 5 && hasAddress(tokens) && tokens.get(4).matches("\\d{1,9}");
            case "known-replica", "known-slave" -> size == 4 && hasAddress(tokens);
            case "known-sentinel" -> (size == 4 || size == 5) && hasAddress(tokens);
            case "down-after-milliseconds", "failover-timeout", "parallel-syncs" ->
                    size == 3 && tokens.get(2).matches("\\d{1,12}");
            case "myid", "announce-ip", "announce-port" -> size == 2;
            case "auth-pass",
                    "auth-user",
                    "sentinel-user",
                    "sentinel-pass",
                    "config-epoch",
                    "leader-epoch",
                    "current-epoch",
                    "resolve-hostnames",
                    "announce-hostnames",
                    "deny-scripts-reconfig",
                    "notification-script",
                    "client-reconfig-script",
                    "rename-command",
                    "master-reboot-down-after-period",
                    "primary-reboot-down-after-period" ->
                    true;
            default -> false;
        };
    }

    private static boolean hasAddress(List<String> tokens) {
        return Address.of(tokens.get(2), tokens.get(3)).isPresent();
    }

    private void add(List<String> directive) {
        String name = directive.getFirst();
        String key = name.equals("monitor") ? name + " " + directive.get(1) : name;
        if (UNIQUE_DIRECTIVES.contains(name) && !seenInFile.add(key) && hasMonitor()) {
            endFile();
            seenInFile.add(key);
        }
        input.countEntry();
        directives.add(directive);
        if (name.equals("monitor")) seenInFile.add(name);
    }

    private boolean hasMonitor() {
        return seenInFile.contains("monitor");
    }

    private void endFile() {
        var view = new SentinelView(true, Optional.empty());
        view.ownPort = DEFAULT_PORT;
        Map<String, Map<String, String>> masters = new HashMap<>();
        Map<String, String> ownSettings = new HashMap<>();
        for (List<String> tokens : directives) {
            String name = tokens.size() > 1 ? tokens.get(1) : "";
            Map<String, String> master = masters.computeIfAbsent(name, _ -> new HashMap<>());
            switch (tokens.getFirst()) {
                case "monitor" -> {
                    master.putAll(
                            Map.of(
                                    "ip",
                                    tokens.get(2),
                                    "port",
                                    tokens.get(3),
                                    "quorum",
                                    tokens.get(4)));
                    view.entries.add(
                            new SentinelView.Entry(Member.Role.MASTER, Optional.of(name), master));
                }
                case "down-after-milliseconds", "failover-timeout", "parallel-syncs" ->
                        master.put(tokens.getFirst(), tokens.get(2));
                case "known-replica", "known-slave" ->
                        view.entries.add(knownEntry(Member.Role.REPLICA, tokens));
                case "known-sentinel" -> view.entries.add(knownEntry(Member.Role.SENTINEL, tokens));
                case "bind" ->
                        ownSettings.put("bind", identifyingHost(tokens.subList(1, tokens.size())));
                default -> ownSettings.put(tokens.getFirst(), name);
            }
        }
        view.ownId = ownSettings.getOrDefault("myid", "");
        view.ownHost =
                ownSettings.getOrDefault("announce-ip", ownSettings.getOrDefault("bind", ""));
        for (String directive : List.of("tls-port", "port", "announce-port"))
            Address.of("", ownSettings.getOrDefault(directive, ""))
                    .filter(address -> address.port() > 0)
                    .ifPresent(address -> view.ownPort = address.port());
        if (!view.entries.isEmpty()) input.sentinelViews.add(view);
        directives.clear();
        seenInFile.clear();
    }

    private static SentinelView.Entry knownEntry(Member.Role role, List<String> tokens) {
        String id = tokens.size() > 4 ? tokens.get(4) : "";
        return new SentinelView.Entry(
                role,
                Optional.of(tokens.get(1)),
                Map.of("ip", tokens.get(2), "port", tokens.get(3), "runid", id));
    }

    /// Wildcards and loopback addresses are the same on every machine, so they identify none.
    private static String identifyingHost(List<String> binds) {
        return binds.stream()
                .map(bind -> bind.startsWith("-") ? bind.substring(1) : bind)
                .filter(host -> !host.matches("0\\.0\\.0\\.0|\\*|::\\*?"))
                .filter(host -> !new Address(host, 0).isLocalhost())
                .findFirst()
                .orElse("");
    }
}
