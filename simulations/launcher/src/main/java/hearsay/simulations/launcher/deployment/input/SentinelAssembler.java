package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Member.Role;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.input.SentinelView.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Builds the deployment of one monitored master from the views of one or more Sentinels.
final class SentinelAssembler {

    private static final long DEFAULT_DOWN_AFTER_MILLIS = 30_000;
    private static final long DEFAULT_FAILOVER_TIMEOUT_MILLIS = 180_000;
    private static final int DEFAULT_PORT = 26_379;

    /// A Sentinel that monitors a master publishes a hello every two seconds.
    private static final long HELLO_TIMEOUT_MILLIS = 60_000;

    private final String name;
    private final ParsedInput input;
    private final Notices notices;

    /// Keyed by address, except for Sentinels with a known id.
    private final Map<String, Member> members = new LinkedHashMap<>();

    private SentinelAssembler(String name, ParsedInput input) {
        this.name = name;
        this.input = input;
        notices = input.notices;
    }

    static List<Deployment> assemble(ParsedInput input) {
        Set<String> names = new LinkedHashSet<>();
        for (SentinelView view : input.sentinelViews)
            for (Entry master : view.entries(Role.MASTER))
                names.add(master.masterName().orElseThrow());
        input.checkSize(names.size());
        if (names.isEmpty())
            input.notices.incomplete(
                    "The input does not show the master and its quorum. Add the output of SENTINEL MASTERS.");
        List<Deployment> deployments = new ArrayList<>();
        for (String name : names)
            new SentinelAssembler(name, input)
                    .assemble(names.size() == 1)
                    .ifPresent(deployments::add);
        return deployments;
    }

    private Optional<Deployment> assemble(boolean isOnlyMaster) {
        List<SentinelView> views = input.sentinelViews;
        List<Entry> masters =
                views.stream().flatMap(view -> entries(view, Role.MASTER).stream()).toList();
        Entry master = masters.getFirst();
        String masterId = master.address().toString();
        for (Entry entry : masters) addMaster(entry, master);
        for (SentinelView view : views) {
            for (Entry replica : view.entries(Role.REPLICA))
                if (belongsToMaster(replica, master, isOnlyMaster)) addReplica(replica, masterId);
            for (Entry sentinel : view.entries(Role.SENTINEL))
                if (sentinel.masterName().orElse(name).equals(name)) addSentinel(sentinel);
        }
        input.checkSize(members.size());
        views.stream()
                .filter(view -> !entries(view, Role.MASTER).isEmpty())
                .forEach(this::addReportingSentinel);
        boolean isHandWritten =
                views.size() == 1
                        && views.getFirst().isConfigFile
                        && views.getFirst().entries.size() == 1;
        if (input.completesFiles && isHandWritten) addUsualMembers(master);
        if (!isComplete(masters, isOnlyMaster)) return Optional.empty();
        if (views.stream().allMatch(view -> view.isConfigFile))
            notices.assumption(
                    "A sentinel.conf also lists replicas and Sentinels that are down. All are assumed to be running.");
        var monitor =
                new MonitorSettings(
                        name,
                        (int) Math.max(1, maxValue(masters, "quorum").orElseThrow()),
                        timeout(masters, "down-after-milliseconds", DEFAULT_DOWN_AFTER_MILLIS),
                        timeout(masters, "failover-timeout", DEFAULT_FAILOVER_TIMEOUT_MILLIS),
                        Math.clamp(
                                maxValue(masters, "parallel-syncs").orElse(1),
                                1,
                                ParsedInput.MAX_MEMBERS));
        return Optional.of(Deployment.monitored(List.copyOf(members.values()), monitor));
    }

    /// A sentinel.conf lists no members until its Sentinel has rewritten it. This adds two
    /// replicas, and enough Sentinels for the quorum to be a majority.
    private void addUsualMembers(Entry master) {
        int sentinelCount =
                Math.clamp(2 * master.number("quorum").orElseThrow() - 1, 3, Integer.MAX_VALUE);
        input.checkSize(sentinelCount);
        for (String host : List.of("replica-1", "replica-2"))
            members.put(
                    host,
                    Member.replica(
                            host, master.address().withHost(host), master.address().toString()));
        for (int i = 1; i < sentinelCount; i++) {
            String host = "other-sentinel-" + i;
            members.put(host, Member.sentinel(host, new Address(host, DEFAULT_PORT)));
        }
        input.guesses.add(
                "The sentinel.conf lists no members, so the copy has 2 replicas and %s Sentinels. For your own, give the file of a running Sentinel."
                        .formatted(sentinelCount));
    }

    private List<Entry> entries(SentinelView view, Role role) {
        return view.entries(role).stream()
                .filter(entry -> entry.masterName().equals(Optional.of(name)))
                .toList();
    }

    /// Without a prompt that names the master, a replica belongs to the master that it follows.
    private boolean belongsToMaster(Entry replica, Entry master, boolean isOnlyMaster) {
        if (replica.masterName().isPresent()) return replica.masterName().get().equals(name);
        return isOnlyMaster || masterAddress(replica).filter(master.address()::matches).isPresent();
    }

    private static Optional<Address> masterAddress(Entry replica) {
        return Address.of(replica.get("master-host"), replica.get("master-port"));
    }

    private void addMaster(Entry entry, Entry first) {
        if (!entry.address().matches(first.address())) {
            notices.doubt(
                    "The Sentinels do not agree whether %s or %s is the master %s. Check again when the"
                            + " failover has finished.",
                    first.address(), entry.address(), name);
            return;
        }
        if (entry.hasFlag("failover_in_progress"))
            notices.doubt(
                    "A failover of %s is in progress. Check again when it has finished.", name);
        if (entry.get("role-reported").matches("slave|replica"))
            notices.outage(
                    "The master %s of %s reports that it is a replica.", entry.address(), name);
        add(Member.master(entry.address().toString(), entry.address(), SlotSet.ALL), entry);
    }

    private void addReplica(Entry entry, String masterId) {
        String id = entry.address().toString();
        if (id.equals(masterId)) return;
        Member replica = Member.replica(id, entry.address(), masterId);
        String link = entry.get("master-link-status");
        boolean followsReplica =
                masterAddress(entry)
                        .map(Address::toString)
                        .map(members::get)
                        .filter(Member::isReplica)
                        .isPresent();
        if (link.equals("ok")) replica = replica.with(Health.Link.UP);
        if (link.equals("err")
                || followsReplica
                || entry.get("role-reported").matches("master|primary"))
            replica = replica.with(Health.Link.DOWN);
        replica = replica.with(replica.health().withOffset(entry.number("slave-repl-offset")));
        for (String field : List.of("slave-priority", "replica-priority"))
            if (!entry.get(field).isEmpty())
                replica = replica.with(Setting.PRIORITY, entry.get(field));
        add(replica, entry);
    }

    private void addSentinel(Entry entry) {
        String id = entry.get("runid").isEmpty() ? entry.address().toString() : entry.get("runid");
        add(Member.sentinel(id, entry.address()), entry);
        if (isUp(entry) && entry.number("last-hello-message").orElse(0) > HELLO_TIMEOUT_MILLIS)
            notices.doubt(
                    "The Sentinel %s answers pings but has stopped announcing itself for %s. Check that it"
                            + " still monitors that master.",
                    entry.address(), name);
    }

    private void add(Member member, Entry entry) {
        Health.State state =
                isUp(entry)
                        ? Health.State.UP
                        : entry.hasFlag("s_down") || entry.address().port() == 0
                                ? Health.State.FAILED
                                : Health.State.SUSPECTED;
        members.merge(
                member.id(),
                member.with(state),
                (existing, added) ->
                        existing.with(existing.health().merge(added.health()))
                                .with(existing.settings().withFallback(added.settings())));
    }

    /// A Sentinel sets the port of an outdated entry to 0, and still counts it as a voter.
    private static boolean isUp(Entry entry) {
        return entry.address().port() > 0
                && Stream.of("s_down", "o_down", "disconnected").noneMatch(entry::hasFlag);
    }

    /// A Sentinel lists only the others, so its own address comes from elsewhere or is inferred.
    private void addReportingSentinel(SentinelView view) {
        if (members.containsKey(view.ownId)) return;
        List<Member> sentinels = members.values().stream().filter(Member::isSentinel).toList();
        Address address = ownAddress(view, sentinels);
        long otherSentinelCount =
                view.entries(Role.SENTINEL).stream()
                        .filter(entry -> entry.masterName().orElse(name).equals(name))
                        .map(entry -> entry.get("runid") + entry.address())
                        .distinct()
                        .count();
        // With several views, assume that an unidentified Sentinel is one of those that the others
        // list.
        boolean isListed =
                sentinels.size() > otherSentinelCount
                        && (address.host().isEmpty()
                                || sentinels.stream()
                                        .anyMatch(other -> other.address().matches(address)));
        if (isListed) return;
        String id = view.ownId.isEmpty() ? "sentinel-" + members.size() : view.ownId;
        Address resolvedAddress =
                address.host().isEmpty() ? inferAddress(address, sentinels) : address;
        // Discard the guessed port, because it could wrongly rule out that two Sentinels share a
        // machine.
        if (resolvedAddress.host().isEmpty() && !view.isConfigFile)
            resolvedAddress = Address.UNKNOWN;
        members.put(id, Member.sentinel(id, resolvedAddress));
    }

    private Address ownAddress(SentinelView view, List<Member> sentinels) {
        int defaultPort =
                sentinels.isEmpty() ? DEFAULT_PORT : sentinels.getFirst().address().port();
        if (!view.ownHost.isEmpty()) return new Address(view.ownHost, view.ownPort);
        // The address in a prompt may be a load balancer or a tunnel, unless a member has that
        // host.
        return view.queriedAddress
                .filter(reached ->
                        members.values().stream()
                                .anyMatch(member -> member.address().hasName(reached.host())))
                .orElse(
                        new Address(
                                "",
                                view.isConfigFile
                                        ? view.ownPort
                                        : view.queriedAddress
                                                .map(Address::port)
                                                .orElse(defaultPort)));
    }

    /// Infers a Sentinel's host. Sentinels usually run on the servers' hosts, one on each, so if
    /// exactly one host has no Sentinel, that host is chosen. Otherwise the host stays unknown.
    private Address inferAddress(Address address, List<Member> sentinels) {
        Set<String> hostsWithoutSentinel = new TreeSet<>();
        for (Member member : members.values())
            if (!member.isSentinel()) hostsWithoutSentinel.add(member.address().host());
        Set<String> allHosts = new TreeSet<>(hostsWithoutSentinel);
        for (Member sentinel : sentinels) allHosts.add(sentinel.address().host());
        if (allHosts.size() == 1) return address.withHost(allHosts.iterator().next());
        boolean isOnePerHost =
                allHosts.size() == hostsWithoutSentinel.size() && !sentinels.isEmpty();
        for (Member sentinel : sentinels)
            isOnePerHost &=
                    sentinel.address().port() == address.port()
                            && hostsWithoutSentinel.remove(sentinel.address().host());
        if (!isOnePerHost || hostsWithoutSentinel.size() != 1) return address;
        String host = hostsWithoutSentinel.iterator().next();
        notices.assumption(
                "A Sentinel does not list itself. It is assumed to run on %s, the only server's host that"
                        + " has no other Sentinel.",
                host);
        return address.withHost(host);
    }

    private boolean isComplete(List<Entry> masters, boolean isOnlyMaster) {
        long replicaCount = members.values().stream().filter(Member::isReplica).count();
        long otherSentinelCount = members.values().stream().filter(Member::isSentinel).count() - 1;
        OptionalLong reportedReplicas = maxValue(masters, "num-slaves");
        OptionalLong reportedSentinels = maxValue(masters, "num-other-sentinels");
        boolean isMissing =
                maxValue(masters, "quorum").isEmpty()
                        || replicaCount
                                < reportedReplicas.orElse(
                                        replicaCount + otherSentinelCount == 0 ? 1 : 0)
                        || otherSentinelCount < reportedSentinels.orElse(0)
                        || (!isOnlyMaster
                                && masters.size() == 1
                                && otherSentinelCount
                                        > reportedSentinels.orElse(otherSentinelCount));
        if (isMissing) {
            String quotedName = ShellQuoting.quote(name);
            notices.incomplete(
                    "The input does not list all replicas and Sentinels of %s. Provide the output of SENTINEL"
                            + " MASTERS, SENTINEL REPLICAS %s and SENTINEL SENTINELS %s, each with its prompt, or"
                            + " review a running Sentinel (--port 26379).",
                    name, quotedName, quotedName);
            return false;
        }
        for (Entry master : masters)
            if (master.number("num-slaves").orElse(replicaCount) < replicaCount
                    || master.number("num-other-sentinels").orElse(otherSentinelCount)
                            < otherSentinelCount)
                notices.doubt(
                        "The Sentinels of %s do not all know the same replicas and Sentinels. Compare SENTINEL"
                                + " MASTERS on each of them.",
                        name);
        return true;
    }

    private static OptionalLong maxValue(List<Entry> entries, String field) {
        return entries.stream().flatMapToLong(entry -> entry.number(field).stream()).max();
    }

    private Duration timeout(List<Entry> masters, String field, long defaultValue) {
        long millis = maxValue(masters, field).orElse(defaultValue);
        if (millis > Setting.MAX_TIMEOUT_MILLIS)
            notices.doubt(
                    "%s of %s is %s ms, and a review simulates at most %s ms.",
                    field, name, millis, Setting.MAX_TIMEOUT_MILLIS);
        return Duration.ofMillis(Math.clamp(millis, 1, Setting.MAX_TIMEOUT_MILLIS));
    }
}
