package hearsay.simulations.launcher.deployment.input;

import hearsay.client.connection.Reply;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.DirectiveRole;
import hearsay.simulations.launcher.deployment.config.Login;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats the replies to CONFIG GET and ACL LIST for a transcript, which may be saved and shared.
/// Passwords are replaced so that equal ones stay equal, and irrelevant directives are left out.
final class SettingsTranscript {

    private static final Pattern PASSWORD_HASH = Pattern.compile("(?<= )#(\\p{XDigit}{64})\\b");

    /// The stand-in for each password, by its SHA-256, which is all that ACL LIST shows.
    private final Map<String, String> standIns = new HashMap<>();

    String formatDirectives(List<Reply> pairs) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            String name = ConfigLine.reported(pairs.get(i).text(), "", "").name();
            String value = pairs.get(i + 1).text();
            Optional<DirectiveRole.Kind> kind = DirectiveRole.of(name).map(DirectiveRole::kind);
            if (kind.isEmpty()) values.put(name, "(not shown)");
            else if (name.matches("requirepass|masterauth") && !value.isEmpty())
                values.put(name, standIn(Login.hash(value)));
            else if (kind.get() != DirectiveRole.Kind.IRRELEVANT) values.put(name, value);
        }
        var text = new StringBuilder();
        int number = 0;
        for (Map.Entry<String, String> entry : values.entrySet())
            text.append(
                    "%s# %s => %s\n"
                            .formatted(
                                    ++number,
                                    ConfigLine.quote(entry.getKey()),
                                    ConfigLine.quote(entry.getValue())));
        return text.toString().strip();
    }

    String formatUsers(List<Reply> users) {
        return users.stream()
                .map(user ->
                        PASSWORD_HASH
                                .matcher(user.text())
                                .replaceAll(hash -> ">" + standIn(hash.group(1))))
                .map(ConfigLine::quote)
                .collect(Collectors.joining("\n"));
    }

    private synchronized String standIn(String hash) {
        return standIns.computeIfAbsent(hash, _ -> "password-" + (standIns.size() + 1));
    }
}
