package hearsay.simulations.serve.http;

import hearsay.simulations.console.web.HttpResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An operation of the API.
///
/// @param path an OpenAPI path template, such as `/groups/{group}`
public record Endpoint(String method, String path, Handler handler) {

    /// A handler may block, because each request has its own thread.
    @FunctionalInterface
    public interface Handler {
        /// @return the response, or null if the handler has streamed one itself
        /// @throws ApiException to respond with an error
        @Nullable HttpResponse handle(Request request) throws IOException, InterruptedException;
    }

    /// Returns the path parameters if the path fits this endpoint's template.
    public Optional<Map<String, String>> match(String actualPath) {
        String[] expected = path.split("/", -1);
        String[] actual = actualPath.split("/", -1);
        if (expected.length != actual.length) return Optional.empty();
        var parameters = new LinkedHashMap<String, String>();
        for (int i = 0; i < expected.length; i++) {
            if (expected[i].startsWith("{"))
                parameters.put(expected[i].substring(1, expected[i].length() - 1), actual[i]);
            else if (!expected[i].equals(actual[i])) return Optional.empty();
        }
        return Optional.of(parameters);
    }
}
