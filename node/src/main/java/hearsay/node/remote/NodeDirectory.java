package hearsay.node.remote;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// A registry of the nodes in all JVMs of the Akka cluster, for launching and monitoring. Nodes
/// make no decisions based on it: an entry may be seconds old, and the entries of a hung JVM
/// remain.
///
/// Each entry is a passive actor registered with the receptionist. The node's details are encoded
/// in the actor's name, so reading them needs no message.
public final class NodeDirectory {

    /// @param name the node's name, assigned by its launcher
    /// @param ip the IP address for clients
    /// @param port the port for clients
    /// @param jvm the `ip:port` of its JVM's remoting
    public record Entry(String name, String ip, int port, String jvm) {}

    private static final ServiceKey<Unregister> NODES_KEY =
            ServiceKey.create(Unregister.class, "nodes");

    private static final Comparator<Entry> BY_ADDRESS =
            Comparator.comparing(Entry::ip).thenComparingInt(Entry::port);

    private record Unregister() {}

    private final Jvm jvm;
    private final String localAddress;

    NodeDirectory(Jvm jvm) {
        this.jvm = jvm;
        localAddress = jvm.host() + ":" + jvm.port();
    }

    /// Registers a node of this JVM.
    ///
    /// @return an action that unregisters the node
    public Runnable register(String name, String ip, int port) {
        String encoded = String.join(",", encode(name), encode(ip), Integer.toString(port));
        var entry = jvm.spawn(entryBehavior(), "node:" + encoded, Props.empty());
        return () -> entry.tell(new Unregister());
    }

    /// Passes all entries, ordered by address, to the observer immediately and after every change.
    /// The observer runs on one of the directory's threads.
    ///
    /// @return an action that cancels the subscription
    public Runnable watch(Consumer<List<Entry>> observer) {
        var watcher = jvm.spawnAnonymous(watcherBehavior(observer), Props.empty());
        return () -> jvm.stop(watcher);
    }

    private static Behavior<Unregister> entryBehavior() {
        return Behaviors.setup(context -> {
            context.getSystem()
                    .receptionist()
                    .tell(Receptionist.register(NODES_KEY, context.getSelf()));
            return Behaviors.receive(Unregister.class)
                    .onMessage(Unregister.class, _ -> Behaviors.stopped())
                    .build();
        });
    }

    private Behavior<Receptionist.Listing> watcherBehavior(Consumer<List<Entry>> observer) {
        return Behaviors.setup(context -> {
            context.getSystem()
                    .receptionist()
                    .tell(Receptionist.subscribe(NODES_KEY, context.getSelf()));
            return Behaviors.receive(Receptionist.Listing.class)
                    .onMessage(
                            Receptionist.Listing.class,
                            listing -> {
                                observer.accept(toEntries(listing));
                                return Behaviors.same();
                            })
                    .build();
        });
    }

    private List<Entry> toEntries(Receptionist.Listing listing) {
        return listing.getAllServiceInstances(NODES_KEY).stream()
                .map(this::toEntry)
                .sorted(BY_ADDRESS)
                .toList();
    }

    private Entry toEntry(ActorRef<Unregister> node) {
        var address = node.path().address();
        String location = address.hasGlobalScope() ? address.hostPort() : localAddress;
        String[] fields = node.path().name().substring("node:".length()).split(",", -1);
        return new Entry(
                decode(fields[0]),
                decode(fields[1]),
                Integer.parseInt(fields[2]),
                location.substring(location.indexOf('@') + 1));
    }

    /// URL-encodes text for an actor name, which allows nearly the same characters as a URL.
    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
