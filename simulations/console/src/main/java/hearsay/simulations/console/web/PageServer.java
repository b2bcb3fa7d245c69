package hearsay.simulations.console.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// Serves the page on the loopback interface to requests that the [RequestGuard] accepts.
public final class PageServer implements AutoCloseable {

    /// The default port, used unless another process has taken it.
    static final int DEFAULT_PORT = 8379;

    private static final int MAX_BODY_BYTES = 1 << 20;

    /// A request handler. It may block, because each request runs on its own thread.
    @FunctionalInterface
    public interface RequestHandler {
        /// @throws IllegalArgumentException if the form is invalid; the message is shown to the
        ///   user
        HttpResponse handle(FormData form) throws IOException, InterruptedException;
    }

    /// A handler that streams events to a page for as long as it is open.
    @FunctionalInterface
    public interface EventSource {
        void stream(EventStream page) throws IOException, InterruptedException;
    }

    private final HttpServer server;
    private final RequestGuard guard;
    private boolean isPrivate;

    /// @param port the port to bind; 0 for any free port; empty for the default port or, if that is
    ///   taken, any free one
    /// @throws CommandFailedException if the port is taken or invalid
    public PageServer(Optional<Integer> port) throws IOException {
        server =
                port.isPresent()
                        ? LoopbackServer.bind(port.get())
                        : LoopbackServer.prefer(DEFAULT_PORT);
        guard = new RequestGuard(server.getAddress().getPort());
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    }

    /// Requires the token in every request, so that only those who know [#url] can use the page.
    /// Otherwise every local user can fetch the page, and the token in it.
    public PageServer requiringToken() {
        isPrivate = true;
        return this;
    }

    /// Returns the token that a page must send with state-changing requests.
    public String token() {
        return guard.token();
    }

    /// Returns the server's URL, such as `http://127.0.0.1:8379/`, with the token if the page needs
    /// it.
    public String url() {
        return "http://127.0.0.1:%s/%s"
                .formatted(server.getAddress().getPort(), isPrivate ? "?token=" + token() : "");
    }

    /// Registers a handler for read-only requests. The path is a prefix, except that `/` matches
    /// only itself.
    public PageServer get(String path, RequestHandler handler) {
        server.createContext(path, exchange -> serve(exchange, "GET", path.equals("/"), handler));
        return this;
    }

    /// Registers a handler for state-changing requests.
    public PageServer post(String path, RequestHandler handler) {
        server.createContext(path, exchange -> serve(exchange, "POST", true, handler));
        return this;
    }

    /// Registers a handler for server-sent events.
    public PageServer stream(String path, EventSource source) {
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        String rejection = rejectionReason(exchange, false);
                        if (rejection != null) error(exchange, 403, rejection).send(exchange);
                        else EventStream.serve(exchange, source);
                    }
                });
        return this;
    }

    public void start() {
        server.start();
    }

    private void serve(
            HttpExchange exchange, String method, boolean exactPath, RequestHandler handler)
            throws IOException {
        try (exchange) {
            handleRequest(exchange, method, exactPath, handler).send(exchange);
        }
    }

    private HttpResponse handleRequest(
            HttpExchange exchange, String method, boolean exactPath, RequestHandler handler)
            throws IOException {
        boolean isMutating = method.equals("POST");
        String rejection = rejectionReason(exchange, isMutating);
        if (rejection != null) return error(exchange, 403, rejection);
        String path = exchange.getRequestURI().getPath();
        if (exactPath && !path.equals(exchange.getHttpContext().getPath()))
            return error(exchange, 404, "There is nothing at " + path);
        if (!exchange.getRequestMethod().equals(method))
            return error(exchange, 405, path + " requires the method " + method);
        try {
            return handler.handle(new FormData(readForm(exchange, isMutating)));
        } catch (IllegalArgumentException e) {
            return error(exchange, 400, String.valueOf(e.getMessage()));
        } catch (CommandFailedException e) {
            return error(exchange, 409, e.text());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return error(exchange, 503, "The server is shutting down.");
        } catch (RuntimeException e) {
            return error(exchange, 500, "The server failed: " + e);
        }
    }

    private static HttpResponse error(HttpExchange exchange, int status, String reason) {
        boolean isNavigation =
                String.valueOf(exchange.getRequestHeaders().getFirst("Accept"))
                        .contains("text/html");
        return isNavigation
                ? HttpResponse.textError(status, reason)
                : HttpResponse.error(status, reason);
    }

    private @Nullable String rejectionReason(HttpExchange exchange, boolean isMutating) {
        if (isPrivate && !guard.hasToken(exchange))
            return "The token is missing or wrong. Open the whole address that the command printed.";
        return guard.rejectionReason(exchange.getRequestHeaders(), isMutating);
    }

    private static String readForm(HttpExchange exchange, boolean hasBody) throws IOException {
        if (hasBody)
            return new String(
                    exchange.getRequestBody().readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
        @Nullable String query = exchange.getRequestURI().getRawQuery();
        return query == null ? "" : query;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
