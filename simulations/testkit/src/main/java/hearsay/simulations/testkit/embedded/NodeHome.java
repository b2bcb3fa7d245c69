package hearsay.simulations.testkit.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.gossip.model.Address;
import hearsay.node.disk.AtomicFile;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.GroupNode;
import java.io.IOException;
import java.io.UncheckedIOException;

/// The port, disk and clock of a process, which survive its restarts.
record NodeHome(int port, MemoryDisk disk, MachineClock clock) {

    static final String HOST = GroupNode.HOST;
    static final String DIRECTORY = "/data";
    static final String REDIS_CONF = DIRECTORY + "/redis.conf";
    static final String NODES_CONF = DIRECTORY + "/nodes.conf";

    /// The redis.conf directives of every server.
    static final String DIRECTIVES =
            "bind " + HOST + "\ndir " + DIRECTORY + "\n" + CommonDirectives.SERVER;

    private static final int BUS_OFFSET = 10_000;

    /// Creates a home with an empty disk.
    NodeHome(int port) {
        this(port, new MemoryDisk(DIRECTORY), new MachineClock());
    }

    int busPort() {
        return port + BUS_OFFSET;
    }

    /// Returns the address at which clients and cluster members reach the process.
    ///
    /// @param usesTls whether the port uses TLS
    Address address(boolean usesTls) {
        return new Address(HOST, usesTls ? 0 : port, usesTls ? port : 0, busPort(), "");
    }

    String name() {
        return Integer.toString(port);
    }

    /// Returns the name of the process's thread.
    String loopName() {
        return "hearsay-" + port;
    }

    void write(String path, String text) {
        try {
            new AtomicFile(disk, path).replace(text.getBytes(ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void append(String path, String text) {
        try {
            write(path, new String(disk.read(path), ISO_8859_1) + text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return HOST + ":" + port;
    }
}
