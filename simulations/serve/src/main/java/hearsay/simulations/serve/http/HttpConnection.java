package hearsay.simulations.serve.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/// Netty's HTTP codec on a blocking socket. A handler may wait for minutes, so each connection has
/// a thread, and no event loop is needed.
final class HttpConnection implements AutoCloseable {

    /// The limit of the URL, and that of the headers.
    private static final int MAX_HEAD_BYTES = 64 << 10;

    private final Socket socket;
    private final byte[] buffer = new byte[8192];
    private final EmbeddedChannel codec =
            new EmbeddedChannel(
                    new HttpRequestDecoder(
                            new HttpDecoderConfig()
                                    .setMaxInitialLineLength(MAX_HEAD_BYTES)
                                    .setMaxHeaderSize(MAX_HEAD_BYTES)),
                    new HttpResponseEncoder());
    private boolean isInRequest;
    private boolean hasEnded;

    HttpConnection(Socket socket) {
        this.socket = socket;
        codec.config().setAllocator(new UnpooledByteBufAllocator(false));
    }

    /// Returns the next request; null if the client has closed the connection.
    ///
    /// @throws ApiException if the request is malformed
    @Nullable Exchange read() throws IOException {
        isInRequest = false;
        if (!(next() instanceof HttpRequest request)) return null;
        isInRequest = true;
        String encoding = request.headers().get(HttpHeaderNames.TRANSFER_ENCODING, "chunked");
        if (!encoding.equalsIgnoreCase("chunked"))
            throw Fields.mismatch("Transfer-Encoding", "chunked", encoding);
        requireSize(HttpUtil.getContentLength(request, 0L));
        if (HttpUtil.is100ContinueExpected(request))
            write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        var body = new ByteArrayOutputStream();
        while (next() instanceof HttpContent part) {
            body.writeBytes(ByteBufUtil.getBytes(part.content()));
            part.release();
            requireSize(body.size());
            if (part instanceof LastHttpContent)
                return new Exchange(this, request, body.toByteArray());
        }
        throw ApiException.invalid("request", "the connection was closed before its end");
    }

    private static void requireSize(long bytes) {
        if (bytes > ApiServer.MAX_BODY_BYTES)
            throw ApiException.invalid(
                    "body", "expected at most " + ApiServer.MAX_BODY_BYTES + " bytes");
    }

    private @Nullable HttpObject next() throws IOException {
        while (codec.inboundMessages().isEmpty() && !hasEnded) receive();
        HttpObject message = codec.readInbound();
        if (message == null || message.decoderResult().isSuccess()) return message;
        Throwable cause = message.decoderResult().cause();
        throw ApiException.invalid(
                "request",
                cause instanceof TooLongFrameException
                        ? "expected at most " + MAX_HEAD_BYTES + " bytes of URL, and of headers"
                        : "expected HTTP/1.1, with %20 for a space in the URL: "
                                + cause.getMessage());
    }

    private void receive() throws IOException {
        try {
            int count = socket.getInputStream().read(buffer);
            hasEnded = count < 0;
            isInRequest = true;
            if (hasEnded)
                codec.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            else codec.writeInbound(Unpooled.copiedBuffer(buffer, 0, count));
        } catch (SocketTimeoutException e) {
            if (!isInRequest) throw e;
            throw new ApiException(
                    408, "The rest of the request did not arrive. Check its Content-Length.");
        }
    }

    void write(HttpObject message) throws IOException {
        codec.writeOutbound(message);
        var bytes = new ByteArrayOutputStream();
        while (codec.readOutbound() instanceof ByteBuf part) {
            part.readBytes(bytes, part.readableBytes());
            part.release();
        }
        socket.getOutputStream().write(bytes.toByteArray());
    }

    @Override
    public void close() {
        codec.finishAndReleaseAll();
    }
}
