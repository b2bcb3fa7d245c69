package hearsay.simulations.observer.protocol;

import hearsay.client.connection.Reply;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Testbed;
import hearsay.simulations.observer.eventlog.NodeNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Asks a node what it believes about a subject, with the commands that any server answers.
///
/// @param subject another node, or the node itself. A Sentinel that is asked about itself describes
///   its master
/// @param wanted the fields that are needed; the answer may have more
public record ViewQuery(
        Testbed testbed, NodeNames names, int node, int subject, Collection<String> wanted) {

    public static final String VIEW = "view";

    private static final List<String> NODES_FIELDS =
            List.of(
                    "known",
                    "role",
                    "master",
                    "flags",
                    "config-epoch",
                    "slots",
                    "connected",
                    "migrating",
                    "importing");
    private static final List<String> INFO_FIELDS = List.of("state", "epoch", "known-nodes");
    private static final List<String> REPLICATION_FIELDS =
            List.of("synced", "offset", "replicas", "replication-id");

    /// Returns the fields of a view; none if such a node has no view of others.
    public static List<String> fieldsOf(
            Topology.Kind topology, boolean isSentinel, boolean isOfItself) {
        if (isSentinel)
            return isOfItself
                    ? List.of("master", "flags", "config-epoch", "replicas", "sentinels")
                    : List.of("known", "flags");
        if (topology != Topology.Kind.CLUSTER)
            return isOfItself
                    ? List.of("role", "master", "synced", "offset", "replicas", "replication-id")
                    : List.of();
        return isOfItself
                ? Stream.of(NODES_FIELDS, INFO_FIELDS, REPLICATION_FIELDS)
                        .flatMap(List::stream)
                        .toList()
                : NODES_FIELDS.subList(0, NODES_FIELDS.indexOf("migrating"));
    }

    private record Question(String command, BiConsumer<Reply, Map<String, String>> reader) {}

    /// Exactly one of the callbacks runs.
    public void ask(
            Operator.Session session,
            boolean isSentinel,
            Consumer<Map<String, String>> onView,
            Consumer<String> onFailure) {
        var questions = new ArrayList<Question>();
        boolean isCluster = testbed.topology() == Topology.Kind.CLUSTER;
        if (isSentinel) {
            String name = testbed.operator().masterNameOf(subject);
            questions.add(new Question("SENTINEL MASTER " + name, this::readInstance));
            if (subject != node)
                for (String list : List.of("REPLICAS ", "SENTINELS "))
                    questions.add(
                            new Question(
                                    "SENTINEL " + list + name,
                                    (reply, view) ->
                                            reply.items()
                                                    .forEach(item -> readInstance(item, view))));
        } else if (!isCluster || !Collections.disjoint(wanted, REPLICATION_FIELDS)) {
            questions.add(new Question("INFO replication", this::readReplication));
        }
        if (isCluster && !Collections.disjoint(wanted, NODES_FIELDS))
            questions.add(new Question("CLUSTER NODES", this::readNodes));
        if (isCluster && !Collections.disjoint(wanted, INFO_FIELDS))
            questions.add(new Question("CLUSTER INFO", ViewQuery::readInfo));
        askNext(session, questions.iterator(), new LinkedHashMap<>(), onView, onFailure);
    }

    private void askNext(
            Operator.Session session,
            Iterator<Question> questions,
            Map<String, String> view,
            Consumer<Map<String, String>> onView,
            Consumer<String> onFailure) {
        if (!questions.hasNext()) {
            onView.accept(view);
            return;
        }
        Question question = questions.next();
        session.send(
                node,
                encode(question.command),
                reply -> {
                    try {
                        question.reader.accept(reply.orThrow(), view);
                    } catch (RuntimeException e) {
                        onFailure.accept(question.command + ": " + e.getMessage());
                        return;
                    }
                    askNext(session, questions, view, onView, onFailure);
                },
                onFailure);
    }

    private static List<byte[]> encode(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /// Asks a Sentinel or a cluster node for its ID, and records it if it answers.
    public static void learnId(
            Operator.Session session,
            int port,
            boolean isSentinel,
            NodeNames names,
            Runnable then) {
        session.send(
                port,
                encode(isSentinel ? "SENTINEL MYID" : "CLUSTER MYID"),
                reply -> {
                    if (reply instanceof Reply.Bulk id)
                        names.put(new NodeId(id.text()), Integer.toString(port));
                    then.run();
                },
                _ -> then.run());
    }

    private void readNodes(Reply reply, Map<String, String> view) {
        List<NodesConf.Entry> entries;
        try {
            entries = NodesConf.parse(reply.text()).nodes();
        } catch (NodesConf.CorruptFileException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        // If a node has changed its ID, the entry that has its address comes first.
        var found =
                entries.stream()
                        .filter(entry ->
                                subject == node
                                        ? entry.isMyself()
                                        : entry.address().port() == subject)
                        .min(Comparator.comparingInt(entry -> entry.flags() & NodeFlags.HANDSHAKE))
                        .or(() ->
                                entries.stream()
                                        .filter(entry ->
                                                names.of(entry.id())
                                                        .equals(Integer.toString(subject)))
                                        .findFirst());
        view.put("known", FieldType.format(found.isPresent()));
        found.ifPresent(entry -> {
            if ((entry.flags() & (NodeFlags.MASTER | NodeFlags.REPLICA)) != 0)
                view.put("role", (entry.flags() & NodeFlags.MASTER) != 0 ? "master" : "replica");
            view.put(
                    "master",
                    FieldType.format(Optional.ofNullable(entry.master()).map(names::of).stream()));
            view.put("flags", flags(NodeFlags.describe(entry.flags()).replace("fail?", "pfail")));
            view.put("config-epoch", Long.toString(entry.configEpoch()));
            view.put("slots", FieldType.format(entry.slots()));
            view.put("connected", FieldType.format(entry.connected()));
            if (entry.isMyself())
                for (boolean isImporting : List.of(false, true))
                    view.put(
                            isImporting ? "importing" : "migrating",
                            FieldType.format(
                                    entry.openSlots().stream()
                                            .filter(open -> open.importing() == isImporting)
                                            .map(NodesConf.OpenSlot::slot)));
        });
    }

    private static String flags(String commaSeparated) {
        return FieldType.format(
                Stream.of(commaSeparated.split(",")).filter(FieldType.wordsOf("flags")::contains));
    }

    private static void readInfo(Reply reply, Map<String, String> view) {
        view.put("state", field(reply, "cluster_state"));
        view.put("epoch", field(reply, "cluster_current_epoch"));
        view.put("known-nodes", field(reply, "cluster_known_nodes"));
    }

    private void readReplication(Reply reply, Map<String, String> view) {
        boolean isMaster = field(reply, "role").equals("master");
        view.put("role", isMaster ? "master" : "replica");
        view.put("master", isMaster ? FieldType.NONE : field(reply, "master_port"));
        view.put(
                "synced",
                FieldType.format(!isMaster && field(reply, "master_link_status").equals("up")));
        view.put("offset", field(reply, "master_repl_offset"));
        view.put("replicas", field(reply, "connected_slaves"));
        if (wanted.contains("replication-id"))
            view.put("replication-id", field(reply, "master_replid"));
    }

    private static String field(Reply info, String name) {
        return info.text()
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the reply has no " + name))
                .substring(name.length() + 1);
    }

    private void readInstance(Reply instance, Map<String, String> view) {
        view.putIfAbsent("known", "no");
        if (subject != node && !property(instance, "port").equals(Integer.toString(subject)))
            return;
        // A Sentinel goes on listing the old address of a replica that has moved.
        if ("yes".equals(view.get("known"))
                && !property(instance, "ip").equals(testbed.operator().hostOf(subject))) return;
        view.put("known", "yes");
        view.put("flags", flags(property(instance, "flags").replace("_down", "down")));
        if (subject != node) return;
        view.put("master", property(instance, "port"));
        view.put("config-epoch", property(instance, "config-epoch"));
        view.put("replicas", property(instance, "num-slaves"));
        view.put("sentinels", property(instance, "num-other-sentinels"));
    }

    private static String property(Reply instance, String name) {
        List<Reply> items =
                instance instanceof Reply.Map(var pairs)
                        ? pairs.stream()
                                .flatMap(pair -> Stream.of(pair.key(), pair.value()))
                                .toList()
                        : instance.items();
        for (int i = 0; i + 1 < items.size(); i += 2)
            if (items.get(i).text().equals(name)) return items.get(i + 1).text();
        throw new IllegalStateException("the reply has no " + name);
    }
}
