package hearsay.simulations.virtual.jvm.net;

import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.Signal;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.IllegalSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A level-triggered selector for simulated channels. Keys are selected in order of registration.
final class SimulatedSelector extends AbstractSelector {

    private final List<Key> keys = new ArrayList<>();
    private final Set<SelectionKey> selectedKeys = new LinkedHashSet<>();
    private final Signal changed = new Signal();
    private boolean isWakeupPending;

    SimulatedSelector(SelectorProvider provider) {
        super(provider);
    }

    @Override
    protected SelectionKey register(
            AbstractSelectableChannel channel, int ops, @Nullable Object attachment) {
        requireOpen();
        if (!(channel instanceof Pollable pollable)) throw new IllegalSelectorException();
        var key = new Key(channel, ops);
        key.attach(attachment);
        keys.add(key);
        pollable.addListener(() -> {
            if (key.isValid() && key.readyInterests() != 0) changed.signalAll();
        });
        return key;
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(new LinkedHashSet<>(keys));
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selectedKeys;
    }

    @Override
    public int selectNow() {
        requireOpen();
        Scheduler.current().onPoll();
        isWakeupPending = false;
        return selectReadyKeys();
    }

    @Override
    public int select() {
        return select(0);
    }

    @Override
    public int select(long timeoutMillis) {
        if (timeoutMillis < 0) throw new IllegalArgumentException("Negative timeout");
        requireOpen();
        var thread = Scheduler.current();
        thread.onPoll();
        long deadline = thread.deadlineOfTimeout(timeoutMillis);
        while (isOpen()
                && !isWakeupPending
                && !thread.identity().isInterrupted()
                && thread.nanoTime() < deadline
                && !isAnyKeyReady()) changed.await(deadline);
        isWakeupPending = false;
        return selectReadyKeys();
    }

    @Override
    public Selector wakeup() {
        isWakeupPending = true;
        changed.signalAll();
        return this;
    }

    @Override
    protected void implCloseSelector() {
        for (var key : keys) deregister(key);
        keys.clear();
        selectedKeys.clear();
        changed.signalAll();
    }

    private boolean isAnyKeyReady() {
        removeCancelledKeys();
        for (var key : keys) if (key.readyInterests() != 0) return true;
        return false;
    }

    /// Returns the number of keys whose ready operations have changed.
    private int selectReadyKeys() {
        removeCancelledKeys();
        int updated = 0;
        for (var key : keys) {
            int ready = key.readyInterests();
            if (ready == 0) continue;
            int before = selectedKeys.add(key) ? 0 : key.readyOps;
            key.readyOps = before | ready;
            if (key.readyOps != before) updated++;
        }
        return updated;
    }

    private void removeCancelledKeys() {
        if (cancelledKeys().isEmpty()) return;
        for (var key : cancelledKeys()) {
            deregister((Key) key);
            keys.remove(key);
            selectedKeys.remove(key);
        }
        cancelledKeys().clear();
    }

    private void requireOpen() {
        if (!isOpen()) throw new ClosedSelectorException();
    }

    private final class Key extends AbstractSelectionKey {

        private final SelectableChannel channel;
        private int interestOps;
        private int readyOps;

        Key(SelectableChannel channel, int interestOps) {
            this.channel = channel;
            this.interestOps = interestOps;
        }

        int readyInterests() {
            return ((Pollable) channel).readyOps() & interestOps;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return SimulatedSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interestOps;
        }

        @Override
        public SelectionKey interestOps(int ops) {
            requireValid();
            if ((ops & ~channel.validOps()) != 0) throw new IllegalArgumentException();
            interestOps = ops;
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return readyOps;
        }

        private void requireValid() {
            if (!isValid()) throw new CancelledKeyException();
        }
    }
}
