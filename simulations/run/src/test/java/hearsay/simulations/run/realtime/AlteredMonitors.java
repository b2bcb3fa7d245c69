package hearsay.simulations.run.realtime;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantContext;
import hearsay.simulations.simulator.judge.invariant.InvariantMonitor;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.RunMonitor;
import hearsay.simulations.simulator.world.network.Tap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Passes the observations of one run to its monitor, and altered copies to one more monitor for
/// each invariant.
final class AlteredMonitors implements RunMonitor, RunMonitor.Factory, Tap {

    private final Map<String, Alteration> alterations;
    private final Map<Alteration, RunMonitor> monitors = new LinkedHashMap<>();
    private final Map<String, InvariantResult> results = new TreeMap<>();
    private RunMonitor original;

    AlteredMonitors(Map<String, Alteration> alterations) {
        this.alterations = alterations;
    }

    /// Returns the result of each invariant after its alteration.
    Map<String, InvariantResult> results() {
        return results;
    }

    @Override
    public RunMonitor create(
            InvariantContext context, Collection<String> invariants, Set<Observation> visible) {
        original = new InvariantMonitor(context, invariants, visible);
        monitors.put(new Alteration(), original);
        alterations.forEach((name, change) ->
                monitors.put(
                        change,
                        new InvariantMonitor(change.applyTo(context), List.of(name), visible)));
        return this;
    }

    @Override
    public Tap tap() {
        return this;
    }

    @Override
    public void onDelivered(long sent, long arrived, String from, String to, BusMessage message) {
        forward(message, (tap, changed) -> tap.onDelivered(sent, arrived, from, to, changed));
    }

    @Override
    public void onLost(long sent, String from, String to, BusMessage message) {
        forward(message, (tap, changed) -> tap.onLost(sent, from, to, changed));
    }

    private void forward(BusMessage message, BiConsumer<Tap, BusMessage> call) {
        monitors.forEach((change, monitor) -> {
            Tap tap = monitor.tap();
            if (tap != null)
                change.messages.apply(message).ifPresent(changed -> call.accept(tap, changed));
        });
    }

    @Override
    public void onLogEntry(EventLogEntry entry) {
        monitors.forEach((change, monitor) -> {
            for (var content : change.events.apply(entry.content()))
                monitor.onLogEntry(
                        new EventLogEntry(entry.nanos(), entry.source(), entry.level(), content));
        });
    }

    @Override
    public boolean needsTicks() {
        return original.needsTicks();
    }

    @Override
    public void onTick() {
        monitors.values().forEach(RunMonitor::onTick);
    }

    @Override
    public void onOperation(Operation operation) {
        monitors.values().forEach(monitor -> monitor.onOperation(operation));
    }

    @Override
    public void onHealed() {
        monitors.values().forEach(RunMonitor::onHealed);
    }

    @Override
    public long settledSinceNanos() {
        return original.settledSinceNanos();
    }

    @Override
    public CheckResults finish(History history) {
        alterations.forEach((name, change) -> {
            for (var result : monitors.get(change).finish(change.applyTo(history)).verdicts())
                if (result.invariant().name().equals(name)) results.put(name, result);
        });
        return original.finish(history);
    }
}
