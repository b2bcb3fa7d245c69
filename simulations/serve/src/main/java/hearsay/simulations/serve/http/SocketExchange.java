package hearsay.simulations.serve.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;

/// A request of the [HttpListener] with its response, in the JDK's type, which Hearsay's responses
/// and event streams write to. It has no context, filters or attributes.
final class SocketExchange extends HttpExchange {

    private final Socket socket;
    private final HttpRequestReader.Message request;
    private final OutputStream out;
    private final Headers responseHeaders = new Headers();
    private final Body body = new Body();
    private volatile int status = -1;
    private volatile boolean isChunked;

    SocketExchange(Socket socket, HttpRequestReader.Message request, OutputStream out) {
        this.socket = socket;
        this.request = request;
        this.out = out;
    }

    /// @param length 0 for a body of unknown length, and -1 for none
    @Override
    public void sendResponseHeaders(int code, long length) throws IOException {
        status = code;
        isChunked = length == 0 && request.isHttp11();
        if (isChunked) responseHeaders.set("Transfer-Encoding", "chunked");
        if (length != 0) responseHeaders.set("Content-Length", Long.toString(Math.max(0, length)));
        if (!request.keepsAlive()) responseHeaders.set("Connection", "close");
        var head = new StringBuilder("HTTP/1.1 " + code + (code < 400 ? " OK" : " Error") + "\r\n");
        responseHeaders.forEach((name, values) ->
                values.forEach(value -> head.append(name + ": " + value + "\r\n")));
        out.write(head.append("\r\n").toString().getBytes(ISO_8859_1));
    }

    @Override
    public OutputStream getResponseBody() {
        return body;
    }

    @Override
    public Headers getResponseHeaders() {
        return responseHeaders;
    }

    @Override
    public int getResponseCode() {
        return status;
    }

    @Override
    public String getRequestMethod() {
        return request.method();
    }

    @Override
    public URI getRequestURI() {
        return request.uri();
    }

    @Override
    public Headers getRequestHeaders() {
        return request.headers();
    }

    @Override
    public InputStream getRequestBody() {
        return request.body();
    }

    @Override
    public String getProtocol() {
        return request.isHttp11() ? "HTTP/1.1" : "HTTP/1.0";
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return (InetSocketAddress) socket.getRemoteSocketAddress();
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException _) {
            // The client has gone, which the next read shows.
        }
    }

    @Override
    public HttpContext getHttpContext() {
        throw new UnsupportedOperationException();
    }

    @Override
    public HttpPrincipal getPrincipal() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(String name, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setStreams(InputStream input, OutputStream output) {
        throw new UnsupportedOperationException();
    }

    private final class Body extends OutputStream {

        private final AtomicBoolean isClosed = new AtomicBoolean();

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0 || request.method().equals("HEAD")) return;
            if (isChunked) out.write((Integer.toHexString(length) + "\r\n").getBytes(ISO_8859_1));
            out.write(bytes, offset, length);
            if (isChunked) out.write("\r\n".getBytes(ISO_8859_1));
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        @Override
        public void close() throws IOException {
            if (isClosed.getAndSet(true)) return;
            if (isChunked) out.write("0\r\n\r\n".getBytes(ISO_8859_1));
            out.flush();
        }
    }
}
