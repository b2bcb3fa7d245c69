package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import java.util.EnumSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// An [ActiveNetworkFault] that affects some paths. The state of every path is recomputed whenever
/// a rule is added or removed, so that sending does not have to consult the rules.
abstract class Rule implements ActiveNetworkFault {

    private final NetworkRoute route;
    private final Consumer<Rule> onEnd;
    private final TrafficCount traffic = new TrafficCount();
    private boolean ended;

    /// @param onEnd called when the rule ends
    Rule(NetworkRoute route, Consumer<Rule> onEnd) {
        this.route = route;
        this.onEnd = onEnd;
    }

    abstract void applyTo(Path path);

    final void applyIfMatches(Path path) {
        if (route.matches(path.from().ip(), path.to().ip())) applyTo(path);
    }

    @Override
    public final void end() {
        if (ended) return;
        ended = true;
        onEnd.accept(this);
    }

    @Override
    public final boolean isEnded() {
        return ended;
    }

    @Override
    public final TrafficCount traffic() {
        return traffic;
    }

    /// Blocks all traffic.
    static final class Cut extends Rule {

        Cut(NetworkRoute route, Consumer<Rule> onEnd) {
            super(route, onEnd);
        }

        @Override
        void applyTo(Path path) {
            path.cut(traffic());
        }
    }

    /// Holds all traffic until the rule ends.
    static final class Hold extends Rule {

        Hold(NetworkRoute route, Consumer<Rule> onEnd) {
            super(route, onEnd);
        }

        @Override
        void applyTo(Path path) {
            path.holdAll(traffic());
        }
    }

    /// Changes the path conditions.
    static final class Change extends Rule {

        private final UnaryOperator<PathConditions> change;
        private @Nullable PathConditions cachedInput;
        private @Nullable PathConditions cachedResult;

        Change(NetworkRoute route, Consumer<Rule> onEnd, UnaryOperator<PathConditions> change) {
            super(route, onEnd);
            this.change = change;
        }

        /// Caches the result, because most paths have the same conditions.
        @Override
        void applyTo(Path path) {
            var result = cachedResult;
            if (result == null || path.conditions() != cachedInput) {
                cachedInput = path.conditions();
                result = change.apply(path.conditions());
                cachedResult = result;
            }
            path.conditions(result);
            path.addCount(traffic());
        }
    }

    /// Drops the bus messages that a predicate selects.
    static final class DropIf extends Rule {

        private final Predicate<BusMessage> selector;

        DropIf(NetworkRoute route, Consumer<Rule> onEnd, Predicate<BusMessage> selector) {
            super(route, onEnd);
            this.selector = selector;
        }

        @Override
        void applyTo(Path path) {
            path.drop(selector);
        }
    }

    /// Drops some bus messages.
    static final class Drop extends Rule implements Predicate<BusMessage> {

        private final RandomGenerator rng;
        private final EnumSet<BusMessage.Type> types;
        private final double probability;
        private int remaining;

        /// @param count the maximum number of messages to drop
        Drop(
                NetworkRoute route,
                Consumer<Rule> onEnd,
                RandomGenerator rng,
                EnumSet<BusMessage.Type> types,
                double probability,
                int count) {
            super(route, onEnd);
            this.rng = rng;
            this.types = types;
            this.probability = probability;
            remaining = count;
        }

        @Override
        void applyTo(Path path) {
            path.drop(this);
        }

        @Override
        public boolean test(BusMessage message) {
            if (remaining == 0 || !types.contains(message.type())) return false;
            if (probability < 1 && rng.nextDouble() >= probability) return false;
            remaining--;
            traffic().add(TrafficCount.Kind.DROPPED);
            return true;
        }
    }
}
