package hearsay.simulations.testkit.embedded;

import hearsay.node.config.ConfigException;
import java.util.regex.Pattern;

/// Turns a node's refusal to start into an error for the test that has configured it.
public final class ConfigErrors {
    /// Captures the directive and the reason from Redis' report, which begins with a banner.
    private static final Pattern REJECTED_LINE = Pattern.compile(">>> (.*)\\R(.*)");

    private ConfigErrors() {}

    /// Returns an exception whose message has the reason, and then Redis' report.
    public static IllegalArgumentException toArgumentError(ConfigException rejected) {
        var line = REJECTED_LINE.matcher(rejected.text());
        String reason =
                line.find() ? "%s is invalid: %s\n".formatted(line.group(1), line.group(2)) : "";
        return new IllegalArgumentException(reason + rejected.text().strip(), rejected);
    }
}
