package hearsay.simulations.dev.experiment.pods;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;

/// Relays one connection of a replica. The master's bytes pass only when the caller asks for them.
final class SteppedLink implements AutoCloseable {

    /// Small, because bytes in the kernel's buffers have left the master without crossing the link.
    private static final int WINDOW_BYTES = 64 << 10;

    private static final int POLL_MILLIS = 20;

    private final Socket replica;
    private final Socket master = new Socket(Proxy.NO_PROXY);
    private final byte[] chunk = new byte[WINDOW_BYTES];

    SteppedLink(Socket replica, InetSocketAddress masterAddress) throws IOException {
        this.replica = replica;
        replica.setTcpNoDelay(true);
        master.setReceiveBufferSize(WINDOW_BYTES);
        master.setSoTimeout(POLL_MILLIS);
        master.connect(masterAddress);
        Thread.startVirtualThread(this::relayRequests);
    }

    /// Returns the number of bytes passed to the replica, which is 0 if the master is silent.
    int pass(long maxBytes) throws IOException {
        try {
            int count =
                    master.getInputStream().read(chunk, 0, (int) Math.min(maxBytes, chunk.length));
            if (count < 0) return 0;
            replica.getOutputStream().write(chunk, 0, count);
            return count;
        } catch (SocketTimeoutException _) {
            return 0;
        }
    }

    private void relayRequests() {
        try {
            replica.getInputStream().transferTo(master.getOutputStream());
        } catch (IOException _) {
            // The caller learns of a lost replica from the master's INFO.
        }
    }

    @Override
    public void close() throws IOException {
        try (replica) {
            master.close();
        }
    }
}
