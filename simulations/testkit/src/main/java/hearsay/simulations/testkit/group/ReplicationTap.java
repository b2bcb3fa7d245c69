package hearsay.simulations.testkit.group;

import hearsay.node.fault.ReplyFrame;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.LinkListener.Incoming;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Records the writes of a real master from its replication stream. The deletion of an expired key
/// counts as a write too. Thread-safe.
///
/// The tap poses as the first replica, so that no Sentinel discovers a new one. It never
/// acknowledges a write.
final class ReplicationTap implements MasterWrites, LinkListener {
    private static final Pattern FIRST_REPLICA = Pattern.compile("slave0:ip=([^,]+),port=(\\d+)");
    private static final Pattern POSITION =
            Pattern.compile("(?s)master_replid:(\\w+).*master_repl_offset:(\\d+)");
    private static final Set<String> NOT_WRITES =
            Set.of("ping", "select", "replconf", "publish", "spublish", "multi", "exec");

    private final Backend backend;
    private final OperatorConnections operator;
    private final BiConsumer<BooleanSupplier, String> waiter;
    private final GroupNode master;
    private final Requests input = new Requests(new BufferPool());
    private final List<List<String>> handshake = new ArrayList<>();
    private final List<Long> offsets = new ArrayList<>();
    private @Nullable Link link;
    private long offset;
    private boolean isStreaming;
    private boolean isInTransaction;
    private boolean hasWrite;
    private String failure = "";

    private ReplicationTap(
            Backend backend,
            OperatorConnections operator,
            BiConsumer<BooleanSupplier, String> waiter,
            GroupNode master) {
        this.backend = backend;
        this.operator = operator;
        this.waiter = waiter;
        this.master = master;
        String info = operator.callOrThrow(master, "INFO", "replication").text();
        Matcher replica = FIRST_REPLICA.matcher(info);
        Matcher position = POSITION.matcher(info);
        if (!replica.find() || !position.find())
            throw new IllegalStateException(
                    "cannot lose writes: " + master + " has no connected replica");
        offset = Long.parseLong(position.group(2));
        KitUser user = master.kitUser();
        if (!user.password().isEmpty())
            handshake.add(
                    List.of(
                            "AUTH",
                            user.name().isEmpty() ? "default" : user.name(),
                            user.password()));
        handshake.add(
                List.of(
                        "REPLCONF",
                        "ip-address",
                        replica.group(1),
                        "listening-port",
                        replica.group(2)));
        handshake.add(List.of("PSYNC", position.group(1), Long.toString(offset + 1)));
    }

    /// @param waiter waits for a condition, which the text describes
    static ReplicationTap record(
            Backend backend,
            OperatorConnections operator,
            BiConsumer<BooleanSupplier, String> waiter,
            GroupNode master) {
        var tap = new ReplicationTap(backend, operator, waiter, master);
        operator.openLink(master, tap);
        tap.catchUp();
        return tap;
    }

    @Override
    public void catchUp() {
        long target = backend.currentOffset(master.port());
        waiter.accept(() -> hasReached(target), "the writes of " + master + " have been counted");
    }

    private synchronized boolean hasReached(long target) {
        if (!failure.isEmpty())
            throw new IllegalStateException(
                    "cannot count the writes of %s: %s".formatted(master, failure));
        return isStreaming && offset >= target;
    }

    @Override
    public synchronized long countAfter(long replicaOffset) {
        return offsets.stream().filter(each -> each > replicaOffset).count();
    }

    @Override
    public void stop() {
        operator.loop().execute(this::closeLink);
    }

    private synchronized void closeLink() {
        if (link != null) link.close(true);
    }

    @Override
    public synchronized void opened(Link opened) {
        link = opened;
        sendNext(opened);
    }

    /// A master refuses PSYNC while it has replies to send, so the commands go one at a time.
    private void sendNext(Link to) {
        byte[] bytes =
                ReplyFrame.array(handshake.removeFirst().stream().map(ReplyFrame::bulk).toList())
                        .bytes();
        to.write(bytes, 0, bytes.length);
        to.flush();
    }

    @Override
    public void received(Link from, Incoming bytes) {
        read(from, bytes);
        backend.eventLog().signalChange();
    }

    private synchronized void read(Link from, Incoming bytes) {
        bytes.copyTo(input.ensureWritable(bytes.length()), input.writeIndex());
        input.commitWrite(bytes.length());
        while (failure.isEmpty()) {
            int pending = input.pendingBytes();
            Arguments next = input.next();
            if (next == null) return;
            // The replies of the handshake parse as inline commands.
            String name = next.text(0).toLowerCase(Locale.ROOT);
            if (isStreaming) onCommand(name, pending - input.pendingBytes());
            else if (name.equals("+continue")) isStreaming = true;
            else if (name.equals("+ok")) sendNext(from);
            else failure = "it answered a replica's handshake with " + next.text(0);
        }
    }

    private void onCommand(String name, int length) {
        offset += length;
        if (name.equals("multi") || name.equals("exec")) isInTransaction = name.equals("multi");
        hasWrite |= !NOT_WRITES.contains(name);
        if (!hasWrite || isInTransaction) return;
        offsets.add(offset);
        hasWrite = false;
    }

    @Override
    public synchronized void refused(String reason) {
        failure = reason;
    }

    @Override
    public synchronized void closed(Link closed) {
        if (failure.isEmpty())
            failure = "it closed the replication stream; end the fault within repl-timeout";
    }
}
