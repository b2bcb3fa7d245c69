package hearsay.simulations.simulator.world.network;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;

/// Network address translation: the external addresses under which a machine is reached and seen,
/// while it knows itself by an internal one, such as a container behind its host.
public final class Nat {

    /// The address on which a process actually listens.
    record Target(String ip, int port) {}

    private final Map<Target, Target> forwards = new LinkedHashMap<>();
    private final Map<String, String> externalIps = new LinkedHashMap<>();

    /// The addresses that have changed hands, and where each of their ports leads now.
    private final Map<String, IntFunction<Target>> reassigned = new LinkedHashMap<>();

    Nat() {}

    /// Forwards connections from the external address to the internal one. The internal address
    /// remains reachable.
    public void forward(String externalIp, int externalPort, String internalIp, int internalPort) {
        forwards.put(new Target(externalIp, externalPort), new Target(internalIp, internalPort));
    }

    /// Makes connections opened by a machine appear to come from another IP.
    public void masquerade(String internalIp, String externalIp) {
        externalIps.put(internalIp, externalIp);
    }

    void reassign(String ip, IntFunction<Target> targets) {
        reassigned.put(ip, targets);
    }

    boolean translates(String ip, int port) {
        return reassigned.containsKey(ip) || forwards.containsKey(new Target(ip, port));
    }

    Target target(String ip, int port) {
        var targets = reassigned.isEmpty() ? null : reassigned.get(ip);
        if (targets != null) return targets.apply(port);
        var requested = new Target(ip, port);
        return forwards.isEmpty() ? requested : forwards.getOrDefault(requested, requested);
    }

    String externalIp(String ip) {
        return externalIps.isEmpty() ? ip : externalIps.getOrDefault(ip, ip);
    }
}
