package hearsay.simulations.serve.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.Headers;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the requests of one connection. It throws [ApiException] for one that is malformed.
///
/// Source: RFC 9112.
final class HttpRequestReader {

    /// Limit for the request line and headers together.
    static final int MAX_HEAD_BYTES = 64 << 10;

    /// Up to this much of a refused request is read, so that its sender gets the error instead of a
    /// connection reset.
    private static final int MAX_DISCARDED_BYTES = 64 << 20;

    private static final Pattern REQUEST_LINE =
            Pattern.compile("([A-Za-z]+) (.+) HTTP/1\\.([01])", Pattern.DOTALL);
    private static final Pattern HEADER = Pattern.compile("([\\w!#$%&'*+.^`|~-]+):([^\r]*)");
    private static final Pattern ILLEGAL_IN_URL = Pattern.compile("[^\\w%/?:@!$&'()*+,;=.~-]");

    /// @param isHttp11 false for HTTP/1.0, which has no chunks
    record Message(String method, URI uri, boolean isHttp11, Headers headers, InputStream body) {

        /// Returns a stand-in, with which a malformed request can be answered.
        static Message unreadable() {
            return new Message(
                    "GET", URI.create("/"), false, new Headers(), InputStream.nullInputStream());
        }

        boolean keepsAlive() {
            return isHttp11 && !"close".equalsIgnoreCase(headers.getFirst("Connection"));
        }
    }

    private final BufferedInputStream in;
    private final OutputStream out;
    private int headBytes;

    /// @param out receives the answer to `Expect: 100-continue`
    HttpRequestReader(BufferedInputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    /// Waits for the first byte of a request, and returns false if the client has closed instead.
    boolean awaitRequest() throws IOException {
        int next;
        do {
            in.mark(1);
            next = in.read();
        } while (next == '\r' || next == '\n');
        in.reset();
        return next >= 0;
    }

    Message read() throws IOException {
        headBytes = 0;
        try {
            var start = REQUEST_LINE.matcher(readLine());
            if (!start.matches())
                throw ApiException.invalid(
                        "request", "expected a line such as 'GET /groups HTTP/1.1'");
            Headers headers = readHeaders();
            return new Message(
                    start.group(1),
                    parseUri(start.group(2)),
                    start.group(3).equals("1"),
                    headers,
                    new ByteArrayInputStream(readBody(headers)));
        } catch (SocketTimeoutException _) {
            throw new ApiException(
                    408, "The rest of the request did not arrive. Check its Content-Length.");
        }
    }

    void discardInput() throws IOException {
        in.skipNBytes(MAX_DISCARDED_BYTES);
    }

    /// Accepts characters that should have been percent-encoded.
    private static URI parseUri(String target) {
        String encoded =
                ILLEGAL_IN_URL
                        .matcher(target)
                        .replaceAll(match ->
                                "%" + HexFormat.of().toHexDigits((byte) match.group().charAt(0)));
        try {
            var uri = new URI(encoded);
            if (uri.getPath() != null) return uri;
        } catch (URISyntaxException _) {
            // The message below says more than the parser's.
        }
        throw Fields.mismatch("url", "a path such as /groups, with %25 for a percent sign", target);
    }

    private Headers readHeaders() throws IOException {
        var headers = new Headers();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            var header = HEADER.matcher(line);
            if (!header.matches())
                throw ApiException.invalid("request", "expected headers of the form 'Name: value'");
            headers.add(header.group(1), header.group(2).strip());
        }
        return headers;
    }

    private byte[] readBody(Headers headers) throws IOException {
        if ("100-continue".equalsIgnoreCase(headers.getFirst("Expect"))) {
            out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
            out.flush();
        }
        List<String> lengths = headers.getOrDefault("Content-Length", List.of());
        List<String> encodings = headers.getOrDefault("Transfer-Encoding", List.of());
        if (lengths.size() + encodings.size() > 1)
            throw ApiException.invalid(
                    "request", "expected one Content-Length or one Transfer-Encoding");
        if (!lengths.isEmpty())
            return readBytes(parseLength("Content-Length", lengths.getFirst(), 10), 0);
        if (encodings.isEmpty()) return new byte[0];
        if (!encodings.getFirst().equalsIgnoreCase("chunked"))
            throw Fields.mismatch("Transfer-Encoding", "chunked", encodings.getFirst());
        return readChunks();
    }

    private byte[] readChunks() throws IOException {
        var body = new ByteArrayOutputStream();
        while (true) {
            headBytes = 0;
            long length = parseLength("body", readLine().split(";", 2)[0].strip(), 16);
            if (length == 0) break;
            body.write(readBytes(length, body.size()));
            if (!readLine().isEmpty())
                throw ApiException.invalid("body", "a chunk is longer than its size");
        }
        var _ = readHeaders();
        return body.toByteArray();
    }

    private static long parseLength(String field, String text, int radix) {
        if (text.matches(radix == 10 ? "[0-9]{1,15}" : "\\p{XDigit}{1,15}"))
            return Long.parseLong(text, radix);
        throw Fields.mismatch(field, "a number of bytes", text);
    }

    private byte[] readBytes(long length, int earlierBytes) throws IOException {
        if (earlierBytes + length > ApiServer.MAX_BODY_BYTES)
            throw ApiException.invalid(
                    "body", "expected at most " + ApiServer.MAX_BODY_BYTES + " bytes");
        byte[] bytes = in.readNBytes((int) length);
        if (bytes.length < length) throw incomplete();
        return bytes;
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) throw incomplete();
            if (++headBytes > MAX_HEAD_BYTES)
                throw ApiException.invalid(
                        "request",
                        "expected at most " + MAX_HEAD_BYTES + " bytes of URL and headers");
            line.append((char) next);
        }
        if (!line.isEmpty() && line.charAt(line.length() - 1) == '\r')
            line.setLength(line.length() - 1);
        return line.toString();
    }

    private static ApiException incomplete() {
        return ApiException.invalid("request", "the connection was closed before its end");
    }
}
