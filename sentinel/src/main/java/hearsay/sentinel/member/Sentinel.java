package hearsay.sentinel.member;

import hearsay.client.connection.Reply;
import hearsay.gossip.eventlog.Level;
import hearsay.sentinel.hello.Hello;
import hearsay.sentinel.member.Report.InfoCache;
import hearsay.sentinel.member.Report.MasterAddress;
import hearsay.sentinel.member.Report.MasterDown;
import hearsay.sentinel.model.Periods;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.MonitoredReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state machine of one Sentinel: monitoring, agreement with other Sentinels, and failover.
///
/// It is a plain object with no thread, clock or socket. The caller feeds it [SentinelEvent]s and
/// executes the [SentinelEffect]s in order. All times are Unix time in milliseconds.
///
/// Source: "High availability with Redis Sentinel".
public final class Sentinel {

    private static final int ID_LENGTH = 40;

    private final SentinelCore core;
    private final InstanceConnections connections;
    private final InstanceReplyHandler replyHandler;
    private final HelloHandler helloHandler;
    private final SentinelCron cron;
    private final SentinelCommandHandler commandHandler;
    private final ConfigCommand configCommand;
    private final SentinelReports reports;

    /// @param settings the loaded sentinel.conf
    /// @throws SentinelException with Redis' startup error for a duplicate name, an unresolvable
    ///   host or a port out of range
    public Sentinel(
            SentinelSettings settings,
            Periods periods,
            SentinelMachine machine,
            RandomGenerator random,
            SentinelRules rules,
            long nowMillis) {
        core = new SentinelCore(settings, periods, machine, random, rules, nowMillis);
        connections = new InstanceConnections(core);
        var instances = new InstanceRegistry(core, connections);
        var periodicCommands = new PeriodicCommands(core, connections);
        var failureDetector = new SentinelFailureDetector(core, connections);
        var elections = new LeaderElections(core);
        var failovers =
                new FailoverCoordinator(core, connections, elections, periodicCommands, instances);
        helloHandler = new HelloHandler(core, instances);
        var infoHandler = new InfoReplyHandler(core, instances, connections, failovers);
        replyHandler = new InstanceReplyHandler(core, connections, infoHandler, helloHandler);
        cron = new SentinelCron(core, connections, periodicCommands, failureDetector, failovers);
        commandHandler = new SentinelCommandHandler(core, instances, elections, failovers);
        reports = new SentinelReports(core);
        configCommand = new ConfigCommand(core, connections);
        SettingsMapper.load(core, instances);
    }

    // ---- Events. ----

    /// Starts the Sentinel. Call once, before any event.
    public List<SentinelEffect> start(long nowMillis) {
        core.now = nowMillis;
        if (core.myId().isEmpty()) {
            core.globalSettings = core.globalSettings.withMyId(randomId());
            core.outbox.requestSave();
        }
        core.log(Level.NOTICE, "Sentinel ID is " + core.myId());
        core.masters.values().forEach(commandHandler::emitMonitorEvent);
        cron.scheduleTick();
        return drainEffects();
    }

    public List<SentinelEffect> onEvent(SentinelEvent event, long nowMillis) {
        core.now = nowMillis;
        switch (event) {
            case SentinelEvent.Tick() -> cron.tick();
            case SentinelEvent.LinkOpened(long link, String localIp) ->
                    connections.onOpened(link, localIp);
            case SentinelEvent.LinkClosed(long link, String reason) ->
                    connections.onClosed(link, reason);
            case SentinelEvent.ReplyReceived(long link, long request, Reply reply) -> {
                core.hasReceivedReply = true;
                replyHandler.onReply(link, request, reply);
            }
            case SentinelEvent.PubSubMessageReceived(long link, String channel, String message) ->
                    replyHandler.onMessage(link, channel, message);
        }
        return drainEffects();
    }

    /// Drains the pending effects, including a save if the persistent state has changed.
    private List<SentinelEffect> drainEffects() {
        return core.outbox.drain(() -> SettingsMapper.toSettings(core));
    }

    // ---- Queries. ----

    /// SENTINEL MYID.
    public String myId() {
        return core.myId();
    }

    /// Returns the current state as it should be written to sentinel.conf.
    public SentinelSettings settings() {
        return SettingsMapper.toSettings(core);
    }

    public Periods periods() {
        return core.periods;
    }

    /// Returns the names of the monitored masters, for ROLE.
    public List<String> masterNames() {
        return List.copyOf(core.masters.keySet());
    }

    /// SENTINEL MASTERS.
    public List<Report.Instance> masters(long nowMillis) {
        return toReports(core.masters.values(), nowMillis);
    }

    /// SENTINEL MASTER.
    ///
    /// @throws SentinelException if there is no such master
    public Report.Instance master(String name, long nowMillis) {
        return reports.describeInstance(requireMaster(name), nowMillis);
    }

    /// SENTINEL REPLICAS.
    ///
    /// @throws SentinelException if there is no such master
    public List<Report.Instance> replicas(String name, long nowMillis) {
        var announcedReplicas = new ArrayList<MonitoredReplica>();
        for (var replica : requireMaster(name).replicas.values()) {
            if (replica.announced) announcedReplicas.add(replica);
        }
        return toReports(announcedReplicas, nowMillis);
    }

    /// SENTINEL SENTINELS.
    ///
    /// @throws SentinelException if there is no such master
    public List<Report.Instance> sentinels(String name, long nowMillis) {
        return toReports(requireMaster(name).sentinels.values(), nowMillis);
    }

    /// Counts the entries of SENTINEL SENTINELS whose only flag is `sentinel`, without building
    /// them.
    ///
    /// @throws SentinelException if there is no such master
    public int countHealthySentinels(String name) {
        int count = 0;
        for (var peer : requireMaster(name).sentinels.values()) {
            if (!peer.isDown() && !peer.link.disconnected && !peer.reportsMasterDown) count++;
        }
        return count;
    }

    /// SENTINEL GET-MASTER-ADDR-BY-NAME; null if no such master is monitored.
    public @Nullable MasterAddress masterAddress(String name) {
        var master = core.masters.get(name);
        if (master == null) return null;
        var address = master.currentAddress();
        return new MasterAddress(core.announcedHost(address), address.port());
    }

    /// SENTINEL CKQUORUM: returns the status `OK 3 usable Sentinels. …`.
    ///
    /// @throws SentinelException if there is no such master, or with NOQUORUM
    public String checkQuorum(String name) {
        return SentinelReports.checkQuorum(requireMaster(name));
    }

    /// SENTINEL INFO-CACHE.
    ///
    /// @param names the master names, or empty for all; unknown names are skipped
    public List<InfoCache> infoCache(List<String> names, long nowMillis) {
        return reports.infoCache(names, nowMillis);
    }

    /// The section `# Sentinel` of INFO.
    public Report.Info info(long nowMillis) {
        return reports.info(nowMillis);
    }

    /// SENTINEL CONFIG GET.
    public SequencedMap<String, String> configGet(List<String> patterns) {
        return configCommand.get(patterns);
    }

    /// SENTINEL DEBUG without arguments.
    public SequencedMap<String, Long> debug() {
        return core.periods.byName();
    }

    // ---- Commands with effects. ----

    /// SENTINEL IS-MASTER-DOWN-BY-ADDR: queries the master's state and optionally requests a vote.
    ///
    /// @param runId the Sentinel that requests the vote, or `*` for no vote request
    public SentinelCommandResult<MasterDown> isMasterDownByAddr(
            String ip, long port, long epoch, String runId, long nowMillis) {
        return runCommand(
                nowMillis, () -> commandHandler.isMasterDownByAddr(ip, port, epoch, runId));
    }

    /// Handles PUBLISH to [hearsay.sentinel.hello.Hello#CHANNEL], by which other Sentinels send
    /// hellos to this one. The result value is always 1.
    public SentinelCommandResult<Integer> publish(String channel, String message, long nowMillis) {
        return runCommand(
                nowMillis,
                () -> {
                    if (!channel.equals(Hello.CHANNEL)) {
                        throw new SentinelException(
                                "ERR Only HELLO messages are accepted by Sentinel instances.");
                    }
                    helloHandler.onHello(message);
                    return 1;
                });
    }

    /// SENTINEL RESET. The value is the number of masters reset.
    public SentinelCommandResult<Integer> reset(String pattern, long nowMillis) {
        return runCommand(nowMillis, () -> commandHandler.reset(pattern));
    }

    /// SENTINEL FAILOVER.
    public SentinelCommandResult<String> failover(String name, long nowMillis) {
        return runCommand(nowMillis, () -> commandHandler.failover(requireMaster(name)));
    }

    /// SENTINEL FLUSHCONFIG.
    public SentinelCommandResult<String> flushConfig() {
        return runCommand(core.now, commandHandler::flushConfig);
    }

    /// SENTINEL MONITOR. The port and quorum are passed unparsed.
    public SentinelCommandResult<String> monitor(
            String name, String host, String port, String quorum, long nowMillis) {
        return runCommand(nowMillis, () -> commandHandler.monitor(name, host, port, quorum));
    }

    /// SENTINEL REMOVE.
    public SentinelCommandResult<String> remove(String name) {
        return runCommand(core.now, () -> commandHandler.remove(requireMaster(name)));
    }

    /// SENTINEL SET.
    ///
    /// @param args options and their values
    public SentinelCommandResult<String> set(String name, List<String> args, long nowMillis) {
        return runCommand(
                nowMillis,
                () -> {
                    String error =
                            new SetCommand(core, connections).apply(requireMaster(name), args);
                    if (error != null) throw new SentinelException(error);
                    return "OK";
                });
    }

    /// SENTINEL CONFIG SET.
    ///
    /// @param args options and their values
    public SentinelCommandResult<String> configSet(List<String> args) {
        return runCommand(
                core.now,
                () -> {
                    String error = configCommand.set(args);
                    if (error != null) throw new SentinelException(error);
                    return "OK";
                });
    }

    /// SENTINEL DEBUG with arguments.
    ///
    /// @param args options and their values
    public SentinelCommandResult<String> debug(List<String> args) {
        return runCommand(core.now, () -> commandHandler.debug(args));
    }

    /// SENTINEL SIMULATE-FAILURE. The value is the list of failure modes for HELP, and empty where
    /// Redis replies OK.
    public SentinelCommandResult<List<String>> simulateFailure(List<String> modes) {
        return runCommand(core.now, () -> commandHandler.simulateFailure(modes));
    }

    /// Runs a command. The effects include any changes that it made before being rejected.
    private <T> SentinelCommandResult<T> runCommand(long nowMillis, Supplier<T> command) {
        core.now = nowMillis;
        try {
            T value = command.get();
            return SentinelCommandResult.of(value, drainEffects());
        } catch (SentinelException e) {
            return SentinelCommandResult.rejected(e.reply(), drainEffects());
        }
    }

    private Master requireMaster(String name) {
        var master = core.masters.get(name);
        if (master == null) throw SentinelException.noSuchMaster();
        return master;
    }

    private List<Report.Instance> toReports(
            Iterable<? extends Instance> instances, long nowMillis) {
        var result = new ArrayList<Report.Instance>();
        for (var instance : instances) result.add(reports.describeInstance(instance, nowMillis));
        return result;
    }

    private String randomId() {
        var id = new StringBuilder(ID_LENGTH);
        while (id.length() < ID_LENGTH) id.append(Character.forDigit(core.random.nextInt(16), 16));
        return id.toString();
    }
}
