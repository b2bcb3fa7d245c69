package hearsay.simulations.dev.experiment.pods;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;

/// Relays connections to a local port. Once it is cut, they stay open and carry nothing.
final class CuttableLink implements AutoCloseable {

    private final ServerSocket listener =
            new ServerSocket(0, 50, InetAddress.getByName(PlainDeployment.HOST));
    private final int targetPort;
    private volatile boolean isCut;

    CuttableLink(int targetPort) throws IOException {
        this.targetPort = targetPort;
        Thread.startVirtualThread(this::acceptAndRelay);
    }

    int port() {
        return listener.getLocalPort();
    }

    void cut() {
        isCut = true;
    }

    private void acceptAndRelay() {
        try (Socket client = listener.accept();
                var server = new Socket(Proxy.NO_PROXY)) {
            Thread.startVirtualThread(this::acceptAndRelay);
            server.connect(new InetSocketAddress(PlainDeployment.HOST, targetPort));
            Thread.startVirtualThread(() -> copy(server, client));
            copy(client, server);
        } catch (IOException _) {
            // The link was closed, or the client tries again.
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] chunk = new byte[1 << 16];
        try (to) {
            for (int count; (count = from.getInputStream().read(chunk)) >= 0; )
                if (!isCut) to.getOutputStream().write(chunk, 0, count);
            // The other side of a partition does not learn of a close.
            while (isCut && !listener.isClosed()) Thread.sleep(100);
        } catch (IOException | InterruptedException _) {
            // The connection has ended.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
