package hearsay.simulations.experiment.worlds;

import hearsay.node.host.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// A port that leads to another one, and can be cut off from it as if a cable were pulled:
/// connections stay, but nothing passes, not even that one of them ends, until it is mended.
///
/// ```
///   replica ──→ port() ──✂──→ master
/// ```
///
/// What was sent meanwhile waits, as a machine's TCP sends again what is not confirmed. New
/// connections wait, too: the client that opens them hears nothing.
public final class Cable implements AutoCloseable {

    private static final int BUFFER = 64 * 1024;

    private final int target;
    private final int port;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition mended = lock.newCondition();
    private boolean isCut;
    private ServerSocket door;
    private Thread doorkeeper;

    /// @param target a port of this machine
    public Cable(int target) throws IOException {
        this(FreePorts.one(), target);
    }

    /// @param port where it begins
    public Cable(int port, int target) throws IOException {
        this.target = target;
        door = listen(port);
        doorkeeper = acceptFrom(door);
        this.port = port;
    }

    private static ServerSocket listen(int at) throws IOException {
        return new ServerSocket(at, 0, InetAddress.getLoopbackAddress());
    }

    private Thread acceptFrom(ServerSocket opened) {
        return Thread.ofVirtual().name("cable to " + target).start(() -> accept(opened));
    }

    public int port() {
        return port;
    }

    /// Refuses new connections from now on, as the machine does when the process behind it has
    /// ended.
    public synchronized void unplug() {
        close(door);
        try {
            // While a thread accepts, the system goes on listening, although the port is closed.
            doorkeeper.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Accepts connections again.
    public synchronized void plug() throws IOException {
        if (!door.isClosed()) return;
        door = listen(port);
        doorkeeper = acceptFrom(door);
    }

    public void cut() {
        set(true);
    }

    public void mend() {
        set(false);
    }

    private void set(boolean cut) {
        lock.lock();
        try {
            isCut = cut;
            mended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void awaitMended() throws InterruptedException {
        lock.lock();
        try {
            while (isCut) mended.await();
        } finally {
            lock.unlock();
        }
    }

    private void accept(ServerSocket from) {
        try {
            while (true) {
                Socket near = from.accept();
                sockets.add(near);
                Thread.ofVirtual().start(() -> connect(near));
            }
        } catch (IOException closed) {
            // It was closed: this is the end.
        }
    }

    private void connect(Socket near) {
        try {
            awaitMended();
            var far = new Socket(InetAddress.getLoopbackAddress(), target);
            sockets.add(far);
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> carry(far, near));
            carry(near, far);
        } catch (IOException e) {
            close(near);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// What comes from the one goes to the other, and so does the end.
    private void carry(Socket from, Socket to) {
        var buffer = new byte[BUFFER];
        try {
            var in = from.getInputStream();
            var out = to.getOutputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                awaitMended();
                out.write(buffer, 0, count);
            }
            awaitMended();
        } catch (IOException e) {
            // One side is gone: so is the other, below.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close(from);
        close(to);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // It is gone either way.
        }
    }

    private static void close(ServerSocket door) {
        try {
            door.close();
        } catch (IOException e) {
            // It accepts no connection any more either way.
        }
    }

    @Override
    public void close() {
        unplug();
        sockets.forEach(this::close);
        mend();
    }
}
