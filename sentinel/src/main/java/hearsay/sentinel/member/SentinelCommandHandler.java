package hearsay.sentinel.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.eventlog.Level;
import hearsay.gossip.version.Difference;
import hearsay.node.keyspace.Glob;
import hearsay.sentinel.leader.LeaderBallot;
import hearsay.sentinel.member.Report.MasterDown;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.watch.Master;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Implements the state-changing commands from clients and other Sentinels. Each method adds its
/// effects to the outbox.
final class SentinelCommandHandler {

    private static final String OK = "OK";

    private final SentinelCore core;
    private final InstanceRegistry instances;
    private final LeaderElections elections;
    private final FailoverCoordinator failovers;

    SentinelCommandHandler(
            SentinelCore core,
            InstanceRegistry instances,
            LeaderElections elections,
            FailoverCoordinator failovers) {
        this.core = core;
        this.instances = instances;
        this.elections = elections;
        this.failovers = failovers;
    }

    /// Answers IS-MASTER-DOWN-BY-ADDR. The master is looked up by address, because other Sentinels
    /// may name it differently. In TILT this Sentinel reports no master as down, but still votes.
    MasterDown isMasterDownByAddr(String ip, long port, long epoch, String candidate) {
        var master = findMasterByAddress(ip, port);
        if (master == null) return new MasterDown(false, "*", 0);
        boolean down = master.isDown() && !core.tilt.isTilted();
        if (candidate.equals("*")) return new MasterDown(down, "*", 0);
        elections.vote(master, epoch, candidate);
        String leader = master.ballot.leader();
        return new MasterDown(down, leader == null ? "*" : leader, master.ballot.epoch());
    }

    private @Nullable Master findMasterByAddress(String host, long port) {
        if (port < 0 || port > 65_535) return null;
        InstanceAddress address = core.toAddress(host, (int) port);
        if (address == null) return null;
        for (var master : core.masters.values()) {
            if (master.address.isSameEndpoint(address)) return master;
        }
        return null;
    }

    int reset(String pattern) {
        int count = 0;
        for (var master : core.masters.values()) {
            if (!Glob.matches(pattern.getBytes(UTF_8), master.name().getBytes(UTF_8))) continue;
            instances.reset(master);
            count++;
        }
        return count;
    }

    String failover(Master master) {
        if (master.failover.isInProgress()) {
            throw new SentinelException("INPROG Failover already in progress");
        }
        if (failovers.findBestReplica(master) == null) {
            throw new SentinelException("NOGOODSLAVE No suitable replica to promote");
        }
        core.log(Level.NOTICE, "Executing user requested FAILOVER of '" + master.name() + "'");
        if (core.rules.has(Difference.SENTINEL_FAILOVER_MARKS_MASTER_DOWN))
            master.markDown(core.now);
        failovers.start(master, true);
        return OK;
    }

    String flushConfig() {
        core.outbox.requestSave();
        return OK;
    }

    String monitor(String name, String host, String port, String quorum) {
        Long parsedQuorum = CommandNumbers.parse(quorum);
        if (parsedQuorum == null) throw new SentinelException("ERR Invalid quorum");
        Long parsedPort = CommandNumbers.parse(port);
        if (parsedPort == null) throw new SentinelException("ERR Invalid port");
        if (parsedQuorum <= 0) throw new SentinelException("ERR Quorum must be 1 or greater.");
        if (core.resolveIp(host) == null) {
            throw new SentinelException("ERR Invalid IP address or hostname specified");
        }
        if (parsedPort < 0 || parsedPort > 65_535)
            throw new SentinelException("ERR Invalid port number.");
        if (core.masters.containsKey(name))
            throw new SentinelException("ERR Duplicate master name.");
        var master =
                instances.addMaster(
                        name,
                        host,
                        parsedPort.intValue(),
                        Math.clamp(parsedQuorum, 1, Integer.MAX_VALUE),
                        new LeaderBallot(core.rules, 0));
        core.outbox.requestSave();
        emitMonitorEvent(master);
        return OK;
    }

    void emitMonitorEvent(Master master) {
        core.emitEvent(Level.WARNING, "+monitor", master, " quorum " + master.quorum);
    }

    String remove(Master master) {
        core.emitEvent(Level.WARNING, "-monitor", master);
        instances.removeMaster(master);
        core.outbox.requestSave();
        return OK;
    }

    /// Implements SENTINEL DEBUG. As in Redis, the options before an invalid one stay applied.
    String debug(List<String> args) {
        for (int i = 0; i < args.size(); i += 2) {
            String option = args.get(i);
            boolean isKnownOption =
                    core.periods.byName().containsKey(option.toUpperCase(Locale.ROOT));
            if (!isKnownOption || i + 1 == args.size()) {
                throw new SentinelException(
                        "ERR Unknown option or number of arguments for SENTINEL DEBUG '"
                                + option
                                + "'");
            }
            Long millis = CommandNumbers.parsePositive(args.get(i + 1));
            if (millis == null) {
                throw new SentinelException(
                        "ERR Invalid argument '"
                                + args.get(i + 1)
                                + "' for SENTINEL DEBUG '"
                                + option
                                + "'");
            }
            core.periods = core.periods.withPeriod(option, millis);
        }
        return OK;
    }

    List<String> simulateFailure(List<String> modes) {
        core.simulatedFailures.clear();
        for (var mode : modes) {
            switch (mode.toLowerCase(Locale.ROOT)) {
                case SimulatedFailures.AFTER_ELECTION -> {
                    core.simulatedFailures.crashAfterElection = true;
                    core.log(
                            Level.WARNING,
                            "Failure simulation: this Sentinel will crash after being successfully"
                                    + " elected as failover leader");
                }
                case SimulatedFailures.AFTER_PROMOTION -> {
                    core.simulatedFailures.crashAfterPromotion = true;
                    core.log(
                            Level.WARNING,
                            "Failure simulation: this Sentinel will crash after promoting the"
                                    + " selected replica to master");
                }
                case "help" -> {
                    return List.of(
                            SimulatedFailures.AFTER_ELECTION, SimulatedFailures.AFTER_PROMOTION);
                }
                default -> throw new SentinelException("ERR Unknown failure simulation specified");
            }
        }
        return List.of();
    }
}
