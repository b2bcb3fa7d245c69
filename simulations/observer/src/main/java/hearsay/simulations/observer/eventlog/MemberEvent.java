package hearsay.simulations.observer.eventlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.model.SlotSet;
import hearsay.node.port.Log;
import hearsay.simulations.faults.text.SlotText;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/// A cluster protocol event on a node. Its type comes from [EventNames], its text from
/// [MemberEventText], and its details from the event record's components.
public record MemberEvent(ClusterLogEvent event) implements EntryContent {

    private static final ClassValue<RecordComponent[]> COMPONENTS =
            new ClassValue<>() {
                @Override
                protected RecordComponent[] computeValue(Class<?> kind) {
                    return kind.getRecordComponents();
                }
            };

    @Override
    public String type() {
        return EventNames.of(event);
    }

    @Override
    public String text() {
        return MemberEventText.of(event);
    }

    @Override
    public List<Detail> details() {
        List<Detail> details = new ArrayList<>();
        for (RecordComponent component : COMPONENTS.get(event.getClass()))
            details.add(new Detail(component.getName(), toDetailValue(valueOf(component))));
        return details;
    }

    /// Returns the level in the event log, which can differ from Redis' log level. For example, a
    /// suspicion starts every failover, but Redis logs it only at debug level.
    static Log.Level level(ClusterLogEvent event) {
        return switch (event) {
            case ClusterLogEvent.Suspected _ -> Log.Level.NOTICE;
            case ClusterLogEvent.SuspicionLifted _ -> Log.Level.NOTICE;
            case ClusterLogEvent.SlotsTaken _ -> Log.Level.NOTICE;
            case ClusterLogEvent.EpochCollision _ -> Log.Level.NOTICE;
            case ClusterLogEvent.VoteDenied _ -> Log.Level.NOTICE;
            default ->
                    switch (event.level()) {
                        case UNLOGGED, VERBOSE -> Log.Level.VERBOSE;
                        case DEBUG -> Log.Level.DEBUG;
                        case NOTICE -> Log.Level.NOTICE;
                        case WARNING -> Log.Level.WARNING;
                    };
        };
    }

    private Object valueOf(RecordComponent component) {
        try {
            return component.getAccessor().invoke(event);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object toDetailValue(Object value) {
        return switch (value) {
            case LoggedNodeName name -> name.id();
            case SlotSet slots -> SlotText.of(slots);
            case Enum<?> constant -> constant.toString().strip();
            default -> value;
        };
    }
}
