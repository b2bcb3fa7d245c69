package hearsay.node.cluster;

import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.diary.Happening;
import hearsay.gossip.member.Carrier;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.Member;
import hearsay.gossip.model.Address;
import hearsay.gossip.view.Ease;
import hearsay.node.bus.Bus;
import hearsay.node.disk.EffectQueue;
import hearsay.node.port.Log;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Carries out what a [Member] decides, in order.
///
/// Nothing that stands behind a save happens before the file is written: a vote or an epoch that
/// was said must not be forgotten by a crash. See [EffectQueue]. Until then the member is told
/// nothing either, as Redis stands still in fsync: while it cannot ask, it must not take it for
/// silence, in which no peer gets an answer. What came meanwhile is heard afterwards, and only then
/// does the clock tick.
///
/// Clients are served meanwhile, but not for longer than the node timeout: after that a member that
/// says nothing may have been replaced.
///
/// Source: Redis Cluster specification, "Replica election and promotion".
public final class Membership {

    private static final long NEVER = -1;

    private final Member member;
    private final Bus bus;
    private final NodesConfWriter keeper;
    private final Hands hands;
    private final Log log;
    private final LinkBuffers buffers;
    private final EffectQueue<Effect> effects = new EffectQueue<>(this::carryOut);

    /// What came during a save, or while the node loaded its data.
    private final ArrayDeque<Event> unheard = new ArrayDeque<>();

    private final PacketFilter packets = new PacketFilter();

    /// The first tick that came during a save.
    private long missedTick = NEVER;

    /// Of a manual failover: a replica waits for this offset, its master for the end of writes.
    private long awaitedOffset = NEVER;

    private boolean pausedForOffset;
    private boolean savedIsAwaited;
    private boolean isLoading;
    private int orders;

    public Membership(Member member, Bus bus, NodesConfWriter keeper, Hands hands, Log log) {
        this.member = member;
        this.bus = bus;
        this.buffers = new LinkBuffers(bus);
        this.keeper = keeper;
        this.hands = hands;
        this.log = log;
        member.carriedBy(new OwnBus());
    }

    /// What heartbeats without packets change, null if there are to be none now.
    public @Nullable Ease ease() {
        return isIdle() ? member.ease() : null;
    }

    public Member member() {
        return member;
    }

    /// What it is made not to hear.
    public PacketFilter packets() {
        return packets;
    }

    public LinkBuffers buffers() {
        return buffers;
    }

    /// To be called once, before any event.
    public void start(long nowMillis) {
        perform(member.start(nowMillis));
    }

    /// Every 100 ms.
    public void tick(long nowMillis) {
        if (isSaving()) {
            if (missedTick == NEVER) missedTick = nowMillis;
            // Not behind the save: the file knows nothing of it, and clients must.
            for (var effect : member.standStill(nowMillis - missedTick, nowMillis)) {
                carryOut(effect);
            }
            return;
        }
        if (buffers.isLimited()) freeFullLinks(nowMillis);
        perform(member.on(new Event.Tick(hands.replication()), nowMillis));
        answerPause(nowMillis);
        checkOffset(nowMillis);
    }

    /// Before the tick, which opens them anew.
    private void freeFullLinks(long nowMillis) {
        for (var link : member.links()) {
            long bytes = buffers.bytes(link.link());
            if (!buffers.isFull(link)) continue;
            log.happened(new Happening.LinkFreed(link.direction(), link.node(), bytes));
            breakLink(link.link(), nowMillis);
        }
    }

    public void on(Event event, long nowMillis) {
        if (event instanceof Event.Received(long link, var message) && packets.drops(message)) {
            log.warning("Dropping packet that matches debug drop filter");
            if (packets.isClosing()) breakLink(link, nowMillis);
            return;
        }
        if (isLoading && event instanceof Event.LinkClosed(long link)) forget(link);
        if (isLoading || isSaving()) {
            unheard.add(event);
            return;
        }
        perform(decide(event, nowMillis));
        answerPause(nowMillis);
        checkOffset(nowMillis);
    }

    /// Whether the member need not hear of the turns to come, but for [#rest], until something
    /// happens.
    public boolean isAtRest() {
        boolean isBusy = !isIdle() || buffers.isLimited();
        member.suspendEase(isBusy);
        if (isBusy) return false;
        member.replicationIs(hands.replication());
        return true;
    }

    /// In place of a tick of a member that [is at rest][#isAtRest]; returns false if it must be
    /// told of this one.
    public boolean rest(long nowMillis) {
        if (!member.isAtRest()) return false;
        perform(member.rest(nowMillis));
        return true;
    }

    /// Another number whenever the member has done more than to send packets and to log.
    public int orders() {
        return orders;
    }

    /// Hears a PING and answers it within this call, see [Member#answer]; null if it has to be told
    /// as an event.
    public @Nullable Pong answer(long link, Ping ping, long nowMillis) {
        return isIdle() ? member.answer(link, ping, nowMillis) : null;
    }

    /// Hears the answer to a PING, see [Member#hear]; false if it has to be told as an event.
    public boolean hear(long link, Pong pong, long nowMillis) {
        return isIdle() && member.hear(link, pong, nowMillis);
    }

    /// Accepts a link and answers the first PING on it within this call, see [Member#welcome].
    ///
    /// @param turn carries out what else follows, if anything does
    /// @return null if the answer follows too
    public @Nullable Pong welcome(
            Event.LinkAccepted link, Ping greeting, long nowMillis, Consumer<Runnable> turn) {
        var decided = member.welcome(link, greeting, nowMillis);
        if (decided.size() == 1
                && decided.getFirst() instanceof Effect.Send(long by, Pong answer)
                && by == link.link()
                && member.knows(by, greeting)) return answer;
        turn.accept(() -> perform(decided));
        return null;
    }

    /// Whether the member hears everything, and nothing waits for what it hears.
    private boolean isIdle() {
        if (isLoading || isSaving() || packets.isOn()) return false;
        return !pausedForOffset && awaitedOffset < 0;
    }

    /// The node loads its data: until it [has][#loaded] it answers no other node, and is taken for
    /// dead if it takes too long. Then a replica serves in its place.
    public void loads() {
        isLoading = true;
    }

    public void loaded(long nowMillis) {
        isLoading = false;
        if (!isSaving()) catchUp(nowMillis);
    }

    /// Others give up a link that brings no answer.
    private void forget(long link) {
        unheard.removeIf(event ->
                switch (event) {
                    case Event.LinkAccepted accepted -> accepted.link() == link;
                    case Event.Received received -> received.link() == link;
                    default -> false;
                });
    }

    /// Ends a link as if it had broken; an unknown number is ignored.
    public void breakLink(long link, long nowMillis) {
        bus.close(link);
        on(new Event.LinkClosed(link), nowMillis);
    }

    /// The keeper has written what it was given last.
    public void saved(long nowMillis) {
        effects.saved(true);
        answerPause(nowMillis);
        if (!isLoading && !isSaving()) catchUp(nowMillis);
    }

    /// Runs `then` when all that was decided until now is in the file.
    public void whenSaved(Runnable then) {
        effects.then(well -> then.run());
    }

    /// Hears all that came during a save before it carries out what follows from it: one more save
    /// may do for all.
    private void catchUp(long nowMillis) {
        var decided = new ArrayList<Effect>();
        while (!unheard.isEmpty()) decided.addAll(decide(unheard.remove(), nowMillis));
        effects.add(decided);
        answerPause(nowMillis);
        boolean missed = missedTick != NEVER;
        missedTick = NEVER;
        if (missed) tick(nowMillis);
    }

    private List<Effect> decide(Event event, long nowMillis) {
        linkChanged(event);
        return member.on(event, nowMillis);
    }

    /// A member that was asked to pause its clients is told where the data end, as soon as it does
    /// not change any more.
    private void answerPause(long nowMillis) {
        if (!pausedForOffset || isSaving() || !hands.isSettled()) return;
        pausedForOffset = false;
        perform(member.on(new Event.OffsetIs(hands.replication().offset()), nowMillis));
    }

    /// Looks whether all is here that the master had when it stopped. To be called when something
    /// has come of its stream, too: its clients wait, and should not wait for the next tick.
    public void checkOffset(long nowMillis) {
        if (awaitedOffset < 0 || isSaving()) return;
        long offset = hands.replication().offset();
        if (offset < awaitedOffset) return;
        awaitedOffset = NEVER;
        on(new Event.OffsetIs(offset), nowMillis);
    }

    /// The turn is over, and its replies have left. What the member says of its file it says now: a
    /// client that moves thousands of slots need not wait for the members that hear of them.
    public void endTurn(long nowMillis) {
        if (!savedIsAwaited || isSaving()) return;
        savedIsAwaited = false;
        perform(member.on(new Event.Saved(), nowMillis));
    }

    /// All data was replaced by the master's, who knows what is open.
    public void closeSlots(long nowMillis) {
        perform(member.closeSlots(nowMillis));
    }

    /// Whether something waits for the file.
    public boolean isSaving() {
        return effects.isSaving();
    }

    public void saveFailed(String reason) {
        hands.cannotSave(reason);
    }

    /// Carries out effects, after those that are still waiting.
    public void perform(List<Effect> decided) {
        effects.add(decided);
    }

    /// Whether a save was begun.
    private boolean carryOut(Effect effect) {
        if (!(effect instanceof Effect.Send || effect instanceof Effect.Diary)) orders++;
        switch (effect) {
            case Effect.OpenLink(long link, var address) -> {
                buffers.opens(link);
                bus.open(link, address);
            }
            case Effect.CloseLink(long link) -> {
                buffers.closed(link);
                bus.close(link);
            }
            case Effect.Send(long link, var message) -> buffers.send(link, message);
            case Effect.Save save -> {
                return !write(save);
            }
            case Effect.AwaitSaved() -> savedIsAwaited = true;
            case Effect.ReplicateFrom(var master, var address) -> hands.replicateFrom(address);
            case Effect.BecomeMaster() -> hands.becomeMaster();
            case Effect.DropKeysInSlots(var slots) -> hands.dropKeys(slots);
            case Effect.DropAllKeys() -> hands.dropAllKeys();
            case Effect.PauseClients(long untilMillis) -> {
                hands.pauseWrites(untilMillis);
                pausedForOffset = true;
            }
            case Effect.ResumeClients() -> {
                pausedForOffset = false;
                awaitedOffset = NEVER;
                hands.resumeWrites();
            }
            case Effect.AwaitOffset(long offset) -> awaitedOffset = offset;
            case Effect.Publish(var channel, var message, boolean sharded) ->
                    hands.publish(channel, message, sharded);
            case Effect.SlotsChanged(var slots) -> {
                hands.slotsChanged(slots);
                hands.routesChanged();
            }
            case Effect.StateChanged(boolean ok) -> {
                hands.routesChanged();
            }
            case Effect.Diary(var happening) -> log.happened(happening);
        }
        return false;
    }

    /// The last state that waits to be saved is written at once and stands for all before it.
    ///
    /// @return whether it is written; otherwise a save has begun
    private boolean write(Effect.Save first) {
        var last = first;
        boolean sync = first.sync();
        for (var later : effects.take(Effect.Save.class)) {
            last = later;
            sync |= later.sync();
        }
        var text = last.conf().text();
        if (!sync) {
            try {
                if (keeper.write(text)) return true;
            } catch (IOException failed) {
                saveFailed(String.valueOf(failed.getMessage()));
                return false;
            }
        }
        keeper.save(text, sync);
        return false;
    }

    /// The bus as the member uses it within its ticks.
    private final class OwnBus implements Carrier {

        @Override
        public boolean exchange(long link) {
            return bus.exchange(link);
        }

        @Override
        public boolean open(Effect.OpenLink link) {
            return bus.greet(link.link(), link.address());
        }

        @Override
        public boolean refuses(Address address) {
            return bus.refuses(address);
        }

        @Override
        public int openings() {
            return bus.openings();
        }
    }

    private void linkChanged(Event event) {
        switch (event) {
            case Event.LinkOpened(long link) -> buffers.opened(link);
            case Event.LinkClosed(long link) -> buffers.closed(link);
            default -> {}
        }
    }
}
