package hearsay.simulations.faults.text;

import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Formats the reply to a command as redis-cli prints it, without the secrets in it.
public final class ReplyText {

    /// Matches the commands whose text redis-cli prints without quotes.
    private static final Pattern RAW =
            Pattern.compile(
                    "(?i)\\s*(INFO|LOLWUT|CLUSTER\\s+(NODES|INFO)|CLIENT\\s+(LIST|INFO)|(MEMORY|LATENCY)\\s+DOCTOR)\\b");

    private static final Pattern PASSWORD_HASH = Pattern.compile("[0-9a-f]{16,}");
    private static final Pattern ACL = Pattern.compile("(?i)\\s*ACL\\b");
    private static final Pattern QUOTED_NAME = Pattern.compile(".*?\"([\\w-]+)\"");
    private static final Pattern PAIR = Pattern.compile("(.*?\"([\\w-]+)\" => ).*");
    private static final String REDACTED = CommandRedactor.REDACTED.strip();

    private ReplyText() {}

    public static String of(String command, Reply reply) {
        boolean isRaw = reply instanceof Reply.Bulk && RAW.matcher(command).lookingAt();
        String text = isRaw ? reply.text().strip() : reply.pretty();
        List<String> lines = new ArrayList<>();
        boolean isSecret = false;
        if (ACL.matcher(command).lookingAt())
            text = PASSWORD_HASH.matcher(text).replaceAll(REDACTED);
        for (String line : text.lines().toList()) {
            var pair = PAIR.matcher(line);
            if (isSecret) lines.add(line.replaceFirst("\".+\"$", REDACTED));
            else if (pair.matches() && isSecretSetting(pair.group(2)))
                lines.add(pair.group(1) + REDACTED);
            else lines.add(line);
            var name = QUOTED_NAME.matcher(line);
            isSecret = !isSecret && name.matches() && isSecretSetting(name.group(1));
        }
        return String.join("\n", lines);
    }

    private static boolean isSecretSetting(String name) {
        return CommandRedactor.isSecretKeyword(name) && !name.matches("(?i)AUTH2?|SETUSER");
    }
}
