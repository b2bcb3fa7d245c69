package hearsay.simulations.clients.servers;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.Step;
import hearsay.simulations.clients.situation.Topology;
import hearsay.simulations.clients.situation.World;
import hearsay.simulations.fault.LiveTargetResolver;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Injects the faults of one situation on schedule, and finds out when the servers are ready again.
/// A fault is in force, and a failover or a reshard complete, when [#advance] returns.
public final class Nemesis {

    private static final long READY_TIMEOUT_MILLIS = 90_000;
    private static final Pattern NODE_ID = Pattern.compile("id-of:([0-9]{4})");
    private static final Pattern NODE_ADDRESS = Pattern.compile("(?<=127\\.0\\.0\\.1:)[0-9]{4}\\b");

    private interface Action {
        void run() throws IOException, InterruptedException;
    }

    /// @param dueAt [Long#MAX_VALUE] for a fault that stays
    private record Reversal(long dueAt, Step step, List<Action> undos) {}

    private final Servers servers;
    private final Operator operator;
    private final Topology topology;
    private final Audience audience;
    private final ArrayDeque<Step> pending;
    private final List<Reversal> reversals = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<Long> refusalRules = new ArrayList<>();

    /// For each client, the IDs of its rules, with one list for each per-client fault.
    private final Map<Integer, List<List<Long>>> rulesByClient = new HashMap<>();

    private final int firstMaster;
    private final long startedAt;

    /// The time from which `at` counts. A slow injection moves it, so that the gaps are kept.
    private long scheduleOrigin;

    private long lastChangeAt;
    private long readyAt = Long.MAX_VALUE;
    private int master;

    /// Starts the situation's clock.
    ///
    /// @param firstMaster the master of the audience's slot before the faults
    public Nemesis(
            Situation situation,
            Servers servers,
            Operator operator,
            Audience audience,
            int firstMaster) {
        this.servers = servers;
        this.operator = operator;
        this.audience = audience;
        this.firstMaster = firstMaster;
        topology = situation.world().topology();
        pending = new ArrayDeque<>(situation.steps());
        master = firstMaster;
        startedAt = System.currentTimeMillis();
        scheduleOrigin = startedAt;
        lastChangeAt = startedAt;
    }

    /// Injects and reverts the faults that are due. After the last, checks whether the servers are
    /// ready.
    public void advance() throws IOException, InterruptedException {
        if (isReady()) return;
        for (Reversal reversal : List.copyOf(reversals))
            if (reversal.dueAt() <= System.currentTimeMillis()) revert(reversal);
        while (!pending.isEmpty()
                && scheduleOrigin + pending.getFirst().at().toMillis()
                        <= System.currentTimeMillis()) {
            Step step = pending.removeFirst();
            inject(step);
            scheduleOrigin = lastChangeAt - step.at().toMillis();
        }
        if (!pending.isEmpty()
                || reversals.stream().anyMatch(each -> each.dueAt() != Long.MAX_VALUE)) return;
        OptionalInt serving = operator.servingMaster(audience.slot());
        if (serving.isPresent()) {
            master = serving.getAsInt();
            if (!refusalRules.isEmpty()) mark(refusedConnections() + " connections were refused");
            mark("the servers are ready; the master is " + servers.clientPort(master));
            readyAt = lastChangeAt;
        } else if (System.currentTimeMillis() - lastChangeAt > READY_TIMEOUT_MILLIS) {
            throw new IOException(
                    "the servers had no master %s s after the last fault"
                            .formatted(READY_TIMEOUT_MILLIS / 1000));
        }
    }

    /// Reverts the faults that are still in force.
    public void heal() throws IOException, InterruptedException {
        for (Reversal reversal : List.copyOf(reversals)) revert(reversal);
    }

    public long startedAt() {
        return startedAt;
    }

    public boolean isReady() {
        return readyAt != Long.MAX_VALUE;
    }

    /// Returns the time from which a client could work again, or [Long#MAX_VALUE].
    public long readyAt() {
        return readyAt;
    }

    /// Returns the master as of [#readyAt].
    public int master() {
        return master;
    }

    /// Returns the command log's port of the master that has been replaced, if there is one.
    public OptionalInt formerMaster() {
        return master == firstMaster
                ? OptionalInt.empty()
                : OptionalInt.of(servers.clientPort(firstMaster));
    }

    /// Returns whether each per-client fault has fired for the client with this index in the
    /// audience.
    public boolean hasHit(int client) {
        return rulesByClient.getOrDefault(client, List.of()).stream()
                .allMatch(rules -> rules.stream().anyMatch(id -> servers.hits(id) > 0));
    }

    public long refusedConnections() {
        return refusalRules.stream().mapToLong(servers::hits).sum();
    }

    public List<Mark> marks() {
        return List.copyOf(marks);
    }

    public List<Outage> outages() {
        return List.copyOf(outages);
    }

    private void inject(Step step) throws IOException, InterruptedException {
        List<Integer> ports = resolve(step.target());
        mark(step.text() + " " + ports.stream().map(servers::clientPort).toList());
        var undos = new ArrayList<Action>();
        switch (step.keyword()) {
            case "crash" -> {
                for (int port : ports)
                    undos.add(
                            takeDown(port, () -> servers.crash(port), () -> servers.restart(port)));
            }
            case "pause" -> {
                for (int port : ports)
                    undos.add(
                            takeDown(
                                    port,
                                    () -> servers.setPaused(port, true),
                                    () -> servers.setPaused(port, false)));
            }
            case "failover" ->
                    failOver(
                            ports.getFirst(),
                            step.options().getOrDefault("old-connections", "close"));
            case "reshard" -> reshard(ports.getFirst());
            case "send" -> send(ports, step.options().getOrDefault("command", ""));
            default -> {
                for (long id : addRules(step, ports))
                    undos.add(() -> servers.removeClientFault(id));
            }
        }
        lastChangeAt = System.currentTimeMillis();
        long dueAt =
                step.duration().map(time -> lastChangeAt + time.toMillis()).orElse(Long.MAX_VALUE);
        if (!undos.isEmpty()) reversals.add(new Reversal(dueAt, step, undos));
    }

    private void revert(Reversal reversal) throws IOException, InterruptedException {
        reversals.remove(reversal);
        for (Action undo : reversal.undos()) undo.run();
        mark("over: " + reversal.step().text());
    }

    private void mark(String text) {
        lastChangeAt = System.currentTimeMillis();
        marks.add(new Mark(lastChangeAt, text));
    }

    private List<Integer> resolve(String target) throws IOException {
        if (target.equals(Step.SUBSCRIBER)) return List.of(subscriberNode());
        String actual = target.replaceAll("\\bslot 0\\b", "slot " + audience.slot());
        return new LiveTargetResolver<>(operator.snapshot(), new SplittableRandom())
                .select(LiveTargetResolver.parse(List.of(actual)));
    }

    /// The pattern leaves out the channel on which Sentinels greet each other.
    private int subscriberNode() throws IOException {
        for (int port : operator.responsiveDataNodes())
            if (!operator.callForList(port, "PUBSUB", "CHANNELS", "[^_]*").isEmpty()
                    || !operator.callForList(port, "PUBSUB", "SHARDCHANNELS").isEmpty())
                return port;
        throw new IOException("no node has a subscriber");
    }

    private Action takeDown(int port, Action stop, Action start)
            throws IOException, InterruptedException {
        int index = outages.size();
        var outage =
                new Outage(servers.clientPort(port), System.currentTimeMillis(), Long.MAX_VALUE);
        outages.add(outage);
        stop.run();
        return () -> {
            start.run();
            outages.set(
                    index, new Outage(outage.node(), outage.from(), System.currentTimeMillis()));
        };
    }

    /// @param port the replica to promote in a cluster; elsewhere the servers choose
    private void failOver(int port, String oldConnections)
            throws IOException, InterruptedException {
        int slot = audience.slot();
        int before = operator.servingMaster(slot).orElse(master);
        switch (topology) {
            case CLUSTER -> operator.call(port, "CLUSTER", "FAILOVER");
            case SENTINEL -> {
                int sentinel =
                        operator.responsiveSentinels().stream()
                                .findFirst()
                                .orElseThrow(() -> new IOException("no Sentinel is running"));
                Operator.await(
                        "a Sentinel starts a failover",
                        () ->
                                operator.call(sentinel, "SENTINEL", "FAILOVER", World.MASTER_NAME)
                                        .equals("OK"));
            }
            case MANAGED ->
                    Operator.await(
                            "the service starts a failover",
                            () -> tryManagedFailover(oldConnections));
        }
        Operator.await(
                "the failover is complete",
                () -> operator.servingMaster(slot).orElse(before) != before);
    }

    /// The service refuses until it has seen that a replica is in sync.
    private boolean tryManagedFailover(String oldConnections) throws IOException {
        try {
            servers.failOverManaged(oldConnections);
            return true;
        } catch (IllegalStateException | CompletionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Source: Redis Cluster specification, "Cluster live reconfiguration".
    private void reshard(int to) throws IOException, InterruptedException {
        String slot = "" + audience.slot();
        int from = resolve("master of slot 0").getFirst();
        if (from == to) throw new IOException("the target of reshard serves the slot already");
        String toId = operator.call(to, "CLUSTER", "MYID");
        operator.call(
                to,
                "CLUSTER",
                "SETSLOT",
                slot,
                "IMPORTING",
                operator.call(from, "CLUSTER", "MYID"));
        operator.call(from, "CLUSTER", "SETSLOT", slot, "MIGRATING", toId);
        while (true) {
            List<String> keys =
                    operator.callForList(from, "CLUSTER", "GETKEYSINSLOT", slot, "1000");
            if (keys.isEmpty()) break;
            // A client that misuses ASKING can have created a key on the target too.
            var migrate =
                    Stream.of("MIGRATE", Servers.HOST, "" + to, "", "0", "5000", "REPLACE", "KEYS");
            operator.call(from, Stream.concat(migrate, keys.stream()).toArray(String[]::new));
        }
        operator.call(to, "CLUSTER", "SETSLOT", slot, "NODE", toId);
        operator.call(from, "CLUSTER", "SETSLOT", slot, "NODE", toId);
        Operator.await(
                "all nodes know the slot's new master",
                () -> operator.servingMaster(audience.slot()).orElse(from) == to);
    }

    private void send(List<Integer> ports, String command) throws IOException {
        String[] words = command.strip().split("\\s+", -1);
        for (int i = 0; i < words.length; i++) {
            Matcher id = NODE_ID.matcher(words[i]);
            if (id.matches()) words[i] = operator.call(portOf(id.group(1)), "CLUSTER", "MYID");
        }
        for (int port : ports) if (servers.isResponsive(port)) operator.execute(port, words);
    }

    /// Returns the port of the node that a situation knows by this one.
    private int portOf(String name) {
        int index = Integer.parseInt(name) - World.FIRST_PORT;
        if (index >= 0 && index < servers.ports().size()) return servers.ports().get(index);
        throw new IllegalArgumentException("the world has no node " + name);
    }

    private List<Long> addRules(Step step, List<Integer> ports) {
        Map<String, String> options = step.ruleOptions();
        options.computeIfPresent(
                "error",
                (name, error) ->
                        NODE_ADDRESS
                                .matcher(error)
                                .replaceAll(
                                        match -> "" + servers.clientPort(portOf(match.group()))));
        if (!step.isPerClient()) {
            long id = servers.addClientFault(step.keyword(), options, ports);
            if (step.keyword().equals("refuse-connections")) refusalRules.add(id);
            return List.of(id);
        }
        var all = new ArrayList<Long>();
        List<Map<String, String>> narrowed = audience.narrow(options);
        for (int client = 0; client < narrowed.size(); client++) {
            var ids = new ArrayList<Long>();
            var rule = new TreeMap<>(narrowed.get(client));
            if (step.options().containsKey(Step.CONNECTIONS)) {
                for (String address : connectionsTo(ports)) {
                    rule.put("address", address);
                    ids.add(servers.addClientFault(step.keyword(), rule, ports));
                }
            } else {
                ids.add(servers.addClientFault(step.keyword(), rule, ports));
            }
            rulesByClient.computeIfAbsent(client, key -> new ArrayList<>()).add(ids);
            all.addAll(ids);
        }
        return all;
    }

    private List<String> connectionsTo(List<Integer> ports) {
        List<Integer> nodes = ports.stream().map(servers::clientPort).toList();
        return servers.log().stream()
                .filter(entry -> nodes.contains(entry.node()))
                .map(LoggedCommand::address)
                .distinct()
                .toList();
    }
}
