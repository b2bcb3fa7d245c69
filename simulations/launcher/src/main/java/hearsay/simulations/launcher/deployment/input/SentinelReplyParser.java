package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses the replies to SENTINEL MASTERS, MASTER, REPLICAS, SENTINELS and MYID.
final class SentinelReplyParser {

    private static final Set<String> FIELD_NAMES =
            Set.of("name", "ip", "port", "runid", "flags", "quorum");

    /// Patterns for the valid values of fields that affect the verdict. An entry with a missing
    /// line has a name instead of a value, and must be rejected.
    private static final Map<String, String> VALID_VALUES =
            Map.of(
                    "quorum", "\\d{1,9}",
                    "slave-priority", "\\d{1,9}",
                    "replica-priority", "\\d{1,9}",
                    "master-link-status", "ok|err",
                    "down-after-milliseconds", "\\d{1,12}",
                    "failover-timeout", "\\d{1,12}");

    private final ParsedInput input;
    private final Map<Optional<Address>, SentinelView> views = new HashMap<>();

    private SentinelReplyParser(ParsedInput input) {
        this.input = input;
    }

    static void parse(LineTokens tokens, ParsedInput input) {
        var parser = new SentinelReplyParser(input);
        for (int index = 0; index < tokens.size(); index++) {
            Prompt prompt = tokens.line(index).prompt();
            if (prompt.isCommand("sentinel", "myid")
                    && tokens.get(index).matches("\\p{XDigit}{40}")) {
                parser.view(prompt).ownId = tokens.get(index);
                tokens.consume(index, index + 1);
            } else if (tokens.get(index).equals("name") && tokens.get(index + 2).equals("ip")) {
                Fields entry = Fields.read(tokens, index, FIELD_NAMES);
                if (parser.add(entry, prompt)) tokens.consume(index, entry.end());
            }
        }
    }

    private boolean add(Fields entry, Prompt prompt) {
        Optional<Member.Role> role = parseRole(List.of(entry.get("flags").split(",", -1)));
        boolean isValid =
                role.isPresent()
                        && Address.of(entry.get("ip"), entry.get("port")).isPresent()
                        && entry.values().entrySet().stream()
                                .allMatch(field ->
                                        field.getValue()
                                                .matches(
                                                        VALID_VALUES.getOrDefault(
                                                                field.getKey(), ".*+")));
        if (!isValid) return false;
        input.countEntry();
        Optional<String> masterName =
                role.get() == Member.Role.MASTER
                        ? Optional.of(entry.get("name"))
                        : prompt.masterName();
        view(prompt).entries.add(new SentinelView.Entry(role.get(), masterName, entry.values()));
        return true;
    }

    private static Optional<Member.Role> parseRole(List<String> flags) {
        if (flags.contains("sentinel")) return Optional.of(Member.Role.SENTINEL);
        if (flags.contains("slave") || flags.contains("replica"))
            return Optional.of(Member.Role.REPLICA);
        return flags.contains("master") || flags.contains("primary")
                ? Optional.of(Member.Role.MASTER)
                : Optional.empty();
    }

    private SentinelView view(Prompt prompt) {
        return views.computeIfAbsent(
                prompt.server(),
                server -> {
                    var view = new SentinelView(false, server);
                    input.sentinelViews.add(view);
                    return view;
                });
    }
}
