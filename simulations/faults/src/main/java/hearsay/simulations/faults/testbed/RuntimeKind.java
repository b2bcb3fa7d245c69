package hearsay.simulations.faults.testbed;

import static hearsay.simulations.faults.fault.Capability.BACKUPS;
import static hearsay.simulations.faults.fault.Capability.CLIENT_FAULTS;
import static hearsay.simulations.faults.fault.Capability.CLIENT_MACHINES;
import static hearsay.simulations.faults.fault.Capability.HELD_MIGRATIONS;
import static hearsay.simulations.faults.fault.Capability.KUBERNETES;
import static hearsay.simulations.faults.fault.Capability.LATENCY_AND_LOSS;
import static hearsay.simulations.faults.fault.Capability.LONG_COMMANDS;
import static hearsay.simulations.faults.fault.Capability.LOST_WRITES;
import static hearsay.simulations.faults.fault.Capability.MANAGED_PRIMARY;
import static hearsay.simulations.faults.fault.Capability.PARTITIONS;
import static hearsay.simulations.faults.fault.Capability.RECONFIGURATION;
import static hearsay.simulations.faults.fault.Capability.WORKERS;

import hearsay.simulations.faults.fault.Capability;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.syntax.FaultFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The runtimes with their capabilities. The manual's table of faults is generated from them.
public enum RuntimeKind {
    SIMULATED("the simulator (sim)", EnumSet.allOf(Capability.class)),
    EMBEDDED(
            "in-process nodes (the test kit and serve)",
            allExcept(
                    BACKUPS,
                    Capability.REPLACEMENTS,
                    LONG_COMMANDS,
                    WORKERS,
                    KUBERNETES,
                    Capability.NAME_SERVICE,
                    CLIENT_MACHINES,
                    HELD_MIGRATIONS)),
    JVMS("JVMs (--on jvms)", EnumSet.of(PARTITIONS, CLIENT_FAULTS, RECONFIGURATION)),
    PRIVATE_NETWORK(
            "JVMs on a private network (--on network-jvms)",
            EnumSet.of(PARTITIONS, CLIENT_FAULTS, LATENCY_AND_LOSS, RECONFIGURATION)),
    REDIS_SERVER("redis-server (--on redis-server or mixed)", EnumSet.of(RECONFIGURATION)),
    REDIS_SERVER_ON_PRIVATE_NETWORK(
            "redis-server on a private network (--on network)",
            EnumSet.of(PARTITIONS, LATENCY_AND_LOSS, RECONFIGURATION)),

    CLIENTS(
            "tests of client libraries (check clients)",
            allExcept(
                    BACKUPS,
                    Capability.REPLACEMENTS,
                    LONG_COMMANDS,
                    WORKERS,
                    KUBERNETES,
                    Capability.NAME_SERVICE,
                    CLIENT_MACHINES,
                    HELD_MIGRATIONS,
                    LOST_WRITES)),
    CLIENTS_ON_REDIS_SERVER(
            "tests of client libraries on redis-server (check clients --real)",
            EnumSet.of(CLIENT_FAULTS, MANAGED_PRIMARY)),
    SIMULATED_BINARIES(
            "real servers in the simulator (sim --server)",
            allExcept(LONG_COMMANDS, HELD_MIGRATIONS)),
    PROXIED(
            "real servers in tests (the test kit and serve with server)",
            EnumSet.of(
                    PARTITIONS,
                    LATENCY_AND_LOSS,
                    Capability.BANDWIDTH,
                    CLIENT_FAULTS,
                    MANAGED_PRIMARY,
                    LOST_WRITES)),
    PROXIED_JVMS(
            "JVMs in tests (the test kit with jvms)",
            EnumSet.of(PARTITIONS, CLIENT_FAULTS, LOST_WRITES));

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // never changed
    private final Set<Capability> capabilities;

    RuntimeKind(String description, Set<Capability> capabilities) {
        this.description = description;
        this.capabilities = capabilities;
    }

    /// Returns the runtime of real processes.
    ///
    /// @param usesRedisServer true if any of them is not a Hearsay node
    public static RuntimeKind ofProcesses(boolean usesRedisServer, boolean hasPrivateNetwork) {
        if (hasPrivateNetwork)
            return usesRedisServer ? REDIS_SERVER_ON_PRIVATE_NETWORK : PRIVATE_NETWORK;
        return usesRedisServer ? REDIS_SERVER : JVMS;
    }

    private static Set<Capability> allExcept(Capability... missing) {
        return EnumSet.complementOf(EnumSet.copyOf(List.of(missing)));
    }

    public String description() {
        return description;
    }

    /// Returns whether the runtime's time is virtual.
    public boolean isSimulated() {
        return this == SIMULATED || this == SIMULATED_BINARIES;
    }

    public boolean has(Capability capability) {
        return capabilities.contains(capability);
    }

    public boolean supports(Fault fault) {
        return capabilities.containsAll(fault.requirements());
    }

    /// @throws InvalidFaultException with the [#refusal], if there is one
    public void check(Fault fault) {
        var refusal = refusal(fault);
        if (refusal.isPresent()) throw new InvalidFaultException("fault", refusal.get());
    }

    /// Names what a fault needs and this runtime lacks.
    public String describeMissing(Fault fault) {
        return fault.requirements().stream()
                .filter(needed -> !capabilities.contains(needed))
                .map(Capability::description)
                .collect(Collectors.joining(" and "));
    }

    /// Explains why this runtime cannot apply a fault, and names those that can; empty if it can.
    public Optional<String> refusal(Fault fault) {
        if (supports(fault)) return Optional.empty();
        if (fault instanceof Fault.Random(var choices))
            return choices.stream().flatMap(choice -> refusal(choice.fault()).stream()).findFirst();
        return Optional.of(
                "%s does not work with %s, because it needs %s; it works with %s"
                        .formatted(
                                FaultFormatter.keyword(fault),
                                description,
                                describeMissing(fault),
                                Stream.of(values())
                                        .filter(other -> other.supports(fault))
                                        .limit(3)
                                        .map(other -> other.description)
                                        .collect(Collectors.joining(" or "))));
    }
}
