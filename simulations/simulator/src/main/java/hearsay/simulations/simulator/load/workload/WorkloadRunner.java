package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.Subscription;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs all clients of a scenario with the real client library, against a simulated world or real
/// processes. Each operation is recorded in the history when its outcome is known.
///
/// Clients are numbered consecutively from 0, workload by workload. A pub/sub workload has as many
/// subscribers as publishers, and a stream workload as many group readers as writers; their numbers
/// follow those of the writers.
///
/// Everything runs on the event loop of the clients' ports, and these methods must be called on it
/// too.
public final class WorkloadRunner {

    private final List<Workload> workloads;
    private final ClientEnvironment environment;
    private final Supplier<RandomGenerator> rng;
    private final History history;
    private final List<OperationGenerator> generators = new ArrayList<>();
    private final List<AbstractClient> clients = new ArrayList<>();
    private final List<ChannelSubscriber> subscribers = new ArrayList<>();

    /// The clients that need not wait for a workload's setup.
    private final List<AbstractClient> toOpen = new ArrayList<>();

    /// The clients of the workloads that last as long as the scenario, by their numbers.
    private final Map<Integer, WorkloadClient> staying = new TreeMap<>();

    /// The subscriptions of those workloads. They are recorded when their end is known.
    private final List<Subscription> openSubscriptions = new ArrayList<>();

    private Optional<Duration> scenarioEnd = Optional.empty();
    private boolean isExtended;
    private int nextClientNumber;
    private @Nullable FinalReader finalReader;

    /// @param rng supplies a separate random generator for each client
    public WorkloadRunner(
            List<Workload> workloads,
            ClientEnvironment environment,
            Supplier<RandomGenerator> rng,
            History history) {
        this.workloads = List.copyOf(workloads);
        this.environment = environment;
        this.rng = rng;
        this.history = history;
    }

    /// Keeps the clients of the workloads that end at this time connected until [#finish], so that
    /// they can [#extendWindow] or [#probe]. Call it before they connect.
    public void stayAfter(Duration end) {
        scenarioEnd = Optional.of(end);
    }

    /// Connects the clients ahead of [#begin], which must follow after exactly the given time.
    public void connect(long leadNanos) {
        createClients(leadNanos);
        clients.forEach(AbstractClient::connect);
    }

    /// Starts the workloads. Their times are relative to this call.
    public void begin() {
        if (clients.isEmpty()) createClients(0);
        toOpen.forEach(AbstractClient::open);
        subscribers.forEach(ChannelSubscriber::open);
    }

    private void createClients(long leadNanos) {
        long zeroNanos = nanos() + leadNanos;
        var values = new UniqueValues();

        Map<Workload.Kind, Integer> countByKind = new EnumMap<>(Workload.Kind.class);
        for (var workload : workloads) {
            var suffix = OperationGenerators.nextSuffix(workload, countByKind);
            var generator = OperationGenerators.of(workload, values, suffix);
            generators.add(generator);
            if (workload.isUnthrottled()) history.setModelsOverload();
            long startNanos = zeroNanos + workload.start().toNanos();
            long endNanos = zeroNanos + workload.end().toNanos();
            var unsent =
                    new UnsentRequests(
                            workload, OperationGenerators.names(workload, suffix), history);
            toOpen.add(addClients(workload, generator, unsent, startNanos, endNanos));
            switch (workload.kind()) {
                case PUBSUB -> addSubscribers(workload, suffix, startNanos, endNanos);
                case STREAMS -> toOpen.addAll(addReaders(workload, suffix, startNanos, endNanos));
                case COUNTERS, REGISTERS, LISTS, SETS, TRANSFERS, SCRIPTS -> {}
            }
        }
    }

    private long nanos() {
        return environment.ports().apply(Operation.READ_BACK).loop().nanoTime()
                - environment.originNanos();
    }

    private boolean stays(Workload workload) {
        return scenarioEnd.equals(Optional.of(workload.end()));
    }

    /// Subscribers and group readers must outlast every message, including those of probes.
    private long endOfConsumers(Workload workload, long endNanos) {
        return stays(workload) ? Long.MAX_VALUE : endNanos;
    }

    /// Returns whether all clients have finished and no operation is in flight.
    public boolean isFinished() {
        for (var client : clients) if (!client.isClosed()) return false;
        for (var subscriber : subscribers) if (!subscriber.isClosed()) return false;
        return true;
    }

    /// Returns whether all clients have been served promptly and without errors since the last
    /// call. Group readers block on purpose, so they do not count.
    public boolean takeIsServed() {
        boolean isServed = true;
        for (var client : clients)
            if (client instanceof WorkloadClient) isServed &= client.takeIsServed();
        return isServed;
    }

    /// Returns whether a client still waits for a reply or for messages. One that cannot connect
    /// waits for neither.
    public boolean isBusy() {
        return clients.stream().anyMatch(AbstractClient::isBusy)
                || subscribers.stream().anyMatch(ChannelSubscriber::isListening);
    }

    /// Lets the clients that stay go on beyond the scenario's end, until [#endWindow].
    public void extendWindow() {
        isExtended = true;
        staying.values().forEach(WorkloadClient::extendWindow);
    }

    /// Ends the time in which requests become due.
    public void endWindow() {
        for (var client : clients) if (client instanceof WorkloadClient own) own.endWindow();
        for (Subscription open : openSubscriptions)
            history.addSubscription(
                    new Subscription(
                            open.clientCount(),
                            open.channels(),
                            open.fromNanos(),
                            isExtended ? nanos() : open.untilNanos()));
        openSubscriptions.clear();
    }

    /// Returns whether a client can [#probe].
    public boolean canProbe(int client) {
        return staying.containsKey(client);
    }

    /// Returns whether a client that can probe still waits for a request of the window.
    public boolean isWaitingForWindow() {
        return staying.values().stream().anyMatch(WorkloadClient::isWaitingForWindow);
    }

    /// Lets the clients that stay send requests after the window, until [#finish].
    ///
    /// @param slowsDown true to send them ever more rarely, false to keep the workload's rate
    public void probe(boolean slowsDown) {
        staying.values().forEach(client -> client.probe(slowsDown));
    }

    /// Brings the end of all workloads forward to now. Operations in flight may complete.
    public void finish() {
        endWindow();
        clients.forEach(AbstractClient::finish);
        subscribers.forEach(ChannelSubscriber::finish);
    }

    /// Stops all clients. Operations in flight are recorded as unanswered.
    public void stop() {
        endWindow();
        for (var client : clients) client.close();
        for (var subscriber : subscribers) subscriber.close();
        if (finalReader != null) finalReader.close();
    }

    /// Reads every key in the history again as the client [Operation#READ_BACK], once the cluster
    /// is quiescent.
    ///
    /// @param onDone called when all keys are read; never called if the cluster is unreachable
    public void readBack(Runnable onDone) {
        var reader =
                new FinalReader(generators, environment, history, rng.get(), rng.get(), onDone);
        finalReader = reader;
        reader.open();
    }

    /// Creates a workload's clients and returns the first. It runs the setup; the others start once
    /// that is done.
    private WorkloadClient addClients(
            Workload workload,
            OperationGenerator generator,
            UnsentRequests unsent,
            long startNanos,
            long endNanos) {
        var remainingClients = new ArrayList<WorkloadClient>();
        var setupClient =
                client(
                        workload,
                        generator,
                        unsent,
                        () -> remainingClients.forEach(WorkloadClient::open),
                        startNanos,
                        endNanos);
        for (int i = 1; i < workload.clients(); i++)
            remainingClients.add(client(workload, generator, unsent, null, startNanos, endNanos));
        return setupClient;
    }

    private WorkloadClient client(
            Workload workload,
            OperationGenerator generator,
            UnsentRequests unsent,
            @Nullable Runnable onSetupDone,
            long startNanos,
            long endNanos) {
        var client =
                new WorkloadClient(
                        nextClientNumber++,
                        workload,
                        generator,
                        unsent,
                        onSetupDone,
                        startNanos,
                        endNanos,
                        environment.with(workload.connection()),
                        history,
                        rng.get(),
                        rng.get());
        clients.add(client);
        if (stays(workload)) {
            client.stayAfterEnd();
            staying.put(client.number(), client);
        }
        return client;
    }

    private void addSubscribers(Workload workload, String suffix, long startNanos, long endNanos) {
        var channels = keys(OperationGenerators.names(workload, suffix));
        var subscription =
                new Subscription(
                        workload.clients(),
                        channels.stream()
                                .map(name -> new String(name, StandardCharsets.UTF_8))
                                .toList(),
                        startNanos,
                        endNanos);
        if (stays(workload)) openSubscriptions.add(subscription);
        else history.addSubscription(subscription);
        for (int i = 0; i < workload.clients(); i++)
            subscribers.add(
                    new ChannelSubscriber(
                            nextClientNumber++,
                            channels,
                            endOfConsumers(workload, endNanos),
                            environment.with(workload.connection()),
                            history,
                            rng.get()));
    }

    /// Creates the readers and divides the streams among them, so that every stream has a reader
    /// and every reader a stream.
    private List<GroupReader> addReaders(
            Workload workload, String suffix, long startNanos, long endNanos) {
        var streams = keys(OperationGenerators.names(workload, suffix));
        int count = workload.clients();
        var readers = new ArrayList<GroupReader>();
        for (int i = 0; i < count; i++) {
            var assigned = new ArrayList<byte[]>();
            for (int s = i; s < streams.size(); s += count) assigned.add(streams.get(s));
            if (assigned.isEmpty()) assigned.add(streams.get(i % streams.size()));
            readers.add(
                    new GroupReader(
                            nextClientNumber++,
                            assigned,
                            startNanos,
                            endOfConsumers(workload, endNanos),
                            environment.with(workload.connection()),
                            history,
                            rng.get(),
                            rng.get()));
        }
        clients.addAll(readers);
        return readers;
    }

    private static List<byte[]> keys(KeyNames names) {
        var keys = new ArrayList<byte[]>();
        for (int i = 0; i < names.size(); i++) keys.add(names.bytes(i));
        return keys;
    }
}
