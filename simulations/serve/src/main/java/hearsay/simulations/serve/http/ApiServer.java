package hearsay.simulations.serve.http;

import hearsay.simulations.console.web.FormData;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.RequestGuard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Serves [Endpoint]s on the loopback interface to programs that know the token.
///
/// A web page can make the user's browser send requests to loopback. They are refused by their
/// `Origin` header or, after DNS rebinding, by their `Host` header, even if the token has leaked.
public final class ApiServer implements AutoCloseable {

    public static final int MAX_BODY_BYTES = 1 << 20;

    private static final String BEARER = "Bearer ";

    private final HttpListener server;
    private final RequestGuard guard;
    private final List<Endpoint> endpoints;

    /// Starts serving.
    ///
    /// @param port 0 for any free port
    public ApiServer(int port, List<Endpoint> endpoints) throws IOException {
        this.endpoints = endpoints;
        server = new HttpListener(port);
        guard = new RequestGuard(server.port());
        server.start(this::serve);
    }

    /// Returns the base URL, without a trailing slash.
    public String url() {
        return "http://127.0.0.1:" + server.port();
    }

    public String token() {
        return guard.token();
    }

    private void serve(Exchange exchange) throws IOException {
        var response = respond(exchange);
        if (response != null && !exchange.hasResponded()) exchange.send(response);
    }

    private @Nullable HttpResponse respond(Exchange exchange) {
        try {
            authorize(exchange);
            return dispatch(exchange);
        } catch (ApiException e) {
            if (e.status() == 401) exchange.setResponseHeader("WWW-Authenticate", "Bearer");
            return e.toResponse();
        } catch (InterruptedException _) {
            return HttpResponse.error(503, "The server is shutting down.");
        } catch (IOException e) {
            return HttpResponse.error(500, "The server failed: " + e);
        } catch (RuntimeException | LinkageError e) {
            e.printStackTrace();
            return HttpResponse.error(500, "The server failed: " + e);
        }
    }

    private void authorize(Exchange exchange) {
        if (!guard.isOwnHost(exchange.header("Host")))
            throw new ApiException(403, "The Host header is not this server's. Use " + url());
        if (exchange.header("Origin") != null)
            throw new ApiException(
                    403, "Requests from web pages are refused. Send no Origin header.");
        String authorization = exchange.header("Authorization");
        if (authorization == null
                || !authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                || !guard.matchesToken(authorization.substring(BEARER.length()).strip()))
            throw new ApiException(
                    401,
                    "The token is missing or wrong. Send the one that `hearsay serve` printed, as"
                            + " 'Authorization: Bearer TOKEN'.");
    }

    private @Nullable HttpResponse dispatch(Exchange exchange)
            throws IOException, InterruptedException {
        String path = exchange.uri().getPath();
        var allowedMethods = new ArrayList<String>();
        for (var endpoint : endpoints) {
            var parameters = endpoint.match(path);
            if (parameters.isEmpty()) continue;
            if (endpoint.method().equals(exchange.method()))
                return endpoint.handler()
                        .handle(new Request(parameters.get(), readFields(exchange), exchange));
            allowedMethods.add(endpoint.method());
        }
        if (allowedMethods.isEmpty())
            throw ApiException.notFound(
                    "There is nothing at " + path + ". GET /openapi.json describes the API.");
        exchange.setResponseHeader("Allow", String.join(", ", allowedMethods));
        throw new ApiException(
                405, path + " requires the method " + String.join(" or ", allowedMethods) + ".");
    }

    private static Fields readFields(Exchange exchange) {
        var query = readQuery(exchange.uri().getRawQuery());
        if (!exchange.method().equals("POST")) return new Fields(query);
        for (String name : query.keySet())
            throw ApiException.invalid(name, "expected in the JSON body, but was in the URL");
        return new Fields(JsonReader.readObject(exchange.body()));
    }

    private static Map<String, @Nullable Object> readQuery(@Nullable String rawQuery) {
        var parameters = new LinkedHashMap<String, @Nullable Object>();
        if (rawQuery == null) return parameters;
        for (String part : rawQuery.split("&", -1))
            if (!part.isEmpty() && !part.contains("=")) throw Fields.missing(part, "a value");
        var form = ApiException.validate("query", () -> new FormData(rawQuery));
        for (String name : form.names()) {
            List<String> values = form.values(name);
            if (values.size() > 1) throw Fields.mismatch(name, "one value", values);
            parameters.put(name, values.getFirst());
        }
        return parameters;
    }

    @Override
    public void close() {
        server.close();
    }
}
