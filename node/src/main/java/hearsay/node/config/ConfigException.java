package hearsay.node.config;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A rejected configuration, reported as the error reply to `CONFIG SET` or as the reason a node
/// fails to start. The message is Redis' own text, without the error code.
@SuppressWarnings("serial")
public final class ConfigException extends RuntimeException {

    private final String code;
    private final String reason;
    private final @Nullable DirectiveLine line;

    ConfigException(String text) {
        this(text, text, null);
    }

    ConfigException(String text, String reason, @Nullable DirectiveLine line) {
        this("ERR", text, reason, line);
    }

    private ConfigException(String code, String text, String reason, @Nullable DirectiveLine line) {
        super(text, null, false, false);
        this.code = code;
        this.reason = reason;
        this.line = line;
    }

    /// Returns the error that a change listener (see [Settings#onChange]) throws to reject a change
    /// and have it rolled back.
    public static ConfigException rejected(String reason) {
        return new ConfigException(reason);
    }

    static ConfigException loading() {
        String text = "Redis is loading the dataset in memory";
        return new ConfigException("LOADING", text, text, null);
    }

    /// Returns the error code that precedes the text in a reply: `ERR` or `LOADING`.
    public String code() {
        return code;
    }

    /// Returns the text without the heading, the line and the location of a fatal error.
    public String reason() {
        return reason;
    }

    /// Returns the line of a file that is refused, unless the error concerns several.
    public Optional<DirectiveLine> line() {
        return Optional.ofNullable(line);
    }

    /// Returns Redis' error text, never null.
    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
