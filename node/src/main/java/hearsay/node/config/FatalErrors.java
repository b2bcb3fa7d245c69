package hearsay.node.config;

import hearsay.node.version.ServerVersion;

/// The errors with which a server refuses its configuration.
public final class FatalErrors {

    private static final String HEADING =
            "\n*** FATAL CONFIG FILE ERROR (Redis " + ServerVersion.DEFAULT.number() + ") ***\n";

    private FatalErrors() {}

    /// Returns Redis' fatal error for a line, plus its location. Unlike Redis, it redacts
    /// passwords.
    public static ConfigException of(DirectiveLine line, String reason) {
        return of(line, reason, line.location());
    }

    static ConfigException of(DirectiveLine line, String reason, String location) {
        String details =
                """
                Reading the configuration file, at line %s
                >>> '%s'
                %s
                (%s)\
                """
                        .formatted(
                                line.number(),
                                ConfigLineRedactor.of(line.text()),
                                reason,
                                location);
        return new ConfigException(HEADING + details + "\n", reason, line);
    }

    static ConfigException of(String reason) {
        return new ConfigException(HEADING + reason + "\n", reason, null);
    }
}
