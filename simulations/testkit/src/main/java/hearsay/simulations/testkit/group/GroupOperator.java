package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.OtherDatabases;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.testbed.Operator;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Sends the nemesis' commands to the nodes of a group.
record GroupOperator(Group group) implements Operator {

    /// A command that blocks, or changes the state of its connection, affects no other session.
    @Override
    public Session open() {
        var connections = group.backend().openOwnOperator();
        return new Session() {
            @Override
            public void send(
                    int port,
                    List<byte[]> command,
                    Consumer<Reply> onReply,
                    Consumer<String> onFailure) {
                var node = group.node(port);
                List<String> words =
                        command.stream()
                                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                                .toList();
                Reply reply;
                try {
                    if (!node.isResponsive())
                        throw new IllegalStateException("it is down or paused");
                    group.backend().checkCommand(port, words);
                    reply = connections.call(node, command.toArray(byte[][]::new));
                } catch (IllegalStateException e) {
                    onFailure.accept(String.valueOf(e.getMessage()));
                    return;
                }
                onReply.accept(group.backend().asClientSees(words, reply));
            }

            @Override
            public void close() {
                connections.close();
            }
        };
    }

    @Override
    public void sendLine(int port, String line, Consumer<Outcome> onOutcome) {
        group.beforeCommand(line.strip().split("\\s+", 3));
        Operator.super.sendLine(port, line, onOutcome);
    }

    @Override
    public String hostOf(int port) {
        return GroupNode.HOST;
    }

    @Override
    public List<String> migrateLogin(int port) {
        return group.node(port).kitUser().migrateAuthArgs();
    }

    @Override
    public Optional<MigrationDialect> migrationDialect() {
        var dialects =
                group.nodes().stream()
                        .filter(GroupNode::isResponsive)
                        .map(node ->
                                MigrationDialect.of(group.backend().differencesOf(node.port())))
                        .distinct()
                        .toList();
        return dialects.size() == 1 ? dialects.getFirst() : Optional.empty();
    }

    @Override
    public boolean hasKeysInOtherDatabases(int port, int slot) {
        var node = group.node(port);
        return node.isResponsive()
                && OtherDatabases.haveKeys(group.operator().call(node, "INFO", "keyspace").text());
    }

    @Override
    public String masterNameOf(int port) {
        return ((HostedServers) group).masterName();
    }

    @Override
    public void replaceManagedMaster(
            Optional<OldConnections> oldConnections, Runnable onCompleted) {
        var managed = (HostedManagedPrimary) group;
        if (oldConnections.isPresent()) managed.failover(oldConnections.get().keyword());
        else managed.failover();
        onCompleted.run();
    }
}
