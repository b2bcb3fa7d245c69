package hearsay.sentinel.member;

import hearsay.gossip.eventlog.Level;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import java.util.List;

/// An action that a Sentinel asks its caller to perform. Effects must be executed in order.
public sealed interface SentinelEffect {

    /// The purpose of a link.
    enum LinkKind {
        COMMANDS,
        PUBSUB
    }

    /// Connect to the IP of `address`. Answered by [SentinelEvent.LinkOpened] or
    /// [SentinelEvent.LinkClosed], never synchronously.
    record Open(long linkId, InstanceAddress address, LinkKind kind) implements SentinelEffect {}

    /// Close a link. Commands sent on it by earlier events still go out, but no more replies are
    /// expected.
    record Close(long linkId) implements SentinelEffect {}

    /// Send a command. A link that is still connecting queues it. Answered by
    /// [SentinelEvent.ReplyReceived] in sending order, unless the link closes first.
    record Send(long linkId, long requestId, List<String> args) implements SentinelEffect {
        public Send {
            args = List.copyOf(args);
        }
    }

    /// Write and sync sentinel.conf. All later effects and replies must wait until that is done.
    ///
    /// @param changeCount the number of changes in it, for each of which Redis writes the file
    record Save(SentinelSettings conf, int changeCount) implements SentinelEffect {}

    /// Emit a Sentinel event: log `name text` if the level is enabled, and publish `text` on the
    /// channel `name` unless the level is DEBUG. Scripts have their own effect.
    record EmitEvent(Level level, String name, String text) implements SentinelEffect {}

    /// Log a line without publishing it.
    record Log(Level level, String text) implements SentinelEffect {}

    /// Queue a script.
    ///
    /// @param args the script's path and arguments
    record RunScript(List<String> args) implements SentinelEffect {
        public RunScript {
            args = List.copyOf(args);
        }
    }

    /// Send [SentinelEvent.Tick] after the delay. At most one is pending.
    record WakeAfter(long millis) implements SentinelEffect {}

    /// SENTINEL CONFIG SET loglevel.
    ///
    /// @param level `debug`, `verbose`, `notice`, `warning` or `nothing`
    record SetLogLevel(String level) implements SentinelEffect {}

    /// Exit the process immediately with this status, as requested by SENTINEL SIMULATE-FAILURE. No
    /// effect follows this one.
    record Crash(int exitStatus) implements SentinelEffect {}

    /// Report a milestone to the invariant checkers. It is not logged.
    record ReportMilestone(Milestone milestone) implements SentinelEffect {}
}
