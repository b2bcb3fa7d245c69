package hearsay.simulations.console.web;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// Streams updates to one client, such as an open page.
///
/// Source: HTML Standard, "Server-sent events".
public final class EventStream {

    /// The start of the response, before its events.
    public static final HttpResponse HEAD = new HttpResponse(200, "text/event-stream", new byte[0]);

    private final OutputStream out;

    public EventStream(OutputStream out) {
        this.out = out;
    }

    /// Streams events until the page is closed, which is detected on the next write.
    public static void serve(HttpExchange exchange, PageServer.EventSource source)
            throws IOException {
        HEAD.addHeadersTo(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            source.stream(new EventStream(out));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @param name the event type
    /// @param data the payload, a single line
    /// @throws IOException if the page has disconnected
    public void send(String name, String data) throws IOException {
        out.write(("event: " + name + "\ndata: " + data + "\n\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /// Sends an event with an ID, which a client that reconnects repeats in `Last-Event-ID`.
    public void send(long id, String name, String data) throws IOException {
        out.write(("id: " + id + "\n").getBytes(StandardCharsets.UTF_8));
        send(name, data);
    }

    /// Sends a keep-alive comment, which detects a disconnected page.
    public void sendKeepAlive() throws IOException {
        out.write(":\n\n".getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
