package hearsay.simulations.dev.experiment.compare;

import hearsay.node.host.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// A TCP proxy that can be cut as if a cable were pulled. Connections stay open, but nothing passes
/// until it is healed, not even a close.
///
/// ```
/// replica ──→ port() ──✂──→ master
/// ```
///
/// Data sent during the cut is delivered afterwards, just as TCP retransmits unacknowledged data.
/// New connections also stall: the client gets no response.
public final class CuttableProxy implements AutoCloseable {

    private static final int BUFFER_SIZE = 64 * 1024;

    private final int target;
    private final int port;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition healed = lock.newCondition();
    private boolean isCut;
    private ServerSocket serverSocket;
    private Thread acceptor;

    /// @param targetPort the loopback port to forward to
    public CuttableProxy(int targetPort) throws IOException {
        this(FreePorts.reserve(), targetPort);
    }

    /// @param port the port to listen on
    public CuttableProxy(int port, int targetPort) throws IOException {
        this.target = targetPort;
        serverSocket = listen(port);
        acceptor = startAcceptor(serverSocket);
        this.port = port;
    }

    private static ServerSocket listen(int listenPort) throws IOException {
        return new ServerSocket(listenPort, 0, InetAddress.getLoopbackAddress());
    }

    private Thread startAcceptor(ServerSocket listener) {
        return Thread.ofVirtual().name("cable to " + target).start(() -> acceptLoop(listener));
    }

    public int port() {
        return port;
    }

    /// Starts refusing new connections, as a host does after the listening process has exited.
    public synchronized void stopListening() {
        close(serverSocket);
        try {
            // The OS keeps listening on the closed socket for as long as a thread is blocked in
            // accept.
            acceptor.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Starts accepting connections again.
    public synchronized void startListening() throws IOException {
        if (!serverSocket.isClosed()) return;
        serverSocket = listen(port);
        acceptor = startAcceptor(serverSocket);
    }

    public void cut() {
        set(true);
    }

    public void heal() {
        set(false);
    }

    private void set(boolean cut) {
        lock.lock();
        try {
            isCut = cut;
            healed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void awaitHealed() throws InterruptedException {
        lock.lock();
        try {
            while (isCut) healed.await();
        } finally {
            lock.unlock();
        }
    }

    private void acceptLoop(ServerSocket from) {
        try {
            while (true) {
                Socket client = from.accept();
                sockets.add(client);
                Thread.ofVirtual().start(() -> connect(client));
            }
        } catch (IOException _) {
            // The server socket was closed.
        }
    }

    private void connect(Socket client) {
        try {
            awaitHealed();
            var upstream = new Socket(InetAddress.getLoopbackAddress(), target);
            sockets.add(upstream);
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> forward(upstream, client));
            forward(client, upstream);
        } catch (IOException _) {
            close(client);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Forwards data from one socket to the other, and then the close.
    private void forward(Socket from, Socket to) {
        var buffer = new byte[BUFFER_SIZE];
        try {
            var in = from.getInputStream();
            var out = to.getOutputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                awaitHealed();
                out.write(buffer, 0, count);
            }
            awaitHealed();
        } catch (IOException _) {
            // One side has closed; the other is closed below.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        close(from);
        close(to);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is unusable either way.
        }
    }

    private static void close(ServerSocket serverSocket) {
        try {
            serverSocket.close();
        } catch (IOException _) {
            // The socket accepts no more connections either way.
        }
    }

    @Override
    public void close() {
        stopListening();
        sockets.forEach(this::close);
        heal();
    }
}
