package hearsay.node.actor;

import akka.actor.typed.ActorRef;
import hearsay.node.cluster.NodesConfWriter;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import hearsay.node.durable.ConfigWriter.Response;
import hearsay.node.durable.ConfigWriter.SaveFailed;
import hearsay.node.durable.ConfigWriter.Saved;
import java.util.List;

/// A writer used when the node's owner writes nodes.conf at process exit; see
/// [hearsay.gossip.member.FastPath#writesNodesConfOnExit]. A save takes the usual time and may
/// fail, but writes nothing.
record DeferredNodesConfWriter(AtomicFile file, ActorRef<Response> replyTo)
        implements NodesConfWriter {

    @Override
    public void save(String nodesConf, boolean sync) {
        // Sync as many times as replacing a file does; see AtomicFile.
        Step step = () -> file.disk().syncDirectory(Disk.parentOf(file.path()));
        file.disk()
                .background()
                .submit(sync ? List.of(step, step) : List.of())
                .whenComplete((_, failure) ->
                        replyTo.tell(
                                failure == null
                                        ? new Saved()
                                        : new SaveFailed(String.valueOf(failure.getMessage()))));
    }

    @Override
    public boolean tryWrite(String nodesConf) {
        return true;
    }
}
