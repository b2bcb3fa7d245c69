package hearsay.simulations.serve.http;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.web.HttpResponse;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Thrown to answer a request with an error status and a message for the user.
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;
    private final @Nullable String field;
    private @Nullable String skipReason;

    public ApiException(int status, String message) {
        this(status, null, message);
    }

    private ApiException(int status, @Nullable String field, String message) {
        super(message, null, false, false);
        this.status = status;
        this.field = field;
    }

    /// Returns status 400 for a field of the body or a query parameter.
    ///
    /// @param problem what is wrong and what was expected
    public static ApiException invalid(String field, String problem) {
        String prefix = field + ": ";
        return new ApiException(
                400, field, problem.startsWith(prefix) ? problem : prefix + problem);
    }

    /// Returns the result of a parser, or throws status 400 if it throws
    /// [IllegalArgumentException].
    public static <T> T validate(String field, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw invalid(field, String.valueOf(e.getMessage()));
        }
    }

    /// Returns status 400 for an error whose message starts with the field's name and a colon.
    public static ApiException ofMessage(IllegalArgumentException error, String defaultField) {
        String message = String.valueOf(error.getMessage());
        String prefix = message.split(": ", 2)[0];
        return invalid(prefix.matches("[\\w-]+") ? prefix : defaultField, message);
    }

    public static ApiException notFound(String message) {
        return new ApiException(404, message);
    }

    /// Returns status 409, for a valid request that the current state or a limit does not allow.
    public static ApiException conflict(String message) {
        return new ApiException(409, message);
    }

    /// Marks a request that fails only because the group runs a real server.
    public ApiException withSkipReason(String reason) {
        skipReason = reason;
        return this;
    }

    int status() {
        return status;
    }

    HttpResponse toResponse() {
        var json = new JsonObject().put("error", getMessage());
        if (field != null) json.put("field", field);
        if (skipReason != null) json.put("skipReason", skipReason);
        return HttpResponse.json(status, json.toString());
    }
}
