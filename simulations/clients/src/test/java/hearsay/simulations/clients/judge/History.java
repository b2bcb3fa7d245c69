package hearsay.simulations.clients.judge;

import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Order;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.load.Item;
import hearsay.simulations.clients.load.Load;
import hearsay.simulations.clients.servers.Outage;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.console.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Builds the evidence of a run. The faults start at 1 s, and the servers are ready at 2 s.
final class History {

    static final int OLD_MASTER = 7000;
    static final int MASTER = 7001;
    static final String USER = "client1";

    private final Situation situation;
    private final List<Call> calls = new ArrayList<>();
    private final List<Item> items = new ArrayList<>();
    private final List<LoggedCommand> log = new ArrayList<>();
    private long nextAmount = 1_000_000;
    private long now = 2_000;
    private int node = MASTER;
    private int connection = 1;
    private String user = USER;
    private boolean isNextHit;
    private long latencyMillis;

    History(String situation) {
        this.situation = Situations.select(List.of(situation)).getFirst();
    }

    History at(long millis) {
        now = millis;
        return this;
    }

    History withLatency(long millis) {
        latencyMillis = millis;
        return this;
    }

    /// Lets a fault hit the next command.
    History hit() {
        isNextHit = true;
        return this;
    }

    History on(int newNode) {
        node = newNode;
        return reconnect(USER);
    }

    History reconnect(String newUser) {
        connection++;
        user = newUser;
        return this;
    }

    Order.Write write(String key) {
        return new Order.Write(key, nextAmount++);
    }

    History log(Outcome outcome, String reply, String... args) {
        long faultId = isNextHit || outcome == Outcome.NOT_EXECUTED ? 1 : 0;
        isNextHit = false;
        log.add(
                new LoggedCommand(
                        log.size() + 1,
                        now,
                        node,
                        connection,
                        "127.0.0.1:" + connection,
                        "",
                        "",
                        user,
                        args[0],
                        List.of(args),
                        args.length > 1 ? List.of(args[1]) : List.of(),
                        outcome,
                        reply,
                        Delivery.DELIVERED,
                        faultId));
        return this;
    }

    History log(Order.Write write, Outcome outcome, Object reply) {
        return log(outcome, reply.toString(), "incrby", write.key(), "" + write.amount());
    }

    History execute(Order.Write write) {
        return log(write, Outcome.EXECUTED, write.amount());
    }

    History execute(String... args) {
        return log(Outcome.EXECUTED, "OK", args);
    }

    History call(
            Order order,
            Call.@Nullable Kind kind,
            @Nullable Object value,
            Call.Message... messages) {
        calls.add(
                new Call(
                        order,
                        now,
                        kind == null ? null : new Call.Answer(kind, value, now + latencyMillis),
                        List.of(messages)));
        return this;
    }

    History incr(Order.Write write, Call.@Nullable Kind kind, @Nullable Object value) {
        return call(Order.single(Order.Op.INCR, write, new JsonObject()), kind, value);
    }

    History succeed(int count) {
        for (int i = 0; i < count; i++) {
            var write = write("k" + nextAmount);
            execute(write).incr(write, Call.Kind.VALUE, write.amount());
        }
        return this;
    }

    History send(String subject, String text) {
        items.add(new Item(subject, text, now));
        return this;
    }

    /// Judges a run that ends with a client that works.
    Judgement settle() {
        return succeed(Load.STREAK).judge(true);
    }

    Judgement judge(boolean isSettled) {
        return judge(isSettled, Manifest.ofCommand("test", "true"), false);
    }

    Judgement judge(boolean isSettled, Manifest manifest, boolean isQueue) {
        var evidence =
                new Evidence(
                        situation,
                        situation.workloadFor(isQueue).orElseThrow(),
                        USER,
                        calls,
                        items,
                        log,
                        1_000,
                        2_000,
                        77_000,
                        isSettled,
                        OptionalInt.of(OLD_MASTER),
                        List.of(new Outage(7002, 1_000, Long.MAX_VALUE)),
                        0);
        return Judge.judge(evidence, manifest, Settings.DEFAULTS);
    }
}
