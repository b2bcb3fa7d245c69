package hearsay.simulations.observer.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.NodeId;
import hearsay.node.port.Log;
import hearsay.node.port.Log.Level;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The event log")
class EventLogTest {

    private long now;
    private final EventLog eventLog = new EventLog(() -> now);

    @Test
    void keeps_events_in_order_with_timestamps() {
        now = 1_000;
        eventLog.note("7000", WorldEvent.of(WorldEvent.CRASH, "is killed").withDetail("signal", 9));
        now = 2_000;
        eventLog.note(
                EventLogEntry.WORLD, WorldEvent.of(WorldEvent.HEAL, "everything is whole again"));

        assertThat(eventLog.entries())
                .extracting(EventLogEntry::nanos)
                .containsExactly(1_000L, 2_000L);
        assertThat(eventLog.entries())
                .extracting(EventLogEntry::type)
                .containsExactly("crash", "heal");
        assertThat(eventLog.entries().getFirst().details())
                .containsExactly(new EntryContent.Detail("signal", 9));
    }

    @Test
    void skips_events_below_minimum_level() {
        eventLog.note("7000", Level.DEBUG, WorldEvent.of("ping", "pings 7001"));
        eventLog.nodeLog("7000").verbose("1 clients connected");
        eventLog.nodeLog("7000").notice("Ready to accept connections tcp");

        assertThat(eventLog.isEnabled(Level.VERBOSE)).isFalse();
        assertThat(eventLog.entries())
                .extracting(EventLogEntry::text)
                .containsExactly("Ready to accept connections tcp");
    }

    @Test
    void formats_event_text_lazily() {
        EntryContent lazyContent =
                new EntryContent() {
                    @Override
                    public String type() {
                        return "votes";
                    }

                    @Override
                    public String text() {
                        throw new AssertionError("nobody reads");
                    }
                };
        eventLog.note("7000", lazyContent);
        assertThat(eventLog.entries()).hasSize(1);
    }

    @Test
    void listeners_subscribe_to_one_type_or_all() {
        List<String> received = new ArrayList<>();
        eventLog.subscribe("votes", entry -> received.add("a vote of " + entry.source()));
        eventLog.subscribe(entry -> received.add(entry.type()));
        eventLog.note("7001", WorldEvent.of("votes", "votes for 7003 in epoch 7"));
        eventLog.note("7003", WorldEvent.of("elected", "wins epoch 7"));

        assertThat(received).containsExactly("votes", "a vote of 7001", "elected");
    }

    @Test
    void listener_may_unsubscribe_during_dispatch() {
        List<String> received = new ArrayList<>();
        List<EventLog.LogSubscription> second = new ArrayList<>();
        List<EventLog.LogSubscription> first = new ArrayList<>();
        first.add(
                eventLog.subscribe(
                        "votes",
                        _ -> {
                            received.add("first");
                            first.getFirst().stop();
                            second.getFirst().stop();
                        }));
        second.add(eventLog.subscribe("votes", _ -> received.add("second")));
        eventLog.note("7001", WorldEvent.of("votes", ""));
        eventLog.note("7001", WorldEvent.of("votes", ""));

        assertThat(received).containsExactly("first");
    }

    @Test
    void entry_logged_by_listener_follows_its_trigger() {
        eventLog.subscribe(
                "votes", _ -> eventLog.note("world", WorldEvent.of("pause", "pauses 7003")));
        eventLog.note("7001", WorldEvent.of("votes", ""));
        assertThat(eventLog.entries())
                .extracting(EventLogEntry::type)
                .containsExactly("votes", "pause");
    }

    @Test
    void logs_initial_role_and_role_changes() {
        Log log = eventLog.nodeLog("7003");
        for (char role : "CMMSSMCM".toCharArray()) log.setRole(role);
        assertThat(eventLog.entries())
                .extracting(entry -> entry.type() + ": " + entry.text())
                .containsExactly(
                        "becomes-master: starts as a master",
                        "becomes-replica: is a replica",
                        "becomes-master: is a master",
                        "becomes-master: starts as a master");
    }

    @Test
    void intermediate_hash_calls_do_not_change_hash() {
        var other = new EventLog(() -> now);
        for (int i = 0; i < 10; i++) {
            now = i;
            eventLog.note("7000", WorldEvent.of("votes", "epoch " + i).withDetail("epoch", i));
            eventLog.mixIntoHash(i);
            eventLog.hash();
            other.mixIntoHash(i);
            other.note("7000", WorldEvent.of("votes", "epoch " + i).withDetail("epoch", i));
        }
        assertThat(eventLog.hash()).isEqualTo(other.hash());
    }

    @Test
    void hash_is_stable_across_jvms() {
        now = 1_500_000_000;
        eventLog.note("7000", WorldEvent.of("votes", "votes for 7003").withDetail("epoch", 7));
        assertThat(eventLog.hash()).isEqualTo(1079418799125194756L);
    }

    @Test
    void rewording_an_event_keeps_the_hash() {
        assertThat(hashOf(0, "7000", WorldEvent.of("votes", "x"), 0))
                .isEqualTo(hashOf(0, "7000", WorldEvent.of("votes", "y"), 0));
    }

    @Test
    void hash_depends_on_every_field() {
        List<Long> hashes = new ArrayList<>();
        hashes.add(hashOf(0, "7000", WorldEvent.of("votes", "x"), 0));
        hashes.add(hashOf(1, "7000", WorldEvent.of("votes", "x"), 0));
        hashes.add(hashOf(0, "7001", WorldEvent.of("votes", "x"), 0));
        hashes.add(hashOf(0, "7000", WorldEvent.of("voted", "x"), 0));

        hashes.add(hashOf(0, "7000", WorldEvent.of("votes", "x").withDetail("epoch", 1), 0));
        hashes.add(hashOf(0, "7000", WorldEvent.of("votes", "x").withDetail("epoch", 2), 0));
        hashes.add(hashOf(0, "7000", WorldEvent.of("votes", "x"), 1));
        hashes.add(new EventLog(() -> 0).hash());
        assertThat(hashes).doesNotHaveDuplicates();
    }

    @Test
    void replaces_node_ids_with_names() {
        var id = new NodeId("0123456789abcdef0123456789abcdef01234567");
        var unknownId = new NodeId("fedcba9876543210fedcba9876543210fedcba98");
        eventLog.names().put(id, "7003");

        assertThat(eventLog.names().replaceIds("votes for " + id + ", not " + unknownId))
                .isEqualTo("votes for 7003, not fedcba98");
        assertThat(eventLog.names().replaceIds(id + "")).isEqualTo("7003");
        assertThat(eventLog.names().replaceIds("x" + id)).isEqualTo("x" + id);
        assertThat(eventLog.names().replaceIds("no id at all")).isEqualTo("no id at all");
    }

    private static long hashOf(long nanos, String source, WorldEvent action, long extra) {
        var eventLog = new EventLog(() -> nanos);
        eventLog.note(source, action);
        eventLog.mixIntoHash(extra);
        return eventLog.hash();
    }
}
