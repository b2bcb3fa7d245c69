package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.simulations.launcher.hosts.Membership.Command;
import hearsay.simulations.launcher.hosts.Membership.Greeting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An agent's membership")
class AgentMembershipTest implements Membership.Owner {

    private static final KnownHost A = host("a", 1);
    private static final KnownHost B = host("b", 2);
    private static final KnownHost C = host("c", 3);

    private final Map<HostAddress, TestInbox<Command>> peers =
            Map.of(A.address(), TestInbox.create(), C.address(), TestInbox.create());
    private final List<List<KnownHost>> reported = new ArrayList<>();
    private final List<Set<HostAddress>> moves = new ArrayList<>();
    private Roster roster = Roster.of(List.of(A, B, C));

    /// The actor of host b.
    private final BehaviorTestKit<Command> actor =
            BehaviorTestKit.create(
                    Behaviors.setup(context ->
                            new Membership(
                                    context, info(B), this, peer -> peers.get(peer).getRef())));

    @Test
    void is_ready_only_when_every_reachable_member_counts_it() {
        formCluster(A, B);
        actor.run(greeting(A, addresses(A, B), addresses(A)));
        assertThat(reported).isEmpty();

        actor.run(greeting(A, addresses(A, B), addresses(A, B)));

        assertThat(reported).containsExactly(List.of(A, B));
    }

    @Test
    void does_not_wait_for_an_unreachable_member() {
        actor.run(new Membership.MembersChanged(addresses(A, B), addresses(B)));

        assertThat(reported).containsExactly(List.of(B));
    }

    @Test
    void keeps_greeting_absent_hosts_but_not_those_that_agree() {
        formCluster(A, B);
        actor.run(greeting(A, addresses(A, B), addresses(A, B)));
        peers.values().forEach(TestInbox::getAllReceived);

        actor.run(new Membership.Tick());

        assertThat(peers.get(A.address()).getAllReceived()).isEmpty();
        assertThat(peers.get(C.address()).getAllReceived()).hasSize(1);
    }

    @Test
    void remembers_a_host_that_has_left() {
        formCluster(A, B);
        actor.run(greeting(A, addresses(A, B), addresses(A, B)));

        formCluster(B);

        assertThat(reported).endsWith(List.of(B));
        assertThat(roster.hosts()).contains(A);
    }

    @Test
    void moves_to_a_larger_cluster_or_an_equal_one_with_a_lower_address() {
        formCluster(B);
        actor.run(greeting(C, addresses(C), addresses(C)));
        actor.run(greeting(C, addresses(), addresses(C)));
        assertThat(moves).isEmpty();

        actor.run(greeting(A, addresses(A), addresses(A)));
        actor.run(greeting(C, addresses(A, C), addresses(A, C)));

        assertThat(moves).containsExactly(addresses(A), addresses(A, C));
    }

    @Test
    void removed_host_is_told_so_and_is_neither_counted_nor_followed() {
        formCluster(B);
        actor.run(new Membership.Remove(A, TestInbox.<Done>create().getRef()));
        peers.get(A.address()).getAllReceived();

        actor.run(greeting(A, addresses(A), addresses(A)));

        assertThat(((Greeting) peers.get(A.address()).receiveMessage()).roster().removed())
                .containsExactly(A);
        assertThat(moves).isEmpty();
        formCluster(A, B);
        assertThat(reported).containsExactly(List.of(B));
    }

    @Test
    void admission_is_idempotent_and_never_reuses_a_removed_name() {
        var names = TestInbox.<KnownHost>create();
        actor.run(new Membership.Remove(C, TestInbox.<Done>create().getRef()));

        actor.run(new Membership.Admit(C.address(), names.getRef()));
        actor.run(new Membership.Admit(C.address(), names.getRef()));

        assertThat(names.getAllReceived()).containsExactly(host("d", 3), host("d", 3));
    }

    private void formCluster(KnownHost... members) {
        actor.run(new Membership.MembersChanged(addresses(members), addresses(members)));
        Map<HostAddress, ActorRef<Command>> listed = new HashMap<>();
        for (KnownHost member : members)
            if (!member.equals(B))
                listed.put(member.address(), peers.get(member.address()).getRef());
        actor.run(new Membership.Listed(listed));
    }

    private static Greeting greeting(
            KnownHost sender, Set<HostAddress> members, Set<HostAddress> counted) {
        return new Greeting(info(sender), Roster.of(List.of(A, B, C)), members, counted, true);
    }

    private static Set<HostAddress> addresses(KnownHost... hosts) {
        return Stream.of(hosts).map(KnownHost::address).collect(Collectors.toSet());
    }

    private static HostInfo info(KnownHost host) {
        return new HostInfo(host, "1", "");
    }

    private static KnownHost host(String name, int number) {
        return new KnownHost(name, new HostAddress("10.0.0." + number, 7900));
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    public String joinCommand() {
        return "";
    }

    @Override
    public void onRosterChanged(Roster changed) {
        roster = changed;
    }

    @Override
    public void onHostsChanged(List<KnownHost> hosts) {
        reported.add(hosts);
    }

    @Override
    public void moveTo(Set<HostAddress> members) {
        moves.add(members);
    }
}
