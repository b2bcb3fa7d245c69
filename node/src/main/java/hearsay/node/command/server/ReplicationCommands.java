package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;

import hearsay.gossip.version.Difference;
import hearsay.node.config.HostPort;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.IntegerArguments;
import hearsay.node.port.DeclaredData;
import hearsay.node.replication.CoordinatedFailover;
import hearsay.node.replication.Replicas;
import hearsay.node.resp.InlineArgs;
import hearsay.node.server.Blocked;
import hearsay.node.version.VersionedError;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Commands that set up replication and let clients check its progress.
public final class ReplicationCommands {

    private static final Pattern VERSION_NUMBER =
            Pattern.compile("(\\d{1,3})\\.\\d{1,3}\\.\\d{1,3}");

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("FAILOVER",  -1, "ADMIN NOSCRIPT STALE",                                    "", ReplicationCommands::failover),
            command("PSYNC",     -3, "NO_ASYNC_LOADING ADMIN NO_MULTI NOSCRIPT",                "", ReplicationCommands::psync),
            command("REPLCONF",  -1, "ADMIN NOSCRIPT LOADING STALE ALLOW_BUSY",                 "", ReplicationCommands::replconf),
            command("REPLICAOF",  3, "NO_ASYNC_LOADING ADMIN NOSCRIPT STALE ACCESSES_ALL_KEYS", "", ReplicationCommands::replicaof),
            command("ROLE",       1, "NOSCRIPT LOADING STALE FAST SENTINEL",                    "", ReplicationCommands::role).acl("ADMIN DANGEROUS"),
            command("SLAVEOF",    3, "NO_ASYNC_LOADING ADMIN NOSCRIPT STALE ACCESSES_ALL_KEYS", "", ReplicationCommands::replicaof),
            command("SYNC",       1, "NO_ASYNC_LOADING ADMIN NO_MULTI NOSCRIPT",                "", ReplicationCommands::sync));

    public static final List<Command> WAIT_TABLE = List.of(
            command("WAIT",       3, "",                                                        "", ReplicationCommands::waitForReplicas)
                    .flagsSince("BLOCKING", "7.4", "8.0"));
    // spotless:on

    private static final String TIMEOUT_RANGE_ERROR =
            "ERR timeout is not an integer or out of range";

    private ReplicationCommands() {}

    private static void failover(Call call) {
        if (call.server().isClusterEnabled())
            throw new CommandError(CoordinatedFailover.CLUSTER_MODE_ERROR);
        var failover = call.components().replication().failover();
        boolean isAbort = call.argCount() == 2 && call.is(1, "ABORT");
        var error = isAbort ? failover.abort() : failover(call, failover);
        if (error != null) throw new CommandError(error);
        call.reply().ok();
    }

    private static @Nullable String failover(Call call, CoordinatedFailover failover) {
        HostPort target = null;
        long timeoutMillis = 0;
        boolean force = false;
        for (int i = 1; i < call.argCount(); i++) {
            if (call.is(i, "TIMEOUT") && i + 1 < call.argCount() && timeoutMillis == 0) {
                timeoutMillis = call.integer(++i);
                if (timeoutMillis <= 0) {
                    throw new CommandError("ERR FAILOVER timeout must be greater than 0");
                }
            } else if (call.is(i, "TO") && i + 2 < call.argCount() && target == null) {
                target = new HostPort(call.text(i + 1), (int) call.integer(i + 2));
                i += 2;
            } else if (call.is(i, "FORCE") && !force) {
                force = true;
            } else {
                throw CommandError.syntax();
            }
        }
        return failover.begin(target, timeoutMillis, force);
    }

    private static void replicaof(Call call) {
        var replication = call.components().replication();
        if (call.server().isClusterEnabled()) {
            throw new CommandError("ERR REPLICAOF not allowed in cluster mode.");
        }
        if (replication.failover().isRunning()) {
            throw new CommandError("ERR REPLICAOF not allowed while failing over.");
        }
        if (call.is(1, "NO") && call.is(2, "ONE")) {
            if (!replication.isMaster()) {
                replication.becomeMaster();
                call.server().settings().assign("replicaof", "no", "one");
                logPromotion(call, "user");
            }
            call.reply().ok();
            return;
        }
        if (call.session().isReplica()) {
            throw new CommandError("ERR Command is not valid when client is a replica.");
        }
        int port = (int) call.integer(2, 0, 65535, "ERR Invalid master port");
        var host = call.text(1);
        var master = replication.master();
        if (master != null && master.pointsTo(host, port)) {
            call.server()
                    .log()
                    .notice(
                            "REPLICAOF would result into synchronization with the master we are already connected with. No operation performed.");
            call.reply().status("OK Already connected to specified master");
            return;
        }
        replication.replicateFrom(host, port);
        call.server().settings().assign("replicaof", host, Integer.toString(port));
        call.server()
                .log()
                .notice(
                        "REPLICAOF %s:%s enabled (user request from '%s')"
                                .formatted(host, port, client(call)));
        call.reply().ok();
    }

    private static void psync(Call call) {
        if (call.argCount() > 3 && call.is(3, "FAILOVER")) acceptFailover(call);
        long requested = call.integer(2);
        startSync(call, call.text(1), requested);
    }

    private static void acceptFailover(Call call) {
        if (call.session().isReplica()) return;
        var error = call.components().replication().psync().acceptFailover(call.text(1));
        if (error != null) throw new CommandError(error);
        logPromotion(call, "failover");
    }

    /// The line has the new role. It may be the last for a long time, and readers of the log go by
    /// it.
    private static void logPromotion(Call call, String request) {
        var log = call.server().log();
        log.setRole('M');
        log.notice("MASTER MODE enabled (%s request from '%s')".formatted(request, client(call)));
    }

    /// Describes the calling client in the format of CLIENT LIST.
    private static String client(Call call) {
        return call.server().describe(call.session());
    }

    private static void sync(Call call) {
        startSync(call, null, -1);
    }

    private static void startSync(Call call, @Nullable String replicationId, long requested) {
        var error =
                call.components()
                        .replication()
                        .psync()
                        .acceptReplica(call.session(), replicationId, requested);
        if (error != null) throw new CommandError(error);
    }

    private static void replconf(Call call) {
        if (call.argCount() % 2 == 0) throw CommandError.syntax();
        var replicas = call.components().replication().replicas();
        for (int i = 1; i < call.argCount(); i += 2) {
            if (call.is(i, "ACK")) {
                acknowledge(call, replicas, i);
                return;
            }
            if (call.is(i, "GETACK")) {
                var master = call.components().replication().master();
                if (master != null) call.components().replication().scheduleAck();
                return;
            }
            applyOption(call, replicas, i);
        }
        call.reply().ok();
    }

    /// Handles REPLCONF ACK, which never gets a reply, even if it is malformed.
    private static void acknowledge(Call call, Replicas replicas, int index) {
        if (!call.session().isReplica()) return;
        long offset = IntegerArguments.parseOr(call.args(), index + 1, -1);
        if (offset < 0) return;
        boolean hasAofOffset = call.argCount() > index + 3 && call.is(index + 2, "FACK");
        long aofOffset = hasAofOffset ? IntegerArguments.parseOr(call.args(), index + 3, -1) : 0;
        if (aofOffset >= 0) replicas.acknowledged(call.session(), offset, aofOffset);
    }

    private static void applyOption(Call call, Replicas replicas, int index) {
        var session = call.session();
        if (call.is(index, "LISTENING-PORT")) {
            replicas.setListeningPort(session, (int) call.integer(index + 1));
        } else if (call.is(index, "IP-ADDRESS")) {
            if (call.length(index + 1) >= 256) {
                throw new CommandError(
                        "ERR REPLCONF ip-address provided by replica instance is too long: %s bytes"
                                .formatted(call.length(index + 1)));
            }
            replicas.setAnnouncedAddress(session, call.text(index + 1));
        } else if (call.is(index, "CAPA")) {
            replicas.addCapability(session, call.text(index + 1));
        } else if (call.is(index, "VERSION")
                && call.version().has(Difference.SETSLOT_WAITS_FOR_REPLICAS)) {
            var versionMatcher = VERSION_NUMBER.matcher(call.text(index + 1));
            if (!versionMatcher.matches())
                throw new CommandError("ERR Unrecognized version format: " + call.text(index + 1));
            replicas.setMajorVersion(session, Integer.parseInt(versionMatcher.group(1)));
        } else if (call.is(index, "SET-CLUSTER-NODE-ID")
                && call.version().has(Difference.SHUTDOWN_CAN_FAIL_OVER)) {
            var id = call.text(index + 1);
            if (ClusterAccess.findNode(ClusterAccess.of(call).member(), id) == null)
                throw new CommandError("ERR Unknown node " + id);
            replicas.setNodeId(session, id);
        } else if (call.is(index, "RDB-ONLY")) {
            replicas.setSnapshotOnly(session, flag(call, index + 1));
        } else if (call.is(index, "RDB-CHANNEL")
                && call.version().has(Difference.DUAL_CHANNEL_REPLICATION)) {
            replicas.setSnapshotConnection(session, flag(call, index + 1));
        } else if (call.is(index, "SET-RDB-CLIENT-ID")
                && call.version().has(Difference.DUAL_CHANNEL_REPLICATION)) {
            long clientId = call.integer(index + 1);
            if (!replicas.pairWithSnapshotConnection(session, clientId))
                throw new CommandError("ERR Unrecognized RDB client id " + clientId);
        } else if (call.is(index, "RDB-FILTER-ONLY")) {
            applyRdbFilter(call, replicas, index + 1);
        } else if (session.isReplicated() && call.text(index).equals(DeclaredData.AUX_FIELD)) {
            call.server().dataset().resizeDeclared(Math.max(0, call.integer(index + 1)));
        } else {
            throw new CommandError("ERR Unrecognized REPLCONF option: " + call.text(index));
        }
    }

    private static boolean flag(Call call, int index) {
        return call.integer(index, 0, 1, "ERR value is out of range, must be between 0 and 1") == 1;
    }

    private static void applyRdbFilter(Call call, Replicas replicas, int index) {
        var bytes = call.bytes(index);
        var filters = InlineArgs.split(bytes, 0, bytes.length);
        if (filters == null) throw new CommandError("ERR Missing rdb-filter-only values");
        replicas.excludeKeys(call.session(), filters.count() > 0);
        for (int i = 0; i < filters.count(); i++) {
            var filterName = new String(filters.word(i), java.nio.charset.StandardCharsets.UTF_8);
            if (!filterName.equalsIgnoreCase("functions")) {
                throw new CommandError("ERR Unsupported rdb-filter-only option: " + filterName);
            }
        }
    }

    private static void role(Call call) {
        call.components().replication().describe(call.reply());
    }

    private static void waitForReplicas(Call call) {
        var replication = call.components().replication();
        if (!replication.isMaster()) {
            throw new CommandError(VersionedError.WAIT_ON_REPLICA.text(call.version()));
        }
        long requested = call.integer(1);
        long timeoutMillis = call.integer(2, Long.MIN_VALUE, Long.MAX_VALUE, TIMEOUT_RANGE_ERROR);
        if (timeoutMillis < 0) throw new CommandError("ERR timeout is negative");
        int ackCount = replication.replicas().acknowledged(call.session().writeOffset());
        if (ackCount >= requested || call.session().transaction() != null) {
            call.reply().integer(ackCount);
            return;
        }
        long deadlineMillis =
                timeoutMillis == 0 ? Blocked.NO_DEADLINE : call.nowMillis() + timeoutMillis;
        if (deadlineMillis < 0) throw new CommandError("ERR timeout is out of range");
        replication
                .offsetWaiters()
                .await(
                        call.session(),
                        (int) Math.min(requested, Integer.MAX_VALUE),
                        deadlineMillis);
    }
}
