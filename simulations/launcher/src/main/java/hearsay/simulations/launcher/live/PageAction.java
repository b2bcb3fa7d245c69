package hearsay.simulations.launcher.live;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.console.web.FormData;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.ManualFailover;
import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An action requested on the web page: a scenario's fault, or a change of the topology.
sealed interface PageAction {

    /// Returns the equivalent command line, such as `partition`, `7000`, `7003`.
    List<String> args();

    /// Parses the fields `command`, `node`, `other`, `how`, `slots` and `key`. Nodes are targets in
    /// any spelling, and a fault is named as on the command line or as in a scenario.
    ///
    /// @throws IllegalArgumentException if the form is malformed or incomplete
    static PageAction of(FormData form) {
        String command = form.required("command");
        String mode = form.values("how").stream().findFirst().orElse("");
        if (!List.of("", "force", "takeover", "one-way").contains(mode))
            throw new IllegalArgumentException("no such option: " + mode);
        return switch (command) {
            case "kill", "crash" -> inject(new Fault.Crash(), form);
            case "pause" -> inject(new Fault.Pause(), form);
            case "resume" -> inject(new Fault.Heal(Fault.Heal.What.PROCESSES), form);
            case "restart" -> inject(new Fault.Restart(true, true), form);
            case "failover" -> inject(failover(mode), form);
            case "partition", "isolate" -> inject(partition(mode), form);
            case "heal" ->
                    new Inject(new Fault.Heal(Fault.Heal.What.NETWORK), TargetSelector.EVERYONE);
            case "reshard" -> MoveSlots.of(form);
            case "hold" -> HoldSlot.of(form);
            case "finish" -> new EndMigration(false);
            case "roll-back" -> new EndMigration(true);
            case "add" ->
                    new AddNode(form.values("node").stream().findFirst().map(PageAction::target));
            case "remove" -> new RemoveNode(target(form.required("node")));
            case "fault" -> ControlClients.arm(form);
            case "remove-fault" -> ControlClients.remove(form.required("id"));
            case "start-log" -> new ControlClients(List.of("log", "start"));
            case "stop-log" -> new ControlClients(List.of("log", "stop"));
            case "rebalance" -> new Rebalance();
            case "fix" -> new Fix();
            default -> throw new IllegalArgumentException("no such command: " + command);
        };
    }

    private static Inject inject(Fault fault, FormData form) {
        List<String> targets = new ArrayList<>(List.of(form.required("node")));
        targets.addAll(form.values("other"));
        return new Inject(fault, LiveTargetResolver.parse(targets));
    }

    private static Fault failover(String mode) {
        return new ManualFailover(
                switch (mode) {
                    case "" -> ManualFailover.Kind.NORMAL;
                    case "force" -> ManualFailover.Kind.FORCE;
                    case "takeover" -> ManualFailover.Kind.TAKEOVER;
                    default -> throw new IllegalArgumentException("no such option: " + mode);
                });
    }

    private static Fault partition(String mode) {
        return new Partition(
                mode.equals("one-way") ? Partition.Shape.MUTE : Partition.Shape.ISOLATE,
                Partition.Clients.EVERYWHERE);
    }

    private static TargetSelector target(String text) {
        return LiveTargetResolver.parse(List.of(text));
    }

    /// Injects or heals a fault.
    record Inject(Fault fault, TargetSelector target) implements PageAction {

        @Override
        public List<String> args() {
            return switch (fault) {
                case Fault.Crash _ -> command("kill");
                case Fault.Pause _ -> command("pause");
                case Fault.Restart _ -> command("restart");
                case Fault.Heal(var scope) ->
                        scope == Fault.Heal.What.NETWORK ? List.of("heal") : command("resume");
                case ManualFailover(var kind) ->
                        switch (kind) {
                            case NORMAL -> command("failover");
                            case FORCE -> command("failover", "--force");
                            case TAKEOVER -> command("failover", "--takeover");
                        };
                case Partition partition ->
                        partition.shape() == Partition.Shape.MUTE
                                ? command("partition", "--one-way")
                                : command("partition");
                default -> throw new IllegalStateException("no command injects " + fault);
            };
        }

        private List<String> command(String name, String... options) {
            List<String> args = new ArrayList<>(List.of(name));
            for (TargetSelector member : target.members()) args.add(TargetSelectorText.of(member));
            args.addAll(List.of(options));
            return args;
        }
    }

    /// Arms or removes a client fault, or switches the command log.
    record ControlClients(List<String> args) implements PageAction {

        /// The prefix of the fields with options, one of which is also called `command`.
        private static final String OPTION_PREFIX = "option-";

        static ControlClients arm(FormData form) {
            String keyword = form.required("fault");
            Map<String, String> options = options(form, ClientFaultSyntax.allOptions());
            var _ = ClientFaultSyntax.parse(keyword, options);
            List<String> args = new ArrayList<>(List.of("fault", keyword));
            for (String node : form.values("node"))
                if (!node.isBlank())
                    for (TargetSelector member : target(node).members())
                        args.add(TargetSelectorText.of(member));
            options.forEach((name, value) -> args.add("--" + name + "=" + value));
            return new ControlClients(args);
        }

        static ControlClients remove(String id) {
            if (!id.matches("[0-9]{1,18}"))
                throw new IllegalArgumentException("id must be a number, but was '" + id + "'");
            return new ControlClients(List.of("fault", "remove", id));
        }

        /// Returns those of the named options that the form has filled in.
        static Map<String, String> options(FormData form, List<String> names) {
            Map<String, String> options = new LinkedHashMap<>();
            for (String name : names)
                for (String value : form.values(OPTION_PREFIX + name))
                    if (!value.isEmpty()) options.put(name, value);
            return options;
        }
    }

    /// Moves a number of slots from one master to another.
    record MoveSlots(TargetSelector from, TargetSelector to, int count) implements PageAction {

        static MoveSlots of(FormData form) {
            TargetSelector from = target(form.required("node"));
            if (form.values("other").size() != 1)
                throw new IllegalArgumentException("Choose the master that receives the slots.");
            String text = form.required("slots").strip();
            int count = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
            if (count < 1 || count > Slot.COUNT)
                throw new IllegalArgumentException(
                        "The number of slots must be from 1 to 16384, but was '" + text + "'.");
            return new MoveSlots(from, target(form.required("other")), count);
        }

        @Override
        public List<String> args() {
            String source = TargetSelectorText.of(from);
            String destination = TargetSelectorText.of(to);
            return List.of(
                    "cluster",
                    "reshard",
                    "--from",
                    source,
                    "--to",
                    destination,
                    "--slots",
                    "" + count);
        }
    }

    /// Moves the slot of a key halfway to another master.
    record HoldSlot(int slot, TargetSelector to) implements PageAction {
        static HoldSlot of(FormData form) {
            if (form.values("other").size() != 1)
                throw new IllegalArgumentException("Choose the master that receives the slot.");
            return new HoldSlot(HashSlot.of(form.required("key")), target(form.required("other")));
        }

        @Override
        public List<String> args() {
            return List.of(
                    "cluster",
                    "reshard",
                    "--slot",
                    "" + slot,
                    "--to",
                    TargetSelectorText.of(to),
                    "--hold");
        }
    }

    record EndMigration(boolean rollsBack) implements PageAction {
        @Override
        public List<String> args() {
            return List.of("cluster", "reshard", rollsBack ? "--roll-back" : "--finish");
        }
    }

    /// Adds a replica of the given master, or else a master without slots.
    record AddNode(Optional<TargetSelector> master) implements PageAction {

        @Override
        public List<String> args() {
            return master.map(node ->
                            List.of("cluster", "add", "--replica-of", TargetSelectorText.of(node)))
                    .orElse(List.of("cluster", "add"));
        }
    }

    record RemoveNode(TargetSelector node) implements PageAction {

        @Override
        public List<String> args() {
            return List.of("cluster", "remove", TargetSelectorText.of(node));
        }
    }

    record Rebalance() implements PageAction {

        @Override
        public List<String> args() {
            return List.of("cluster", "rebalance");
        }
    }

    record Fix() implements PageAction {

        @Override
        public List<String> args() {
            return List.of("cluster", "fix");
        }
    }
}
