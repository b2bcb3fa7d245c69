package hearsay.simulations.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.fault.Latency;
import hearsay.simulations.runtime.Agenda;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Everything between the machines of a world. A machine has one IP; a process on it is a
/// [Station], plugged in when it starts and unplugged when it ends.
///
/// Below the ports of a node lies a TCP of its own, in whole flushes and whole messages instead of
/// packets: connections are made by three messages, what a path does not let through is tried again
/// after 200 ms, 400 ms and so on, and given up after fifteen minutes. Nothing is told to anybody
/// within the call that caused it.
///
/// What goes wrong is a [Disturbance]. Any number of them may hold at once, each ends by itself,
/// and [#heal] ends all. Machines are named by their IPs; those that appear later are concerned
/// too.
public final class Network {

    private static final PathConditions LOOPBACK =
            PathConditions.of(Latency.always(Duration.ofNanos(10_000)));

    private final Agenda agenda;
    private final RandomGenerator chance;
    private final Deliveries deliveries;
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final List<Place> numbered = new ArrayList<>();
    private final Nat nat = new Nat();

    /// The kernel of the process that is plugged in, or was, by the number of its machine.
    private final List<@Nullable Kernel> kernels = new ArrayList<>();

    private final List<Rule> lasting = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final Map<Latency, Sampler> samplers = new LinkedHashMap<>();
    private PathConditions conditions = PathConditions.QUIET;
    private long machineBandwidth;
    private boolean areAllWaysShort = true;

    public Network(Agenda agenda, RandomGenerator chance) {
        this.agenda = agenda;
        deliveries = new Deliveries(agenda);
        this.chance = chance;
    }

    /// A process comes to life on the machine of that IP.
    ///
    /// @throws IllegalStateException if one is alive there
    public Station plug(String ip) {
        var place = place(ip);
        if (kernel(place) != null) throw new IllegalStateException(ip + " is plugged in already");
        var kernel = new Kernel(place, agenda, deliveries, this::kernel);
        kernels.set(place.number(), kernel);
        place.plugged();
        return new Station(kernel, nat, new WaysFrom(place));
    }

    /// That of the process which is plugged in there, null if there is none.
    private @Nullable Kernel kernel(Place place) {
        var last = kernels.get(place.number());
        return last != null && last.isPlugged() ? last : null;
    }

    /// Addresses that lead elsewhere.
    public Nat nat() {
        return nat;
    }

    /// From now on a PING to a node that has nothing to do but to answer is answered at once, where
    /// the way is short and nothing disturbs it. In a large cluster nearly all that happens is
    /// this, and three turns of nodes for each are too many.
    public void exchangeDirectly() {
        deliveries.exchangeDirectly();
    }

    /// The clock of a machine was set, or runs at another speed from now on.
    public void clockChanged() {
        deliveries.disturbed();
    }

    public boolean areExchangesDirect() {
        return deliveries.areExchangesDirect();
    }

    /// What watches the bus from now on, null for nothing.
    public void tap(@Nullable Tap newTap) {
        deliveries.tap(newTap);
    }

    // How it carries.

    /// What holds wherever nothing else is said.
    public PathConditions conditions() {
        return conditions;
    }

    public void conditions(PathConditions usual) {
        conditions = usual;
        straighten();
    }

    /// How much each machine can send, to all others together.
    ///
    /// @param bytes per second, 0 for any amount
    public void machineBandwidth(long bytes) {
        machineBandwidth = bytes;
        deliveries.disturbed();
        for (var place : numbered) place.bandwidth(bytes);
    }

    /// Lets a route carry otherwise for good, as a way between distant places does: nothing heals
    /// it.
    public void always(NetworkRoute route, UnaryOperator<PathConditions> how) {
        lasting.add(new Rule.Change(route, over -> {}, how));
        straighten();
    }

    /// Lets a route carry otherwise than it would; of several changes the later ones build upon the
    /// earlier.
    public Disturbance change(NetworkRoute route, UnaryOperator<PathConditions> how) {
        return begin(new Rule.Change(route, this::ended, how));
    }

    // Partitions: connections stay, and what is sent waits for a retransmission that passes.

    /// Nothing passes there.
    public Disturbance cut(NetworkRoute route) {
        return begin(new Rule.Cut(route, this::ended));
    }

    /// Each group keeps to itself: halves, thirds. A node in none still reaches all.
    public Disturbance partition(List<? extends Collection<String>> groups) {
        return cut(NetworkRoute.across(groups));
    }

    /// Each reaches only the next one and the one before.
    public Disturbance ring(List<String> ips) {
        return cut(NetworkRoute.acrossRing(ips));
    }

    /// Two sides, and one that reaches both.
    public Disturbance bridge(Collection<String> left, String bridge, Collection<String> right) {
        return cut(NetworkRoute.between(left, right).except(List.of(bridge)));
    }

    /// These together, cut off from everybody else.
    public Disturbance isolate(Collection<String> ips) {
        return cut(NetworkRoute.around(ips));
    }

    // What happens to messages and links.

    /// Messages of the bus are lost, by chance.
    public Disturbance drop(
            NetworkRoute route, Collection<BusMessage.Type> types, double probability) {
        return drop(route, types, probability, Integer.MAX_VALUE);
    }

    /// The next `count` messages of the bus that go this way are lost.
    public Disturbance dropNext(NetworkRoute route, Collection<BusMessage.Type> types, int count) {
        return drop(route, types, 1, count);
    }

    /// @param count how many at most
    public Disturbance drop(
            NetworkRoute route, Collection<BusMessage.Type> types, double probability, int count) {
        return begin(
                new Rule.Drop(
                        route, this::ended, chance, EnumSet.copyOf(types), probability, count));
    }

    /// What is sent there waits in the network, and arrives in its order when this ends.
    public Disturbance hold(NetworkRoute route) {
        return begin(new Rule.Hold(route, this::ended));
    }

    /// Ends connections that lead this way or back, at both sides.
    ///
    /// @return how many
    public int reset(NetworkRoute route) {
        int count = 0;
        for (var socket : connections(route)) if (socket.tear()) count++;
        return count;
    }

    /// Leaves connections half-open: the one side loses them, and the other hears nothing of it.
    /// What that one writes vanishes until it gives up.
    ///
    /// @return how many
    public int forget(String losing, String unaware) {
        int count = 0;
        for (var socket : connections(NetworkRoute.oneWay(List.of(losing), List.of(unaware)))) {
            if (socket.ip().equals(losing) && socket.tearOneSided()) count++;
        }
        return count;
    }

    /// Ends all disturbances. Connections that were lost stay lost.
    public void heal() {
        var ending = List.copyOf(rules);
        rules.clear();
        for (var rule : ending) rule.end();
        straighten();
    }

    /// Those that have not ended, the earliest first.
    public List<Disturbance> disturbances() {
        return List.copyOf(rules);
    }

    // What it tells.

    /// A number made of everything that was delivered so far (when, from where, to where, what and
    /// how long): two runs with the same number are the same.
    public long fingerprint() {
        return deliveries.fingerprint();
    }

    /// How many deliveries there have been.
    public long delivered() {
        return deliveries.count();
    }

    private Disturbance begin(Rule rule) {
        rules.add(rule);
        straighten();
        return rule;
    }

    private void ended(Rule rule) {
        if (rules.remove(rule)) straighten();
    }

    private void straighten() {
        deliveries.disturbed();
        deliveries.opened();
        areAllWaysShort =
                lasting.isEmpty()
                        && rules.isEmpty()
                        && conditions.isPlain()
                        && sampler(conditions.latency()).isShort();
        for (var place : numbered) place.paths().forEach(this::straighten);
    }

    private void straighten(Path path) {
        if (path.from() == path.to()) return;
        path.straighten(conditions);
        for (var rule : lasting) rule.bendIfConcerned(path);
        for (var rule : rules) rule.bendIfConcerned(path);
        path.settle(sampler(path.conditions().latency()));
    }

    private List<Socket> connections(NetworkRoute route) {
        for (var owner : deliveries.linkOwners()) owner.useLinks(route);
        var found = new ArrayList<Socket>();
        for (var place : numbered) {
            var kernel = kernel(place);
            if (kernel == null) continue;
            for (var socket : kernel.sockets()) {
                String there = socket.out.to().ip();
                if (route.leads(place.ip(), there) || route.leads(there, place.ip()))
                    found.add(socket);
            }
        }
        return found;
    }

    private Sampler sampler(Latency latency) {
        return samplers.computeIfAbsent(latency, Sampler::new);
    }

    private Place place(String ip) {
        var place = places.get(ip);
        if (place != null) return place;
        var added = new Place(ip, numbered.size());
        added.bandwidth(machineBandwidth);
        places.put(ip, added);
        numbered.add(added);
        kernels.add(null);
        return added;
    }

    /// The way from one machine to another; the way back is there, too.
    private Path path(Place from, Place to) {
        var path = from.pathTo(to);
        if (path != null) return path;
        if (from != to) connect(to, from);
        return connect(from, to);
    }

    private final class WaysFrom implements Ways {

        private final Place here;

        WaysFrom(Place here) {
            this.here = here;
        }

        @Override
        public Place place(String host) {
            boolean isHere = host.equals("localhost") || host.startsWith("127.");
            return isHere ? here : Network.this.place(host);
        }

        @Override
        public Path to(Place there) {
            return path(here, there);
        }

        /// Two thousand machines have four million ways, which are not made just to be asked.
        @Override
        public boolean areShort(Place there) {
            if (areAllWaysShort && there != here) return true;
            var way = to(there);
            return way.isShort() && way.back().isShort();
        }
    }

    private Path connect(Place from, Place to) {
        var usual = from == to ? LOOPBACK : conditions;
        var added = new Path(from, to, agenda, chance, usual, sampler(usual.latency()));
        from.add(added);
        straighten(added);
        return added;
    }
}
