package hearsay.sentinel.harness;

import hearsay.client.connection.Reply;
import hearsay.gossip.eventlog.Level;
import hearsay.sentinel.member.Report.MasterDown;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelCommandResult;
import hearsay.sentinel.member.SentinelEffect;
import hearsay.sentinel.member.SentinelEvent;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.member.SentinelSettings;
import hearsay.sentinel.model.Milestone;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A Sentinel with a simulated disk, an adjustable clock, and a record of all its events and log
/// lines.
public final class SentinelProcess extends FakeMachine {

    /// @param text an event in the form `name text`, or a log line
    public record LogLine(long timeMillis, String source, Level level, String text) {
        @Override
        public String toString() {
            return timeMillis % 10_000_000 + " " + source + " " + text;
        }
    }

    /// The contents of the Sentinel's configuration file.
    public SentinelSettings savedSettings;

    /// Clock skew in milliseconds; positive if the clock is ahead.
    public long clockSkewMillis;

    public SentinelMachine machine = SentinelMachine.NONE;
    public final List<LogLine> logLines = new ArrayList<>();
    public final List<String> scripts = new ArrayList<>();
    public final List<Milestone> milestones = new ArrayList<>();
    public int saveCount;
    int incarnation;
    public int exitStatus = -1;
    private @Nullable Sentinel core;
    private final TreeMap<Long, FakeConnection> outboundConnections = new TreeMap<>();
    private final SplittableRandom random;

    SentinelProcess(SentinelHarness harness, String ip, SentinelSettings conf) {
        super(harness, ip, conf.port());
        savedSettings = conf;
        random = harness.random.split();
        up = false;
    }

    /// Starts or restarts the Sentinel from its configuration file.
    public SentinelProcess start() {
        up = true;
        poweredOff = false;
        incarnation++;
        core =
                new Sentinel(
                        savedSettings,
                        harness.periods,
                        machine,
                        random.split(),
                        harness.rules,
                        now());
        execute(core.start(now()));
        return this;
    }

    @Override
    public void crash() {
        super.crash();
        for (var connection : outboundConnections.values()) connection.close();
        outboundConnections.clear();
        core = null;
    }

    public Sentinel core() {
        return java.util.Objects.requireNonNull(core, "no process on " + this);
    }

    public String id() {
        return savedSettings.myId();
    }

    public long now() {
        return harness.now() + clockSkewMillis;
    }

    @Nullable FakeConnection connectionFor(long linkId) {
        return outboundConnections.get(linkId);
    }

    void deliver(SentinelEvent event) {
        if (event instanceof SentinelEvent.LinkClosed closed)
            outboundConnections.remove(closed.linkId());
        execute(core().onEvent(event, now()));
    }

    /// Applies the effects of a client command.
    public <T> SentinelCommandResult<T> applyEffects(SentinelCommandResult<T> result) {
        execute(result.effects());
        return result;
    }

    private void execute(List<SentinelEffect> effects) {
        for (var effect : effects) execute(effect);
    }

    private void execute(SentinelEffect effect) {
        switch (effect) {
            case SentinelEffect.Open(long linkId, var address, var kind) -> {
                var peer = harness.findMachine(address.ip(), address.port());
                if (peer == null) peer = new UnboundAddress(harness, address.ip(), address.port());
                var connection = new FakeConnection(this, linkId, peer, kind);
                outboundConnections.put(linkId, connection);
                connection.connect();
            }
            case SentinelEffect.Close(long linkId) -> {
                var connection = outboundConnections.remove(linkId);
                if (connection != null) connection.close();
            }
            case SentinelEffect.Send(long linkId, long requestId, var args) -> {
                var connection = outboundConnections.get(linkId);
                if (connection != null) connection.sendRequest(requestId, args);
            }
            case SentinelEffect.Save(var conf, int _) -> {
                savedSettings = conf;
                saveCount++;
            }
            case SentinelEffect.EmitEvent(var level, var name, var text) ->
                    log(level, name + " " + text);
            case SentinelEffect.Log(var level, var text) -> log(level, text);
            case SentinelEffect.RunScript(var args) -> scripts.add(String.join(" ", args));
            case SentinelEffect.WakeAfter(long millis) -> scheduleTick(incarnation, millis);
            case SentinelEffect.SetLogLevel(var level) -> log(Level.NOTICE, "loglevel " + level);
            case SentinelEffect.Crash(int status) -> {
                exitStatus = status;
                crash();
            }
            case SentinelEffect.ReportMilestone(var milestone) -> {
                if (milestone instanceof Milestone.Voted voted
                        && harness.rules.isVoteSavedFirst()) {
                    var conf = savedSettings.monitored().getFirst();
                    assert conf.leaderEpoch() >= voted.epoch() : "a vote that was not saved";
                }
                milestones.add(milestone);
            }
        }
    }

    private void log(Level level, String text) {
        logLines.add(new LogLine(harness.now(), "S" + (port - 26_379 + 1), level, text));
    }

    private void scheduleTick(int expectedIncarnation, long millis) {
        harness.scheduleAfter(
                millis,
                () -> {
                    if (!up || incarnation != expectedIncarnation) return;
                    if (isUnresponsive()) scheduleTick(expectedIncarnation, 20);
                    else deliver(new SentinelEvent.Tick());
                });
    }

    @Override
    void onRequest(FakeConnection connection, long requestId, List<String> args) {
        switch (args.getFirst()) {
            case "PING" -> connection.sendReply(requestId, new Reply.Status("PONG"));
            case "PUBLISH" -> {
                applyEffects(core().publish(args.get(1), args.get(2), now()));
                connection.sendReply(requestId, new Reply.Int(1));
            }
            case "SENTINEL" -> {
                var result =
                        applyEffects(
                                core().isMasterDownByAddr(
                                                args.get(2),
                                                Long.parseLong(args.get(3)),
                                                Long.parseLong(args.get(4)),
                                                args.get(5),
                                                now()));
                if (result.value() instanceof MasterDown(boolean down, var leader, long epoch)) {
                    connection.sendReply(
                            requestId,
                            array(new Reply.Int(down ? 1 : 0), bulk(leader), new Reply.Int(epoch)));
                }
            }
            default -> connection.sendReply(requestId, OK);
        }
    }

    // ---- Inspection. ----

    /// Returns true if any event or log line starts with this prefix.
    public boolean hasLogged(String prefix) {
        return countLogged(prefix) > 0;
    }

    public long countLogged(String prefix) {
        return logLines.stream().filter(line -> line.text.startsWith(prefix)).count();
    }

    /// Returns the names of the emitted events, without their arguments.
    public List<String> events() {
        return logLines.stream()
                .map(LogLine::text)
                .filter(text -> text.startsWith("+") || text.startsWith("-"))
                .map(text -> text.split(" ", 2)[0])
                .toList();
    }

    public String flags() {
        return core().master(SentinelHarness.MASTER, now()).get("flags");
    }

    /// Returns the master's port that this Sentinel gives to clients.
    public int masterPort() {
        var address = core().masterAddress(SentinelHarness.MASTER);
        return address == null ? 0 : address.port();
    }

    @Override
    public String toString() {
        return "sentinel " + ip + ":" + port;
    }

    /// An address with no listening process.
    private static final class UnboundAddress extends FakeMachine {
        UnboundAddress(SentinelHarness harness, String ip, int port) {
            super(harness, ip, port);
            up = false;
        }

        @Override
        void onRequest(FakeConnection connection, long requestId, List<String> args) {}
    }
}
