package hearsay.simulations.clients.driver;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.console.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One client inside a driver, with the history of its calls. Thread-safe.
public final class Session implements AutoCloseable {

    /// Limit for the messages of one order, far above what the harness sends.
    private static final int MAX_MESSAGES = 20_000;

    private final DriverProcess process;
    private final long number;
    private final boolean isProcessShared;
    private final List<Call> calls = new ArrayList<>();
    private boolean isClosed;

    Session(DriverProcess process, long number, boolean isProcessShared) {
        this.process = process;
        this.number = number;
        this.isProcessShared = isProcessShared;
    }

    /// Sends an order without waiting, and returns its index in [#calls].
    public synchronized int send(Order order) {
        int index = calls.size();
        calls.add(new Call(order, System.currentTimeMillis(), null, List.of()));
        var line =
                new JsonObject()
                        .put("session", number)
                        .put("op", Keywords.of(order.op()))
                        .putAll(order.fields());
        process.send(line, members -> onLine(index, members));
        return index;
    }

    /// Sends an order and waits until it is answered, the driver fails or the time is up.
    public synchronized Call call(Order order, Duration timeout) throws InterruptedException {
        int index = send(order);
        long deadline = System.currentTimeMillis() + timeout.toMillis();
        while (!calls.get(index).isAnswered()
                && failure().isEmpty()
                && System.currentTimeMillis() < deadline) wait(100);
        return calls.get(index);
    }

    private synchronized void onLine(int index, Map<String, @Nullable Object> members) {
        if (isClosed) return;
        Call call = calls.get(index);
        long now = System.currentTimeMillis();
        if (members.containsKey("message")) {
            if (call.messages().size() == MAX_MESSAGES)
                throw new IllegalArgumentException("more than " + MAX_MESSAGES + " messages");
            var messages = new ArrayList<>(call.messages());
            messages.add(new Call.Message(String.valueOf(members.get("message")), now));
            calls.set(index, new Call(call.order(), call.sentAt(), call.answer(), messages));
            return;
        }
        Call.Kind kind = kindOf(members);
        boolean isEndless = call.is(Order.Op.SUBSCRIBE) || call.is(Order.Op.WORK);
        if (isEndless && (kind == Call.Kind.VALUE || call.isAnswered())) return;
        if (call.isAnswered()) throw new IllegalArgumentException("a second answer to one order");
        var answer = new Call.Answer(kind, members.get(Keywords.of(kind)), now);
        calls.set(index, new Call(call.order(), call.sentAt(), answer, call.messages()));
        notifyAll();
    }

    /// An answer without a value counts as null, because many JSON writers leave that out.
    private static Call.Kind kindOf(Map<String, @Nullable Object> members) {
        if (members.get("unsupported") != null) return Call.Kind.UNSUPPORTED;
        if (members.get("error") != null) return Call.Kind.ERROR;
        if (members.containsKey("value") || members.size() == 1) return Call.Kind.VALUE;
        throw new IllegalArgumentException(
                "an answer without value, error, unsupported or message");
    }

    public synchronized List<Call> calls() {
        return List.copyOf(calls);
    }

    public List<Call> calls(Order.Op op) {
        return calls().stream().filter(call -> call.is(op)).toList();
    }

    /// Returns why the driver is unusable: it has exited or violated the protocol.
    public Optional<String> failure() {
        return process.failure();
    }

    /// Returns the end of the driver's standard error, which a shared driver has for all sessions.
    public String errorOutput() {
        return process.errorOutput();
    }

    @Override
    public synchronized void close() {
        if (isClosed) return;
        isClosed = true;
        if (isProcessShared) send(Order.of(Order.Op.CLOSE, new JsonObject()));
        else process.close();
    }
}
