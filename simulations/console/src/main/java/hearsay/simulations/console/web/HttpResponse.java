package hearsay.simulations.console.web;

import com.sun.net.httpserver.HttpExchange;
import hearsay.simulations.console.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/// An HTTP response.
///
/// @param status the HTTP status code
/// @param contentType the content type, including the charset
public record HttpResponse(int status, String contentType, byte[] content) {

    private static final String JSON = "application/json; charset=utf-8";

    public static HttpResponse json(String text) {
        return json(200, text);
    }

    public static HttpResponse json(int status, String text) {
        return new HttpResponse(status, JSON, text.getBytes(StandardCharsets.UTF_8));
    }

    public static HttpResponse html(String text) {
        return new HttpResponse(
                200, "text/html; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    public static HttpResponse text(String text) {
        return new HttpResponse(
                200, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns a response that reports the result of a user's action.
    public static HttpResponse message(String text) {
        return json(new JsonObject().put("said", text).toString());
    }

    /// Returns an error response with a message for the user.
    public static HttpResponse error(int status, String reason) {
        return json(status, new JsonObject().put("error", reason).toString());
    }

    /// Returns an error for a person who has opened an address, and not for a script.
    static HttpResponse textError(int status, String reason) {
        return new HttpResponse(
                status, "text/plain; charset=utf-8", reason.getBytes(StandardCharsets.UTF_8));
    }

    /// Passes on the headers. A response must not be cached, framed or taken for another type.
    public void addHeadersTo(BiConsumer<String, String> headers) {
        headers.accept("Content-Type", contentType);
        headers.accept("Cache-Control", "no-store");
        headers.accept("X-Content-Type-Options", "nosniff");
        headers.accept("X-Frame-Options", "DENY");
    }

    public void send(HttpExchange exchange) throws IOException {
        addHeadersTo(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(status, content.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(content);
        }
    }
}
