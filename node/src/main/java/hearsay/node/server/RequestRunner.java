package hearsay.node.server;

import hearsay.node.resp.Arguments;
import hearsay.node.resp.QueuedRequests;
import java.util.function.IntConsumer;

/// Executes requests. Implemented by the dispatcher, which knows the commands and, through them,
/// all components of the node.
public interface RequestRunner {

    /// Executes one request and writes the reply to the session's reply buffer, unless the session
    /// blocks.
    void execute(Session session, Arguments request);

    /// Executes one command of an AOF, or queues it in the open transaction. The command was
    /// admitted when it first ran, so the node's present state cannot refuse or postpone it.
    void replay(Session session, Arguments request);

    /// Executes the queued requests of a transaction as part of EXEC. Admission checks were done
    /// when they were queued.
    ///
    /// @return true if the last request was rejected anyway, because the client has since lost the
    ///   permission
    boolean executeQueued(Session session, QueuedRequests queue);

    /// Returns whether the request names a known command.
    boolean isKnownCommand(Arguments request);

    /// Visits the positions of the keys of a propagated command. An unknown command has none.
    void forEachKey(Arguments request, IntConsumer visitor);

    /// Resumes a session that has been unblocked.
    void resume(Session session);
}
