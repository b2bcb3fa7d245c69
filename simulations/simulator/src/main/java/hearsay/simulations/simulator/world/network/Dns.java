package hearsay.simulations.simulator.world.network;

import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The name service of a world: its records, and the caches that make answers stale. Network faults
/// do not affect it.
public final class Dns {

    /// Receives each answer that differs from the current record.
    public interface StaleAnswerListener {

        /// @param answer null if the name did not resolve
        /// @param isFromClientCache true if the resolver was not asked
        void onStaleAnswer(String name, @Nullable String answer, boolean isFromClientCache);
    }

    /// The host that stands for a name without an address. The endpoint reports the failure,
    /// because it knows whether the process is still there to hear of it.
    static final String UNRESOLVED = "?unresolved";

    private record CacheEntry(@Nullable String ip, long expiresNanos) {}

    private record Impairment(Fault.Lookups fault, Predicate<String> affects, AtomicLong hits) {}

    private final List<Impairment> impairments = new ArrayList<>();
    private final DnsPlan plan;
    private final EventQueue eventQueue;
    private final StaleAnswerListener listener;
    private final Map<String, String> records = new HashMap<>(); // never iterated
    private final Map<String, String> propagated = new TreeMap<>();
    private final Map<String, CacheEntry> cache = new HashMap<>(); // never iterated

    public Dns(DnsPlan plan, EventQueue eventQueue, StaleAnswerListener listener) {
        this.plan = plan;
        this.eventQueue = eventQueue;
        this.listener = listener;
    }

    /// Adds a record that has long existed.
    public void register(String name, String ip) {
        records.put(name, ip);
        propagated.put(name, ip);
    }

    /// Caches every record with a drawn age, as a resolver has them that has long been in use.
    public void fillCache(RandomGenerator rng) {
        long ttlNanos = plan.ttl().toNanos();
        propagated.forEach((name, ip) ->
                cache.put(
                        name, new CacheEntry(ip, eventQueue.nanos() + rng.nextLong(ttlNanos + 1))));
    }

    public void publish(String name, String ip) {
        records.put(name, ip);
        var _ = eventQueue.after(plan.propagation().toNanos(), () -> propagated.put(name, ip));
    }

    public void withdraw(String name) {
        records.remove(name);
        var _ = eventQueue.after(plan.propagation().toNanos(), () -> propagated.remove(name));
    }

    /// Returns the resolver's answer, or null if it has none. The caller accounts for the delay.
    public @Nullable String resolve(String name) {
        for (var impairment : impairments)
            if (impairment.fault.fail() && impairment.affects.test(name)) return null;
        var entry = cache.get(name);
        if (entry == null || entry.expiresNanos <= eventQueue.nanos()) {
            entry = new CacheEntry(propagated.get(name), eventQueue.nanos() + plan.ttl().toNanos());
            cache.put(name, entry);
        }
        reportIfStale(name, entry.ip, false);
        return entry.ip;
    }

    /// Starts a lookup, and returns the time until its answer.
    public long delayNanos(String name) {
        long nanos = plan.delay().toNanos();
        for (var impairment : impairments) {
            if (!impairment.affects.test(name)) continue;
            impairment.hits.incrementAndGet();
            nanos = Math.max(nanos, impairment.fault.time().toNanos());
        }
        return nanos;
    }

    /// Applies a fault to the lookups of some names, whatever the resolver has cached.
    public Effect impair(Fault.Lookups fault, Predicate<String> affects) {
        var impairment = new Impairment(fault, affects, new AtomicLong());
        impairments.add(impairment);
        return new Effect(
                () -> impairments.remove(impairment),
                impairment.hits::get,
                "nobody looked up the names of its nodes");
    }

    /// Returns links that also accept names, and ask the resolver for each connection.
    ///
    /// @param onLookup receives the time of each lookup, for which a server blocks
    public Links forServer(Links links, LongConsumer onLookup) {
        return new ResolvingLinks(links, Duration.ZERO, onLookup);
    }

    /// Returns links that also accept names, and have a cache of their own.
    public Links forClient(Links links) {
        return new ResolvingLinks(links, plan.clientTtl(), _ -> {});
    }

    private void reportIfStale(String name, @Nullable String answer, boolean isFromClientCache) {
        // While a name has no record, no answer would help.
        String current = records.get(name);
        if (current != null && !current.equals(answer))
            listener.onStaleAnswer(name, answer, isFromClientCache);
    }

    private final class ResolvingLinks implements Links {

        private final Links links;
        private final Duration ttl;
        private final LongConsumer onLookup;
        private final Map<String, CacheEntry> ownCache = new HashMap<>(); // never iterated
        private final Set<String> reconnected = new HashSet<>(); // never iterated

        ResolvingLinks(Links links, Duration ttl, LongConsumer onLookup) {
            this.onLookup = onLookup;
            this.links = links;
            this.ttl = ttl;
        }

        @Override
        public void open(String host, int port, long timeoutMillis, LinkListener client) {
            if (host.isEmpty() || Character.isDigit(host.charAt(0)) || host.equals("localhost")) {
                links.open(host, port, timeoutMillis, client);
                return;
            }
            var cached = ownCache.get(host);
            if (cached != null && cached.ip != null && cached.expiresNanos > eventQueue.nanos()) {
                // A client has run since long before the scenario, so the age of its first answer
                // is unknown. The worst case is that it has only just got that answer.
                if (reconnected.add(host))
                    ownCache.put(
                            host, new CacheEntry(cached.ip, eventQueue.nanos() + ttl.toNanos()));
                reportIfStale(host, cached.ip, true);
                links.open(cached.ip, port, timeoutMillis, client);
                return;
            }
            long nanos = delayNanos(host);
            onLookup.accept(nanos);
            var _ =
                    eventQueue.after(
                            nanos,
                            () -> {
                                String ip = resolve(host);
                                long expiresNanos = eventQueue.nanos() + ttl.toNanos();
                                if (ownCache.put(host, new CacheEntry(ip, expiresNanos)) != null)
                                    reconnected.add(host);
                                links.open(
                                        ip == null ? UNRESOLVED : ip, port, timeoutMillis, client);
                            });
        }
    }
}
