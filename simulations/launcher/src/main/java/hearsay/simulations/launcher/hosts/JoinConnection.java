package hearsay.simulations.launcher.hosts;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// A connection to a [JoinServer], from either end.
final class JoinConnection implements AutoCloseable {

    private static final String[] PROTOCOLS = {"TLSv1.3"};

    /// Connect timeout. It can be short, because the remote kernel accepts connections even if the
    /// agent is busy.
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final SSLSocket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    private JoinConnection(SSLSocket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /// @param timeoutMillis the timeout for each reply
    static JoinConnection connect(HostAddress agent, SSLContext context, int timeoutMillis)
            throws IOException {
        var socket = (SSLSocket) context.getSocketFactory().createSocket();
        try {
            socket.connect(new InetSocketAddress(agent.ip(), agent.port()), CONNECT_TIMEOUT_MILLIS);
            socket.setSoTimeout(timeoutMillis);
            return handshake(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Performs the TLS handshake on an accepted or connected socket.
    static JoinConnection handshake(SSLSocket socket) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setEnabledProtocols(PROTOCOLS);
        socket.startHandshake();
        return new JoinConnection(socket);
    }

    JoinMessage call(JoinMessage request) throws IOException {
        send(request);
        return JoinMessage.read(in, JoinMessage.MAX_REPLY_BYTES);
    }

    void send(JoinMessage message) throws IOException {
        message.write(out);
    }

    JoinMessage receive() throws IOException {
        return JoinMessage.read(in, JoinMessage.MAX_REQUEST_BYTES);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
