package hearsay.simulations.simulator.judge.shard;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.HitsRequests;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The client faults that hit only some commands or connections. Their times are known, but only
/// the requests show whether they stop the application.
final class SelectiveFaults {
    /// @param nodesByHit the node of each hit, by its time
    private record Window(
            HitsRequests effect,
            long fromNanos,
            long untilNanos,
            NavigableMap<Long, String> nodesByHit) {
        ClientFaultRule rule() {
            return effect.rule();
        }

        void addIfOwn(Span<State.Hit> hit) {
            if (fromNanos <= hit.fromNanos()
                    && hit.fromNanos() <= untilNanos
                    && nodesByHit.size() < rule().times()
                    && hit.state().rule().equals(rule()))
                nodesByHit.put(hit.fromNanos(), hit.subject());
        }

        Collection<String> findHitNodes(Request request) {
            return nodesByHit.subMap(request.sentNanos(), true, request.endNanos(), true).values();
        }

        boolean hasHit(Request request) {
            return !findHitNodes(request).isEmpty();
        }

        boolean hitsEveryMatch() {
            return effect.hitsEveryMatch();
        }

        boolean picksRequests() {
            return rule().times() != ClientFaultRule.UNLIMITED
                    || rule().probability() < 1
                    || !rule().filter().key().isEmpty();
        }
    }

    private final List<Window> windows = new ArrayList<>();

    SelectiveFaults(Timeline timeline, FaultScheduler faults) {
        for (var attempt : faults.attempts())
            if (ServiceEffect.of(attempt) instanceof HitsRequests effect)
                windows.add(
                        new Window(
                                effect,
                                attempt.nanos(),
                                Math.min(faults.endNanosOf(attempt), faults.healedNanos()),
                                new TreeMap<>()));
        for (var hit : timeline.all(State.Hit.class))
            windows.forEach(window -> window.addIfOwn(hit));
    }

    /// Returns the whole time of each fault that has hit one of these failures on a master, and
    /// that hits every such request.
    List<Vacancy> suspectVacancies(List<Request> failures, ShardHistory shards) {
        List<Vacancy> suspected = new ArrayList<>();
        for (Window window : windows) {
            if (!window.hitsEveryMatch()) continue;
            var nodes =
                    failures.stream()
                            .flatMap(each -> window.findHitNodes(each).stream())
                            .distinct()
                            .toList();
            for (var tenure : shards.tenures())
                if (nodes.contains(tenure.master()))
                    new Vacancy(
                                    tenure.shard(),
                                    tenure.master(),
                                    LossCause.UNREACHABLE,
                                    window.fromNanos,
                                    window.untilNanos,
                                    false)
                            .within(tenure.fromNanos(), tenure.untilNanos())
                            .ifPresent(suspected::add);
        }
        return suspected;
    }

    long countHits(ClientFaultRule rule, long fromNanos) {
        return windows.stream()
                .filter(each -> each.fromNanos == fromNanos && each.rule().equals(rule))
                .mapToLong(each -> each.nodesByHit.size())
                .max()
                .orElse(0);
    }

    /// Returns whether a fault picked a request by its key, by a count or at random. Its failure
    /// then says nothing about the time around it.
    boolean hasPicked(Request failure) {
        return windows.stream().anyMatch(each -> each.picksRequests() && each.hasHit(failure));
    }
}
