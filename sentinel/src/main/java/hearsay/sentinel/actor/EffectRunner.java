package hearsay.sentinel.actor;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.eventlog.Level;
import hearsay.node.config.Settings.SetContext;
import hearsay.node.link.Links;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Log;
import hearsay.node.pubsub.PubSub;
import hearsay.node.resp.Bytes;
import hearsay.node.server.Server;
import hearsay.sentinel.member.SentinelEffect;
import hearsay.sentinel.member.SentinelEvent;
import hearsay.sentinel.script.ScriptQueue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Executes a Sentinel's effects, except for saves.
final class EffectRunner {

    /// Connect timeout. The Sentinel itself gives up on an unresponsive peer long before it
    /// expires.
    private static final long CONNECT_TIMEOUT_MILLIS = 120_000;

    private final Server server;
    private final PubSub pubsub;
    private final Links links;
    private final ScriptQueue scripts;
    private final SentinelListener listener;
    private final Consumer<SentinelEvent> events;
    private final LongConsumer wakeAfter;
    private final Map<Long, SentinelConnection> connections = new LinkedHashMap<>();
    private boolean hasUnflushedRequests;

    EffectRunner(
            NodeComponents components,
            Links links,
            ScriptQueue scripts,
            SentinelListener listener,
            Consumer<SentinelEvent> events,
            LongConsumer wakeAfter) {
        server = components.server();
        pubsub = components.pubsub();
        this.links = links;
        this.scripts = scripts;
        this.listener = listener;
        this.events = events;
        this.wakeAfter = wakeAfter;
    }

    void execute(SentinelEffect effect) {
        switch (effect) {
            case SentinelEffect.Open(long linkId, var address, _) ->
                    open(linkId, address.ip(), address.port());
            case SentinelEffect.Close(long linkId) -> close(linkId);
            case SentinelEffect.Send(long linkId, long requestId, var args) -> {
                var connection = connections.get(linkId);
                if (connection != null) connection.send(requestId, args);
                hasUnflushedRequests = true;
            }
            case SentinelEffect.EmitEvent(var level, var name, var text) ->
                    publishEvent(level, name, text);
            case SentinelEffect.Log(var level, var text) -> log(level, text);
            case SentinelEffect.RunScript(var args) -> scripts.add(args);
            case SentinelEffect.WakeAfter(long millis) -> wakeAfter.accept(millis);
            case SentinelEffect.SetLogLevel(var level) -> setLogLevel(level);
            case SentinelEffect.Crash(int status) -> listener.onCrash(status);
            case SentinelEffect.ReportMilestone(var milestone) -> listener.onMilestone(milestone);
            case SentinelEffect.Save save ->
                    throw new IllegalArgumentException("must be handled by the actor: " + save);
        }
    }

    /// Flushes the links that have new requests. This runs after every message, and both the
    /// messages and the links grow with the number of Sentinels.
    void flush() {
        if (!hasUnflushedRequests) return;
        hasUnflushedRequests = false;
        for (var connection : connections.values()) connection.flush();
    }

    private void open(long linkId, String ip, int port) {
        var connection =
                new SentinelConnection(
                        linkId,
                        event -> {
                            if (event instanceof SentinelEvent.LinkClosed)
                                connections.remove(linkId);
                            events.accept(event);
                        });
        connections.put(linkId, connection);
        links.open(ip, port, CONNECT_TIMEOUT_MILLIS, connection);
    }

    private void close(long linkId) {
        var connection = connections.remove(linkId);
        if (connection != null) connection.close();
    }

    private void publishEvent(Level level, String name, String text) {
        log(level, name + " " + text);
        if (level == Level.DEBUG || level == Level.UNLOGGED) return;
        var message = text.getBytes(UTF_8);
        pubsub.publish(new Bytes(name.getBytes(UTF_8)), message, 0, message.length);
    }

    private void log(Level level, String text) {
        switch (level) {
            case UNLOGGED -> {}
            case DEBUG -> server.log().log(Log.Level.DEBUG, text);
            case VERBOSE -> server.log().log(Log.Level.VERBOSE, text);
            case NOTICE -> server.log().log(Log.Level.NOTICE, text);
            case WARNING -> server.log().log(Log.Level.WARNING, text);
        }
    }

    private void setLogLevel(String level) {
        var _ = server.settings().set(List.of("loglevel", level), new SetContext(true, false));
    }
}
