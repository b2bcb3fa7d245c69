package hearsay.simulations.observer.eventlog;

import hearsay.gossip.model.NodeId;
import hearsay.node.port.Log;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.observer.serverlog.ServerEvent;
import java.util.List;
import java.util.Optional;

/// An entry in a world's event log.
///
/// @param nanos the runtime's timer, which [EventLog#clock] converts for output
/// @param source a node name such as `7000`, a client name such as `client-3`, or [#WORLD]
/// @param level the importance; routine node messages are below `NOTICE`
/// @param content the event, which is formatted on demand
/// @param parsedLine the line of a real server from which a [MemberEvent] was read
public record EventLogEntry(
        long nanos,
        String source,
        Log.Level level,
        EntryContent content,
        Optional<String> parsedLine) {

    /// The source of events that concern more than one node.
    public static final String WORLD = "world";

    public EventLogEntry(long nanos, String source, Log.Level level, EntryContent content) {
        this(nanos, source, level, content, Optional.empty());
    }

    public String type() {
        return content.type();
    }

    public String text() {
        return content.text();
    }

    public List<EntryContent.Detail> details() {
        return content.details();
    }

    /// Returns the value of a detail; empty if it has none of that name and type.
    public <T> Optional<T> detail(String name, Class<T> type) {
        for (var detail : details())
            if (detail.name().equals(name) && type.isInstance(detail.value()))
                return Optional.of(type.cast(detail.value()));
        return Optional.empty();
    }

    public boolean has(String detail, Object value) {
        return details().contains(new EntryContent.Detail(detail, value));
    }

    public boolean is(String type) {
        return type().equals(type);
    }

    public Fact fact() {
        return content instanceof WorldEvent event ? event.fact() : Fact.Kind.NONE;
    }

    public boolean is(Fact.Kind kind) {
        return fact().equals(kind);
    }

    /// Returns the meaning of a line in a server's log.
    public ServerEvent serverEvent() {
        return content instanceof LogLine(String line)
                ? ServerEvent.parse(line)
                : ServerEvent.OTHER;
    }

    /// Returns whether a running replica has become a master.
    public boolean isPromotion() {
        return is(WorldEvent.BECOMES_MASTER) && !is(Fact.Kind.INITIAL_ROLE);
    }

    /// Returns whether a real server has crashed or failed an assertion.
    public boolean isServerCrash() {
        return is(WorldEvent.FATAL_ERROR)
                && details().stream().anyMatch(detail -> detail.name().equals(WorldEvent.CRASHED));
    }

    public boolean isFrom(String node) {
        return source.equals(node);
    }

    /// Returns this entry as the cause of a fault.
    public ScenarioTestbed.Trigger asTrigger(NodeNames names) {
        Optional<String> candidate = Optional.empty();
        if (is(EventNames.VOTES))
            for (var detail : details())
                if (detail.name().equals("candidate") && detail.value() instanceof NodeId id)
                    candidate = Optional.of(names.of(id));
        return new ScenarioTestbed.Trigger(nanos(), source(), candidate);
    }
}
