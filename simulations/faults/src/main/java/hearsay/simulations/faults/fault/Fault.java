package hearsay.simulations.faults.fault;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.migration.MigrationMethod;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.model.Slot;
import hearsay.node.fault.ClientFaultRule;
import hearsay.node.proxy.OldConnections;
import hearsay.node.version.ServerVersion;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// A failure or an operator action, as a value. [ScheduledFault] adds the time, the targets and the
/// duration. A fault with a duration is reverted when that ends, as described for each type.
public sealed interface Fault {

    /// Returns the lines of redis.conf that this fault changes.
    default List<String> directives() {
        return List.of();
    }

    /// Returns the category of [Heal] that reverts this fault; empty if nothing does.
    default Optional<Heal.What> healCategory() {
        return Optional.empty();
    }

    /// Returns whether this fault can be reverted, and so can have a duration.
    default boolean isRevertible() {
        return healCategory().isPresent();
    }

    /// Returns what a runtime needs for this fault, besides processes to kill and send commands to.
    default List<Capability> requirements() {
        return List.of();
    }

    /// Returns a copy with the ports that it names shifted by the given offset.
    default Fault shiftPorts(int offset) {
        return this;
    }

    /// A fault that `heal` with `what = processes` reverts.
    sealed interface OnProcesses extends Fault {
        @Override
        default Optional<Heal.What> healCategory() {
            return Optional.of(Heal.What.PROCESSES);
        }
    }

    /// A fault that `heal` with `what = network` reverts.
    sealed interface OnNetwork extends Fault {
        @Override
        default Optional<Heal.What> healCategory() {
            return Optional.of(Heal.What.NETWORK);
        }
    }

    /// A fault that `heal` with `what = clocks` reverts.
    sealed interface OnClocks extends Fault {
        @Override
        default Optional<Heal.What> healCategory() {
            return Optional.of(Heal.What.CLOCKS);
        }

        @Override
        default List<Capability> requirements() {
            return List.of(Capability.CLOCKS);
        }
    }

    /// A fault that `heal` with `what = disks` reverts.
    sealed interface OnDisks extends Fault {
        @Override
        default Optional<Heal.What> healCategory() {
            return Optional.of(Heal.What.DISKS);
        }

        @Override
        default List<Capability> requirements() {
            return List.of(Capability.DISKS);
        }
    }

    // --- Process faults

    /// `kill -9`: connections are reset, and unsynced data survives in the page cache. Reverted by
    /// starting the node with its disk.
    record Crash() implements OnProcesses {}

    /// The machine loses power, with all its processes: unsynced data is lost and peers are not
    /// notified. Reverted by starting each node with what is left on its disk.
    record PowerCut() implements OnProcesses {

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.POWER_CUTS);
        }
    }

    /// SIGTERM: the process lets its replicas catch up, saves as configured, and exits. Reverted by
    /// starting the node with its disk.
    record Stop() implements OnProcesses {}

    /// Starts a node, stopping it first if it is running. Not reverted.
    ///
    /// @param withDisk true to keep its files; without them it is a new node
    /// @param bySigterm true to stop it as in [Stop], false as in [Crash]
    /// @param directives the lines of redis.conf that change from then on
    record Restart(
            boolean withDisk, boolean bySigterm, Replacement replacement, List<String> directives)
            implements Fault {
        public Restart {
            directives = List.copyOf(directives);
        }

        public Restart(boolean withDisk, boolean bySigterm, Replacement replacement) {
            this(withDisk, bySigterm, replacement, List.of());
        }

        public Restart(boolean withDisk, boolean bySigterm) {
            this(withDisk, bySigterm, Replacement.NONE);
        }

        public Restart(boolean withDisk) {
            this(withDisk, false);
        }

        @Override
        public List<Capability> requirements() {
            if (!replacement.equals(Replacement.NONE)) return List.of(Capability.REPLACEMENTS);
            return directives.isEmpty() ? List.of() : List.of(Capability.RECONFIGURATION);
        }
    }

    /// Crashes a node, and starts it with the files that it had when the scenario began, as from an
    /// old backup. Not reverted.
    record Restore() implements Fault {
        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BACKUPS);
        }
    }

    /// Restarts nodes one after another, as for an upgrade. Not reverted.
    ///
    /// @param bySigterm as in [Restart]
    /// @param down how long each node stays down
    /// @param gap time from starting one node to stopping the next
    /// @param version the server version to restart as; empty for no change. If the upgraded nodes
    ///   do not work with the others, the last ones are rolled back and the upgrade stops
    /// @param directives as in [Restart]
    record RollingRestart(
            Order order,
            Step step,
            boolean bySigterm,
            Duration down,
            Duration gap,
            Optional<ServerVersion> version,
            Runbook runbook,
            List<String> directives)
            implements Fault {
        public RollingRestart {
            directives = List.copyOf(directives);
            Objects.requireNonNull(version);
            Objects.requireNonNull(order);
            Objects.requireNonNull(step);
            ArgumentChecks.requireNonNegative("down", down);
            ArgumentChecks.requireNonNegative("gap", gap);
        }

        public RollingRestart(
                Order order, Step step, boolean bySigterm, Duration down, Duration gap) {
            this(order, step, bySigterm, down, gap, Optional.empty(), Runbook.NONE, List.of());
        }

        /// The restart order, based on the roles at each step.
        public enum Order {
            REPLICAS_FIRST,
            MASTERS_FIRST,
            BY_PORT
        }

        /// The unit that is restarted together.
        public enum Step {
            NODE,
            MACHINE,
            ZONE
        }

        @Override
        public List<Capability> requirements() {
            if (version.isPresent()) return List.of(Capability.UPGRADES);
            return directives.isEmpty() ? List.of() : List.of(Capability.RECONFIGURATION);
        }
    }

    /// Pauses the process, like SIGSTOP or a long garbage collection; incoming data is queued.
    /// Reverted by resuming it.
    record Pause() implements OnProcesses {}

    /// Pauses a worker that runs user code, like a long garbage collection. Reverted by resuming
    /// it.
    ///
    /// @param who the worker's number, [#ANY], or [#IT] for the worker that the triggering event is
    ///   about
    record PauseWorker(String who) implements OnProcesses {
        public static final String ANY = "any";
        public static final String IT = "it";

        public PauseWorker {
            if (!who.equals(ANY) && !who.equals(IT) && !who.matches("[0-9]{1,4}"))
                throw new IllegalArgumentException(
                        "'" + who + "' is not a worker; expected a number, any or it");
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.WORKERS);
        }
    }

    // --- Clock faults

    /// Steps the wall clock.
    ///
    /// @param by the step, backwards if negative. Reverted by the opposite step
    record ClockJump(Duration by) implements OnClocks {
        public ClockJump {
            if (by.isZero()) throw new IllegalArgumentException("a clock jump must not be 0s");
        }
    }

    /// Makes the clock drift. Reverting restores the normal rate but keeps the accumulated offset.
    ///
    /// @param partsPerMillion how much faster the clock runs; slower if negative
    record ClockDrift(double partsPerMillion) implements OnClocks {
        public ClockDrift {
            if (!(Math.abs(partsPerMillion) < 1_000_000))
                throw new IllegalArgumentException(
                        "ppm must be between -1000000 and 1000000, but was " + partsPerMillion);
        }
    }

    // --- Partitions

    /// Partitions the network. Reverting heals this partition and leaves others in place.
    record Partition(Shape shape, Clients clients) implements OnNetwork {
        public Partition {
            Objects.requireNonNull(shape);
            Objects.requireNonNull(clients);
        }

        /// The partition's topology. "Next" refers to port order.
        public enum Shape {
            /// The targets, as a group, are cut off from all other nodes.
            ISOLATE,
            /// The nodes are split into two random halves, with the first target in the larger one.
            HALVES,
            /// Each node reaches only the next and the previous one.
            RING,
            /// Two random halves, with the first target able to reach both.
            BRIDGE,
            /// One-way: messages from the targets to other nodes are dropped.
            MUTE,
            /// One-way: messages from other nodes to the targets are dropped.
            DEAF
        }

        /// The nodes that clients can still reach. Ignored for a ring, which never affects clients.
        public enum Clients {
            /// All nodes: the partition affects only links between nodes.
            EVERYWHERE,
            /// The targets (for halves and bridge: the smaller half).
            WITH_TARGETS,
            /// The nodes that are not targets (for halves and bridge: the larger half).
            WITH_OTHERS,
            /// Clients alternate between the targets' side and the other side.
            BOTH_SIDES;
        }

        @Override
        public List<Capability> requirements() {
            if (clients == Clients.EVERYWHERE || shape == Shape.RING)
                return List.of(Capability.PARTITIONS);
            boolean isPerClient =
                    clients == Clients.BOTH_SIDES || shape == Shape.MUTE || shape == Shape.DEAF;
            return List.of(
                    Capability.PARTITIONS,
                    isPerClient ? Capability.CLIENT_MACHINES : Capability.CLIENT_FAULTS);
        }
    }

    // --- Link conditions: to and from the targets, or everywhere if all nodes are targeted

    /// Changes the packet latency. Reverted by restoring the previous latency.
    record Delay(Latency latency) implements OnNetwork {
        public Delay {
            Objects.requireNonNull(latency);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.LATENCY_AND_LOSS);
        }
    }

    /// Drops packets: bus messages are lost, and streams are delayed by retransmission. Reverted by
    /// restoring the previous loss rate.
    record Loss(double probability) implements OnNetwork {
        public Loss {
            ArgumentChecks.requireProbability(probability);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.LATENCY_AND_LOSS);
        }
    }

    /// Duplicates bus messages. Reverted by restoring the previous setting.
    record Duplication(double probability) implements OnNetwork {
        public Duplication {
            ArgumentChecks.requireProbability(probability);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BUS_MESSAGES);
        }
    }

    /// Reorders bus messages. Reverted by restoring the previous setting.
    ///
    /// @param late maximum extra delay of an overtaken message
    record Reordering(double probability, Duration late) implements OnNetwork {
        public Reordering {
            ArgumentChecks.requireProbability(probability);
            ArgumentChecks.requirePositive("late", late);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BUS_MESSAGES);
        }
    }

    /// Limits the bandwidth. Reverted by restoring the previous limit.
    record Bandwidth(long bytesPerSecond) implements OnNetwork {
        public Bandwidth {
            if (bytesPerSecond < 1)
                throw new IllegalArgumentException(
                        "bandwidth must be at least 1 byte per second, but was " + bytesPerSecond);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BANDWIDTH);
        }
    }

    /// Drops bus messages of one type until reverted.
    ///
    /// @param count maximum number to drop; 0 for no limit
    /// @param from true for messages that the targets send, false for those sent to them
    record DropMessages(BusMessage.Type type, double probability, int count, boolean from)
            implements OnNetwork {
        public DropMessages {
            Objects.requireNonNull(type);
            ArgumentChecks.requireProbability(probability);
            if (count < 0)
                throw new IllegalArgumentException("count must not be negative, but was " + count);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BUS_MESSAGES);
        }
    }

    /// Resets all streams and bus links of the targets, which may reconnect immediately. Not
    /// reverted.
    record ResetLinks() implements Fault {

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.LINK_RESETS);
        }
    }

    /// Holds the traffic to and from the targets in the network. Reverted as by [Release].
    record Hold() implements OnNetwork {

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.PARTITIONS);
        }
    }

    /// Holds messages in one direction. As with TCP, what follows on their connection waits too.
    /// Reverted as by [Release].
    ///
    /// @param type empty for all types
    /// @param from true for messages that the targets send, false for those sent to them
    /// @param count the maximum number to catch; 0 for no limit
    record HoldMessages(Optional<MessageType> type, boolean from, Connection connection, int count)
            implements OnNetwork {

        /// One of a pair's two connections, as the sender of the message sees it.
        public enum Connection {
            ANY,
            OUTBOUND,
            INBOUND
        }

        public HoldMessages {
            if (count < 0)
                throw new IllegalArgumentException("count must not be negative, but was " + count);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BUS_MESSAGES);
        }
    }

    /// Delivers the oldest messages that a [HoldMessages] has caught, which stays active. Not
    /// reverted.
    record ReleaseMessages(int count) implements Fault {
        public ReleaseMessages {
            if (count < 1)
                throw new IllegalArgumentException("count must be at least 1, but was " + count);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.BUS_MESSAGES);
        }
    }

    /// Delivers held traffic in order. Not reverted.
    record Release() implements Fault {

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.PARTITIONS);
        }
    }

    /// Makes every lookup of the targets' names slow, or lets it fail, until reverted.
    ///
    /// @param time how long a lookup takes
    record Lookups(Duration time, boolean fail) implements OnNetwork {
        public Lookups {
            if (fail) ArgumentChecks.requireNonNegative("takes", time);
            else ArgumentChecks.requirePositive("takes", time);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.NAME_SERVICE);
        }
    }

    // --- Client connections

    /// Applies a rule to the commands that clients send to the targets. Reverted by removing the
    /// rule.
    record Client(ClientFaultRule rule) implements OnNetwork {
        public Client {
            Objects.requireNonNull(rule);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.CLIENT_FAULTS);
        }
    }

    // --- Disk faults

    /// Sets the duration of every fsync. Reverted by restoring the previous speed.
    record SlowDisk(Latency sync) implements OnDisks {
        public SlowDisk {
            Objects.requireNonNull(sync);
        }
    }

    /// Makes every write fail for lack of space until reverted.
    record FullDisk() implements OnDisks {}

    /// The next fsync of a file fails and its data is lost. Later ones succeed, because the system
    /// reports lost pages only once. Not reverted.
    record FailedSync() implements Fault {

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.DISKS);
        }
    }

    /// Makes reads and existence checks of a file fail until reverted.
    record UnreadableFile(String name) implements OnDisks {
        public UnreadableFile {
            if (name.isBlank())
                throw new IllegalArgumentException(
                        "the name of the unreadable file must not be empty");
        }
    }

    /// Deletes a file, such as `nodes.conf` or `dump.rdb`. The node notices on its next read. Not
    /// reverted.
    record LoseFile(String name) implements Fault {
        public LoseFile {
            if (name.isBlank())
                throw new IllegalArgumentException("the name of the lost file must not be empty");
        }
    }

    // --- Healing and operator actions

    /// Ends the faults on the targets: network conditions return to the scenario's initial
    /// settings, paused nodes resume, and so on. Not reverted.
    record Heal(What what) implements Fault {
        public Heal {
            Objects.requireNonNull(what);
        }

        /// The category of faults to heal.
        public enum What {
            NETWORK,
            DISKS,
            CLOCKS,
            /// Starts stopped nodes with their disks and resumes paused ones.
            PROCESSES,
            EVERYTHING
        }
    }

    /// Orders a failover of the target's shard: with CLUSTER FAILOVER to the replica, with SENTINEL
    /// FAILOVER, or through the managed service. Not reverted.
    record ManualFailover(Kind kind) implements Fault {
        public ManualFailover {
            Objects.requireNonNull(kind);
        }

        /// The three forms of the command.
        public enum Kind {
            NORMAL,
            FORCE,
            TAKEOVER
        }
    }

    /// Orders a managed service to replace its master, which must be among the targets. The service
    /// chooses the replica. Not reverted.
    record ManagedFailover(OldConnections oldConnections) implements Fault {
        public ManagedFailover {
            Objects.requireNonNull(oldConnections);
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.MANAGED_PRIMARY);
        }
    }

    /// Keeps the target master's writes from its replicas. Reverted by crashing it and promoting a
    /// replica, which loses those writes. Healing lets them be replicated instead.
    record LoseWrites() implements OnNetwork {
        @Override
        public List<Capability> requirements() {
            return List.of(Capability.LOST_WRITES);
        }
    }

    /// An operator sends one command to the targets. `id-of:7001` in the command is replaced with
    /// the current ID of the node on that port, and `host-of:7001` with its IP. Not reverted.
    ///
    /// @param takes the time for which the command occupies its node
    record Order(String command, Optional<Duration> takes) implements Fault {

        private static final Pattern PORT =
                Pattern.compile("(?<=id-of:|host-of:|host-of:\\d{1,5} )\\d{1,5}\\b");

        public Order {
            if (command.isBlank())
                throw new IllegalArgumentException("the command must not be empty");
            if (command.chars().anyMatch(c -> Character.isISOControl(c) && c != '\t'))
                throw new IllegalArgumentException(
                        "the command must be one line without control characters");
            if (takes.filter(time -> time.compareTo(Duration.ofHours(1)) > 0).isPresent())
                throw new IllegalArgumentException(
                        "takes must be at most 1h, but was " + Quantities.of(takes.get()));
            takes.ifPresent(time -> ArgumentChecks.requirePositive("takes", time));
        }

        public Order(String command) {
            this(command, Optional.empty());
        }

        @Override
        public List<Capability> requirements() {
            return takes.isPresent() ? List.of(Capability.LONG_COMMANDS) : List.of();
        }

        /// Shifts the ports in placeholders, and a port that follows a host.
        @Override
        public Order shiftPorts(int offset) {
            return new Order(
                    PORT.matcher(command)
                            .replaceAll(port -> "" + (Integer.parseInt(port.group()) + offset)),
                    takes);
        }
    }

    /// An operator moves slots to the target master one at a time, each from its current owner, as
    /// `redis-cli --cluster reshard` does. If a node refuses or does not answer, the operator looks
    /// up the slot's owner again after 500 ms and restarts that slot. This continues until all
    /// slots have moved, even past the end of the scenario. Not reverted.
    ///
    /// An atomic migration moves each source's slots together, and is likewise started again after
    /// a failure.
    ///
    /// @param last inclusive
    /// @param hold where the first atomic migration stops for a while
    record Reshard(int first, int last, MigrationMethod method, Optional<MigrationHold> hold)
            implements Fault {

        /// Stops an atomic migration in a state, so that other faults can hit it there.
        ///
        /// @param state empty for one that the seed chooses
        public record MigrationHold(Optional<MigrationState> state, Duration length) {}

        public Reshard(int first, int last) {
            this(first, last, MigrationMethod.KEY_BY_KEY, Optional.empty());
        }

        public Reshard {
            if (hold.isPresent() && method != MigrationMethod.ATOMIC)
                throw new IllegalArgumentException("hold-in needs method = atomic");
            if (first < 0 || last >= Slot.COUNT || first > last)
                throw new IllegalArgumentException(
                        "slots must be first-last, from 0 to 16383, but was " + first + "-" + last);
        }

        /// Parses a range such as `0-99`, or a single slot.
        public static Reshard parse(String slots) {
            int dash = slots.indexOf('-');
            try {
                int first = Integer.parseInt(dash < 0 ? slots : slots.substring(0, dash).strip());
                if (dash < 0) return new Reshard(first, first);
                return new Reshard(first, Integer.parseInt(slots.substring(dash + 1).strip()));
            } catch (NumberFormatException cause) {
                throw new IllegalArgumentException(
                        "'" + slots + "' is not a slot range; expected first-last, as in 0-99",
                        cause);
            }
        }

        public String slots() {
            return first + "-" + last;
        }

        @Override
        public List<Capability> requirements() {
            return hold.isPresent() ? List.of(Capability.HELD_MIGRATIONS) : List.of();
        }
    }

    /// The process runs one long command or script. Reverted by letting it finish.
    record Busy(Kind kind) implements OnProcesses {

        public enum Kind {
            /// The process answers nothing, not even on the cluster bus.
            COMMAND,
            /// As `COMMAND` until `busy-reply-threshold`. Then the process answers clients with
            /// `-BUSY`, and the cluster bus as usual. The script cannot be killed.
            SCRIPT
        }

        @Override
        public List<Capability> requirements() {
            return List.of(Capability.LONG_COMMANDS);
        }
    }

    // --- Kubernetes

    /// A request to the Kubernetes of a simulated world. Not reverted.
    sealed interface OnPods extends Fault {

        @Override
        default List<Capability> requirements() {
            return List.of(Capability.KUBERNETES);
        }
    }

    /// `kubectl delete pod`. Whatever is empty is as the world configures it.
    ///
    /// @param gracePeriod zero kills the container at once
    /// @param keepsVolume whether the pod that replaces it has the same volume
    /// @param address [#NEW], [#KEPT], or `of 7004` for the address that this node has given up
    record DeletePod(
            Optional<Duration> gracePeriod, Optional<Boolean> keepsVolume, Optional<String> address)
            implements OnPods {

        public static final String NEW = "new";
        public static final String KEPT = "kept";
        public static final DeletePod DEFAULT =
                new DeletePod(Optional.empty(), Optional.empty(), Optional.empty());

        public DeletePod {
            gracePeriod.ifPresent(time -> ArgumentChecks.requireNonNegative("grace-period", time));
            if (!address.orElse(NEW).matches("new|kept|of [0-9]{1,5}"))
                throw new IllegalArgumentException(
                        "address must be new, kept or 'of' and a node, as in 'of 7004', but was '%s'"
                                .formatted(address.orElseThrow()));
        }

        /// Returns the port of the node whose former address the new pod gets.
        public Optional<Integer> formerOwner() {
            return address.filter(text -> text.startsWith("of "))
                    .map(text -> Integer.valueOf(text.substring("of ".length())));
        }
    }

    /// The rolling update of a StatefulSet: replaces the targets from the highest ordinal down,
    /// each when the previous one is ready.
    record RollingUpdate() implements OnPods {}

    /// `kubectl drain`: evicts the targets machine by machine, as far as the disruption budget
    /// allows.
    ///
    /// @param parallel the number of machines that are drained at once
    record Drain(int parallel) implements OnPods {

        public Drain {
            if (parallel < 1)
                throw new IllegalArgumentException(
                        "parallel must be at least 1, but was " + parallel);
        }
    }

    /// A random choice among several faults. The target and duration of the [ScheduledFault] are
    /// ignored, because each choice has its own.
    record Random(List<Choice> choices) implements Fault {
        public Random {
            choices = List.copyOf(choices);
            if (choices.isEmpty())
                throw new IllegalArgumentException("random must list at least one fault");
        }

        @Override
        public Random shiftPorts(int offset) {
            return new Random(choices.stream().map(choice -> choice.shiftPorts(offset)).toList());
        }

        /// One of the alternatives.
        ///
        /// @param weight its relative probability
        /// @param atLeast minimum duration; the duration is uniformly distributed between both
        ///   bounds
        /// @param atMost maximum duration, or zero for a fault that is not reverted
        public record Choice(
                double weight,
                Fault fault,
                TargetSelector target,
                Duration atLeast,
                Duration atMost) {
            public Choice {
                if (!(weight > 0 && weight < Double.POSITIVE_INFINITY))
                    throw new IllegalArgumentException(
                            "weight must be greater than 0, but was " + weight);
                if (fault instanceof Random)
                    throw new IllegalArgumentException(
                            "random cannot be nested; list all faults in one random");
                if (atLeast.isNegative() || atMost.compareTo(atLeast) < 0)
                    throw new IllegalArgumentException(
                            "the range of a duration must not be negative, and must give the minimum first");
                ScheduledFault.checkTarget(fault, target);
            }

            Choice shiftPorts(int offset) {
                return new Choice(
                        weight,
                        fault.shiftPorts(offset),
                        target.shiftPorts(offset),
                        atLeast,
                        atMost);
            }
        }

        @Override
        public List<Capability> requirements() {
            return choices.stream()
                    .flatMap(choice -> choice.fault().requirements().stream())
                    .distinct()
                    .toList();
        }
    }
}
