package hearsay.node.actor;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorRef;
import hearsay.node.cluster.NodesConfWriter;
import hearsay.node.disk.AtomicFile;
import hearsay.node.durable.ConfigWriter;
import java.io.IOException;

/// Writes a node's nodes.conf file. Writes that must survive a power failure go to an actor that
/// waits for the disk; the node performs the others itself.
record NodesConfFileWriter(
        AtomicFile file,
        ActorRef<ConfigWriter.Command> configWriter,
        ActorRef<ConfigWriter.Response> replyTo)
        implements NodesConfWriter {

    @Override
    public void save(String nodesConf, boolean sync) {
        configWriter.tell(new ConfigWriter.Save(nodesConf, sync, replyTo));
    }

    @Override
    public boolean tryWrite(String nodesConf) throws IOException {
        file.replaceUnsynced(nodesConf.getBytes(UTF_8));
        return true;
    }

    @Override
    public void writeAtExit(String nodesConf) throws IOException {
        file.replace(nodesConf.getBytes(UTF_8));
    }
}
