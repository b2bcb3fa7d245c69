package hearsay.simulations.simulator.run.syntax;

import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Merges the directives that have independent parts, so that setting one part keeps the others.
final class DirectiveParts {
    static final String BUFFER_LIMIT = "client-output-buffer-limit";
    private static final String RENAME = "rename-command";
    private static final Map<String, List<String>> STOCK_LIMITS =
            limitsOf(new StockConfig(ServerVersion.DEFAULT).get(BUFFER_LIMIT).orElseThrow());

    private DirectiveParts() {}

    /// Returns a stated value, completed by the parts of a weaker one, and else of the stock value.
    ///
    /// @param weaker empty if nothing else sets the directive
    static String merge(String name, String weaker, String stated) {
        return switch (name) {
            case BUFFER_LIMIT -> mergeLimits(weaker, stated);
            case RENAME ->
                    Stream.concat(otherRenames(weaker, stated), stated.lines())
                            .collect(Collectors.joining("\n"));
            default -> stated;
        };
    }

    /// Returns the lines that a node keeps of its own value, after those that are stated for all
    /// nodes.
    static String remainder(String name, String own, String stated) {
        return switch (name) {
            case BUFFER_LIMIT -> mergeLimits(own, stated);
            case RENAME -> otherRenames(own, stated).collect(Collectors.joining("\n"));
            default -> "";
        };
    }

    /// Returns the part of a value that stands where a template has a word.
    static Optional<String> partAt(String name, String value, String template, String word) {
        if (template.equals(word)) return Optional.of(value);
        if (!name.equals(BUFFER_LIMIT)) return Optional.empty();
        for (var limit : limitsOf(template).entrySet()) {
            int index = limit.getValue().indexOf(word);
            List<String> parts = limitsOf(value).getOrDefault(limit.getKey(), List.of());
            if (index >= 0 && index < parts.size()) return Optional.of(withUnit(parts.get(index)));
        }
        return Optional.empty();
    }

    /// Returns the hard limit of replicas, their soft limit and its seconds.
    static List<Long> replicaLimit(String value) {
        List<String> stock = STOCK_LIMITS.getOrDefault("replica", List.of());
        return limitsOf(value).getOrDefault("replica", stock).stream()
                .map(Quantities::parseBytes)
                .toList();
    }

    /// Returns whether a buffer limit leaves out some numbers of a class.
    static boolean isPartial(String limit) {
        return limitsOf(limit).values().stream().anyMatch(parts -> parts.size() < 3);
    }

    private static Stream<String> otherRenames(String weaker, String stated) {
        List<String> commands = stated.lines().map(DirectiveParts::commandOf).toList();
        return weaker.lines().filter(line -> !commands.contains(commandOf(line)));
    }

    private static String commandOf(String rename) {
        return rename.strip().split("\\s+", 2)[0].toLowerCase(Locale.ROOT);
    }

    /// A value that needs no completion, or that the server will refuse, stays as it is written.
    private static String mergeLimits(String weaker, String stated) {
        Map<String, List<String>> changes = limitsOf(stated);
        if (changes.isEmpty()
                || changes.containsValue(List.of())
                || (!isPartial(stated) && weaker.isEmpty())) return stated;
        List<String> lines = new ArrayList<>();
        STOCK_LIMITS.forEach((clientClass, stock) -> {
            List<String> kept = limitsOf(weaker).getOrDefault(clientClass, stock);
            List<String> parts = new ArrayList<>(changes.getOrDefault(clientClass, List.of()));
            if (parts.isEmpty() && kept.equals(stock)) return;
            for (int i = parts.size(); i < kept.size(); i++)
                parts.add(i < 2 ? withUnit(kept.get(i)) : kept.get(i));
            lines.add(clientClass + " " + String.join(" ", parts));
        });
        return String.join("\n", lines);
    }

    /// Returns the hard limit, the soft limit and its seconds by class, as far as a value has them.
    private static Map<String, List<String>> limitsOf(String value) {
        Map<String, List<String>> limits = new LinkedHashMap<>();
        List<String> parts = new ArrayList<>();
        for (String word : value.replaceAll("[\"']", "").strip().split("\\s+")) {
            String clientClass = word.toLowerCase(Locale.ROOT).replace("slave", "replica");
            if (clientClass.matches("normal|replica|pubsub")) {
                parts = new ArrayList<>();
                limits.put(clientClass, parts);
            } else if (limits.isEmpty()) break;
            else parts.add(word);
        }
        return limits;
    }

    private static String withUnit(String bytes) {
        return bytes.matches("\\d{1,18}") ? PlatformFormatter.size(Long.parseLong(bytes)) : bytes;
    }
}
