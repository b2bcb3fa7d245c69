package hearsay.simulations.dev.real;

import static hearsay.simulations.dev.real.ScriptedServer.bulk;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/// A fake master or replica that implements what a Sentinel uses: PING, INFO, SUBSCRIBE and
/// SLAVEOF.
final class FakeRedis implements AutoCloseable {

    private static final int NONE = 0;

    private final ScriptedServer server;
    private final List<FakeRedis> replicas = new CopyOnWriteArrayList<>();
    private final int priority;
    private volatile int masterPort;

    /// Whether SLAVEOF takes effect.
    private final boolean honorsSlaveof;

    private FakeRedis(int masterPort, int priority, boolean honorsSlaveof) throws IOException {
        this.masterPort = masterPort;
        this.priority = priority;
        this.honorsSlaveof = honorsSlaveof;
        server = new ScriptedServer(this::reply);
    }

    static FakeRedis master() throws IOException {
        return new FakeRedis(NONE, 100, true);
    }

    FakeRedis addReplica(int replicaPriority, boolean honorsSlaveof) throws IOException {
        var replica = new FakeRedis(port(), replicaPriority, honorsSlaveof);
        replicas.add(replica);
        return replica;
    }

    int port() {
        return server.port();
    }

    /// Returns the number of SLAVEOF commands received.
    long slaveofCount() {
        return server.requests().stream().filter(FakeRedis::isSlaveof).count();
    }

    /// Returns the number, counted from 1, of the Sentinel's command connection that carried the
    /// first SLAVEOF; 0 if none has arrived.
    long connectionsBeforeSlaveof() {
        var requests = server.requests();
        if (requests.stream().noneMatch(FakeRedis::isSlaveof)) return 0;
        return requests.stream()
                .takeWhile(line -> !isSlaveof(line))
                .filter(line -> line.endsWith("-cmd"))
                .count();
    }

    private static boolean isSlaveof(String request) {
        return request.toUpperCase(Locale.ROOT).startsWith("SLAVEOF ");
    }

    private String reply(List<String> request) {
        return switch (request.getFirst().toUpperCase(Locale.ROOT)) {
            case "PING" -> "+PONG\r\n";
            case "INFO" -> bulk(info());
            case "PUBLISH" -> ":0\r\n";
            case "SUBSCRIBE" -> "*3\r\n" + bulk("subscribe") + bulk(request.get(1)) + ":1\r\n";
            case "EXEC" -> "*0\r\n";
            case "SLAVEOF" -> {
                boolean isNoOne = request.get(1).equalsIgnoreCase("NO");
                if (honorsSlaveof) masterPort = isNoOne ? NONE : Integer.parseInt(request.get(2));
                yield "+QUEUED\r\n";
            }
            default -> "+OK\r\n";
        };
    }

    private String info() {
        var text = new StringBuilder();
        text.append("run_id:%040d\r\n".formatted(port()));
        if (masterPort == NONE) {
            text.append("role:master\r\n");
            for (int i = 0; i < replicas.size(); i++) {
                text.append(
                        "slave%d:ip=127.0.0.1,port=%d,state=online,offset=1,lag=0\r\n"
                                .formatted(i, replicas.get(i).port()));
            }
            return text.toString();
        }
        return text.append("role:slave\r\nmaster_host:127.0.0.1\r\n")
                .append("master_port:%d\r\n".formatted(masterPort))
                .append("master_link_status:up\r\nslave_repl_offset:1\r\n")
                .append("slave_priority:%d\r\n".formatted(priority))
                .toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
