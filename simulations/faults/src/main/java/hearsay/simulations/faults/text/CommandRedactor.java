package hearsay.simulations.faults.text;

import hearsay.node.config.ConfigTokenizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Formats commands for logs and reports, redacting anything that may be a password.
public final class CommandRedactor {

    /// Keywords after which all remaining arguments are redacted.
    private static final Set<String> SECRET_KEYWORDS =
            Set.of(
                    "AUTH",
                    "AUTH2",
                    "SETUSER",
                    "REQUIREPASS",
                    "MASTERAUTH",
                    "PRIMARYAUTH",
                    "AUTH-PASS",
                    "SENTINEL-PASS",
                    "TLS-KEY-FILE-PASS",
                    "TLS-CLIENT-KEY-FILE-PASS");

    public static final String REDACTED = " (redacted)";

    private CommandRedactor() {}

    static boolean isSecretKeyword(String arg) {
        return SECRET_KEYWORDS.contains(arg.toUpperCase(Locale.ROOT));
    }

    /// Returns a command line as it is, unless it contains a password.
    public static String ofLine(String line) {
        List<String> words = ConfigTokenizer.split(line.strip());
        if (words == null) words = List.of(line.strip().split("[\\s\"']+"));
        String redacted = of(words.toArray(String[]::new));
        return redacted.endsWith(REDACTED) ? redacted : line;
    }

    public static String of(String... args) {
        return String.join(" ", redact(List.of(args)));
    }

    public static List<String> redact(List<String> args) {
        for (int i = 0; i + 1 < args.size(); i++) {
            if (!isSecretKeyword(args.get(i))) continue;
            var shown = new ArrayList<>(args.subList(0, i + 1));
            shown.add(REDACTED.strip());
            return shown;
        }
        return args;
    }
}
