package hearsay.simulations.serve.http;

import hearsay.simulations.console.web.EventStream;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.PageServer;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTTP request, with the methods that send its response.
public final class Exchange {

    private static final Pattern ILLEGAL_IN_URL = Pattern.compile("[^\\w%/?:@!$&'()*+,;=.~-]");

    private final HttpConnection connection;
    private final HttpRequest request;
    private final byte[] body;
    private final HttpHeaders responseHeaders = new DefaultHttpHeaders();
    private boolean hasResponded;

    Exchange(HttpConnection connection, HttpRequest request, byte[] body) {
        this.connection = connection;
        this.request = request;
        this.body = body;
    }

    /// Returns a stand-in, with which a malformed request can be answered.
    static Exchange unreadable(HttpConnection connection) {
        return new Exchange(
                connection,
                new DefaultHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, "/"),
                new byte[0]);
    }

    String method() {
        return request.method().name();
    }

    /// Accepts characters that should have been percent-encoded, such as those of a hash tag.
    URI uri() {
        String encoded =
                ILLEGAL_IN_URL
                        .matcher(request.uri())
                        .replaceAll(match ->
                                "%" + HexFormat.of().toHexDigits((byte) match.group().charAt(0)));
        try {
            var uri = new URI(encoded);
            if (uri.getPath() != null) return uri;
        } catch (URISyntaxException _) {
            // The message below says more than the parser's.
        }
        throw Fields.mismatch(
                "url", "a path such as /groups, with %25 for a percent sign", request.uri());
    }

    public @Nullable String header(String name) {
        return request.headers().get(name);
    }

    byte[] body() {
        return body;
    }

    void setResponseHeader(String name, String value) {
        responseHeaders.set(name, value);
    }

    boolean hasResponded() {
        return hasResponded;
    }

    boolean keepsAlive() {
        return isHttp11() && HttpUtil.isKeepAlive(request);
    }

    /// HTTP/1.0 has no chunks.
    private boolean isHttp11() {
        return request.protocolVersion().equals(HttpVersion.HTTP_1_1);
    }

    void send(HttpResponse response) throws IOException {
        var head = headOf(response);
        HttpUtil.setContentLength(head, response.content().length);
        byte[] content =
                request.method().equals(HttpMethod.HEAD) ? new byte[0] : response.content();
        connection.write(
                new DefaultFullHttpResponse(
                        head.protocolVersion(),
                        head.status(),
                        Unpooled.wrappedBuffer(content),
                        head.headers(),
                        EmptyHttpHeaders.INSTANCE));
    }

    /// Streams events until the source ends or the client has gone.
    public void stream(PageServer.EventSource source) throws IOException, InterruptedException {
        var head = headOf(EventStream.HEAD);
        HttpUtil.setTransferEncodingChunked(head, isHttp11());
        connection.write(head);
        try {
            source.stream(
                    new EventStream(
                            new ByteArrayOutputStream() {
                                @Override
                                public void flush() throws IOException {
                                    connection.write(
                                            new DefaultHttpContent(
                                                    Unpooled.wrappedBuffer(toByteArray())));
                                    reset();
                                }
                            }));
        } finally {
            connection.write(LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }

    private DefaultHttpResponse headOf(HttpResponse response) {
        hasResponded = true;
        response.addHeadersTo(this::setResponseHeader);
        var head =
                new DefaultHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(response.status()),
                        responseHeaders);
        HttpUtil.setKeepAlive(head, keepsAlive());
        return head;
    }
}
