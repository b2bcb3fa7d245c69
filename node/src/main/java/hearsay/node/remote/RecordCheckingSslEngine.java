package hearsay.node.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// An `SSLEngine` wrapper that rejects oversized TLS records and input that is not TLS.
///
/// The JDK's engine waits for a complete record of up to 33 kB, and mistakes some garbage for an
/// SSL 2 record. Akka 2.8.5 buffers only 18 kB for it. Once that buffer is full, Akka retries the
/// unwrap forever, so a few bytes from an unauthenticated sender keep a thread spinning.
///
/// Akka also calls an engine again from its handler for that engine's exception. Netty's would
/// throw again, until the stack overflows, so this one is closed after its first exception.
///
/// Source: RFC 8446, section 5.1.
final class RecordCheckingSslEngine extends SSLEngine {

    private static final int HEADER_BYTES = 5;
    private static final int MIN_CONTENT_TYPE = 20;
    private static final int MAX_CONTENT_TYPE = 24;

    /// Maximum record length: 16 kB plus the cipher expansion that TLS 1.2 allows.
    private static final int MAX_RECORD_LENGTH = (1 << 14) + 2048;

    private static final byte[] INVALID_RECORD = "no record".getBytes(US_ASCII);

    /// Akka would repeat a call that achieves nothing forever.
    private static final int MAX_IDLE_CALLS = 32;

    private static final SSLEngineResult CLOSED =
            new SSLEngineResult(
                    SSLEngineResult.Status.CLOSED,
                    SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING,
                    0,
                    0);

    private interface Operation {
        SSLEngineResult run() throws SSLException;
    }

    private final SSLEngine engine;
    private final Runnable onAuthenticated;
    private boolean authenticated;
    private boolean hasFailed;
    private int idleCalls;

    /// @param onAuthenticated runs when the first application data has been decrypted, by which
    ///   time the peer is authenticated
    RecordCheckingSslEngine(SSLEngine engine, Runnable onAuthenticated) {
        super(engine.getPeerHost(), engine.getPeerPort());
        this.engine = engine;
        this.onAuthenticated = onAuthenticated;
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer in, ByteBuffer[] out, int offset, int length)
            throws SSLException {
        // Substitute invalid input, so that the engine fails by itself and is closed cleanly.
        var input = hasValidHeader(in) ? in : ByteBuffer.wrap(INVALID_RECORD);
        var result = unlessFailed(() -> engine.unwrap(input, out, offset, length));
        if (!authenticated && result.bytesProduced() > 0) {
            authenticated = true;
            onAuthenticated.run();
        }
        return result;
    }

    private SSLEngineResult unlessFailed(Operation operation) throws SSLException {
        if (hasFailed) return CLOSED;
        try {
            var result = operation.run();
            if (result.bytesConsumed() + result.bytesProduced() > 0) idleCalls = 0;
            else if (result.getStatus() != SSLEngineResult.Status.BUFFER_UNDERFLOW
                    && ++idleCalls > MAX_IDLE_CALLS)
                throw new SSLException("the TLS engine makes no progress");
            return result;
        } catch (SSLException | RuntimeException e) {
            hasFailed = true;
            throw e;
        }
    }

    private static boolean hasValidHeader(ByteBuffer in) {
        if (in.remaining() < HEADER_BYTES) return true;
        int position = in.position();
        int type = in.get(position);
        int length = (in.get(position + 3) & 0xFF) << 8 | in.get(position + 4) & 0xFF;
        return type >= MIN_CONTENT_TYPE && type <= MAX_CONTENT_TYPE && length <= MAX_RECORD_LENGTH;
    }

    // The remaining methods delegate to the engine.

    @Override
    public SSLEngineResult wrap(ByteBuffer[] in, int offset, int length, ByteBuffer out)
            throws SSLException {
        return unlessFailed(() -> engine.wrap(in, offset, length, out));
    }

    @Override
    public @Nullable Runnable getDelegatedTask() {
        return engine.getDelegatedTask();
    }

    @Override
    public void closeInbound() throws SSLException {
        engine.closeInbound();
    }

    @Override
    public boolean isInboundDone() {
        return hasFailed || engine.isInboundDone();
    }

    @Override
    public void closeOutbound() {
        engine.closeOutbound();
    }

    @Override
    public boolean isOutboundDone() {
        return hasFailed || engine.isOutboundDone();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return engine.getSupportedCipherSuites();
    }

    @Override
    public String[] getEnabledCipherSuites() {
        return engine.getEnabledCipherSuites();
    }

    @Override
    public void setEnabledCipherSuites(String[] suites) {
        engine.setEnabledCipherSuites(suites);
    }

    @Override
    public String[] getSupportedProtocols() {
        return engine.getSupportedProtocols();
    }

    @Override
    public String[] getEnabledProtocols() {
        return engine.getEnabledProtocols();
    }

    @Override
    public void setEnabledProtocols(String[] protocols) {
        engine.setEnabledProtocols(protocols);
    }

    @Override
    public SSLSession getSession() {
        return engine.getSession();
    }

    @Override
    public void beginHandshake() throws SSLException {
        engine.beginHandshake();
    }

    @Override
    public SSLEngineResult.HandshakeStatus getHandshakeStatus() {
        return engine.getHandshakeStatus();
    }

    @Override
    public void setUseClientMode(boolean mode) {
        engine.setUseClientMode(mode);
    }

    @Override
    public boolean getUseClientMode() {
        return engine.getUseClientMode();
    }

    @Override
    public void setNeedClientAuth(boolean need) {
        engine.setNeedClientAuth(need);
    }

    @Override
    public boolean getNeedClientAuth() {
        return engine.getNeedClientAuth();
    }

    @Override
    public void setWantClientAuth(boolean want) {
        engine.setWantClientAuth(want);
    }

    @Override
    public boolean getWantClientAuth() {
        return engine.getWantClientAuth();
    }

    @Override
    public void setEnableSessionCreation(boolean flag) {
        engine.setEnableSessionCreation(flag);
    }

    @Override
    public boolean getEnableSessionCreation() {
        return engine.getEnableSessionCreation();
    }
}
