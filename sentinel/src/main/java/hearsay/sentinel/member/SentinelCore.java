package hearsay.sentinel.member;

import hearsay.gossip.eventlog.Level;
import hearsay.gossip.model.Ip;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import hearsay.sentinel.model.Periods;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.Tilt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// State shared by all components of a Sentinel: its view of the instances, the current time, and
/// the effects of the current event.
final class SentinelCore {

    /// Maximum random delay, which keeps Sentinels that see a failure at the same time from acting
    /// at the same time.
    private static final int MAX_DESYNC_MILLIS = 1_000;

    final SentinelMachine machine;
    final RandomGenerator random;
    final SentinelRules rules;

    /// The monitored masters by name, in configuration order.
    final SequencedMap<String, Master> masters = new LinkedHashMap<>();

    final SentinelOutbox outbox = new SentinelOutbox();

    /// Time of the current event.
    long now;

    /// True once any instance has replied since this Sentinel started.
    boolean hasReceivedReply;

    Tilt tilt = Tilt.NORMAL;
    int totalTilts;
    Periods periods;
    final SimulatedFailures simulatedFailures = new SimulatedFailures();

    /// The global settings. The list of masters in it is not kept up to date.
    SentinelSettings globalSettings;

    SentinelCore(
            SentinelSettings settings,
            Periods periods,
            SentinelMachine machine,
            RandomGenerator random,
            SentinelRules rules,
            long nowMillis) {
        this.globalSettings = settings;
        this.periods = rules.initialPeriods(periods);
        this.machine = machine;
        this.random = random;
        this.rules = rules;
        now = nowMillis;
    }

    String myId() {
        return globalSettings.myId();
    }

    long currentEpoch() {
        return globalSettings.currentEpoch();
    }

    void currentEpoch(long epoch) {
        globalSettings = globalSettings.withCurrentEpoch(epoch);
    }

    /// Returns the current time plus a random delay of up to a second.
    long nowWithJitter() {
        return now + random.nextInt(MAX_DESYNC_MILLIS);
    }

    /// Adopts and saves an epoch that is greater than the current one.
    void observeEpoch(long epoch, Master master) {
        if (epoch <= currentEpoch()) return;
        currentEpoch(epoch);
        outbox.requestSave();
        emitRawEvent(Level.WARNING, "+new-epoch", master, Long.toUnsignedString(epoch));
    }

    // ---- Addresses. ----

    /// Returns the resolved address, or null if the host does not resolve or the port is invalid.
    @Nullable InstanceAddress resolveAddress(String host, int port) {
        var address = toAddress(host, port);
        return address == null || address.ip().isEmpty() ? null : address;
    }

    /// Returns the address, or null if it is invalid. With `resolve-hostnames` on, the host may be
    /// a name that does not resolve yet.
    @Nullable InstanceAddress toAddress(String host, int port) {
        if (port < 0 || port > 65_535) return null;
        String ip = resolveIp(host);
        if (ip != null) return new InstanceAddress(host, ip, port);
        return globalSettings.resolveHostnames() ? new InstanceAddress(host, "", port) : null;
    }

    @Nullable String resolveIp(String host) {
        String normalizedIp = Ip.normalise(host);
        if (normalizedIp != null) return normalizedIp;
        return globalSettings.resolveHostnames() ? machine.resolve(host) : null;
    }

    /// Returns whether a reported host name or IP address refers to the host of `address`.
    boolean matchesHost(InstanceAddress address, @Nullable String host) {
        if (host == null) return false;
        String ip = resolveIp(host);
        if (ip != null) return address.ip().equalsIgnoreCase(ip);
        String expectedHost = globalSettings.resolveHostnames() ? address.host() : address.ip();
        return expectedHost.equalsIgnoreCase(host);
    }

    String announcedHost(InstanceAddress address) {
        return address.announcedHost(globalSettings.announceHostnames());
    }

    // ---- Notifications. ----

    /// Emits an event whose text is the description of `instance`.
    void emitEvent(Level level, String name, Instance instance) {
        emitEvent(level, name, instance, "");
    }

    /// @param suffix text to append to the description
    void emitEvent(Level level, String name, Instance instance, String suffix) {
        emitRawEvent(
                level,
                name,
                instance,
                instance.describe(globalSettings.announceHostnames()) + suffix);
    }

    /// Emits an event with the given text.
    void emitRawEvent(Level level, String name, Instance instance, String text) {
        outbox.add(new SentinelEffect.EmitEvent(level, name, text));
        String script = Master.of(instance).notificationScript;
        if (level == Level.WARNING && script != null) {
            outbox.add(new SentinelEffect.RunScript(List.of(script, name, text)));
        }
    }

    void log(Level level, String text) {
        outbox.add(new SentinelEffect.Log(level, text));
    }

    void reportMilestone(Milestone milestone) {
        outbox.add(new SentinelEffect.ReportMilestone(milestone));
    }

    /// Runs the master's client-reconfig-script, if it has one.
    ///
    /// @param role `leader` or `observer`
    void runClientReconfigScript(
            Master master, String role, InstanceAddress from, InstanceAddress to) {
        String script = master.clientReconfigScript;
        if (script == null) return;
        outbox.add(
                new SentinelEffect.RunScript(
                        List.of(
                                script,
                                master.name(),
                                role,
                                "start",
                                announcedHost(from),
                                Integer.toString(from.port()),
                                announcedHost(to),
                                Integer.toString(to.port()))));
    }

    /// Crashes immediately, for SENTINEL SIMULATE-FAILURE.
    void crash() {
        log(Level.WARNING, "Sentinel CRASH because of SENTINEL simulate-failure");
        outbox.crash();
    }

    /// Returns a copy of the list of masters, so that masters can be added or removed during
    /// iteration.
    List<Master> mastersSnapshot() {
        return new ArrayList<>(masters.values());
    }
}
