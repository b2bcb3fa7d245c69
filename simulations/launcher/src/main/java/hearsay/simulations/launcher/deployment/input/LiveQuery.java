package hearsay.simulations.launcher.deployment.input;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.config.ConfigRules;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeLink;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// Queries a running cluster or Sentinel group with read-only commands, and records the replies as
/// a redis-cli session. That transcript goes through the same parsers as a pasted one.
public final class LiveQuery {

    private static final int MAX_CONNECTIONS = 32;

    /// Each view lists every node, so a larger cluster is asked for only [#LARGE_CLUSTER_VIEWS] of
    /// them.
    private static final int LARGE_CLUSTER_SIZE = 100;

    private static final int LARGE_CLUSTER_VIEWS = 20;
    private static final Pattern REFUSED_LOGIN =
            Pattern.compile("NOAUTH|WRONGPASS|NOPERM|DENIED|AUTH");
    private static final String SOURCE = "the servers' replies";

    private static final String ALL_SETTINGS = "CONFIG GET *";
    private static final String ALL_USERS = "ACL LIST";
    private static final String COMMAND_INFO = "COMMAND INFO ";

    private record ServerQuery(Address server, List<String> commands) {}

    private final ClusterConnections connections;
    private final SettingsTranscript settings = new SettingsTranscript();

    private LiveQuery(ClusterConnections connections) {
        this.connections = connections;
    }

    /// @throws CommandFailedException if no seed is a cluster node or a Sentinel
    public static String transcript(ClusterConnections connections) throws InterruptedException {
        return new LiveQuery(connections).transcript();
    }

    public static Inventory read(String transcript, Optional<PlacesFile> places) {
        return InventoryReader.read(transcript, SOURCE, places);
    }

    private String transcript() throws InterruptedException {
        String lastError = "";
        for (Endpoint endpoint : connections.seeds()) {
            var seed = new Address(endpoint.host(), endpoint.port());
            try (NodeLink link = connections.connect(endpoint)) {
                Reply masters =
                        link.pipeline(List.<byte[][]>of(NodeLink.encode("SENTINEL", "MASTERS")))
                                .getFirst();
                if (!(masters instanceof Reply.Failure)) return querySentinels(seed, masters);
                return queryCluster(seed, link.call("CLUSTER", "NODES").text());
            } catch (NodeRequestException e) {
                lastError = e.text();
            }
        }
        String hint = "";
        if (lastError.contains("cluster support disabled"))
            hint = "\nIf Sentinels monitor this server, name the port of one: --port 26379";
        if (connections.access().tls().isEmpty() && lastError.contains("closed by the server"))
            hint = "\nIf it uses TLS, add --tls --cacert FILE.";
        throw new CommandFailedException(
                CommandFailedException.NO_CLUSTER, "There is no cluster: " + lastError + hint);
    }

    private String queryCluster(Address seed, String nodes) throws InterruptedException {
        var input = new ParsedInput(SOURCE);
        NodesParser.parse(Transcript.lines(nodes, false), input);
        List<ClusterView.Node> allNodes =
                input.clusterViews.stream().flatMap(view -> view.nodes().stream()).toList();
        List<ServerQuery> queries = new ArrayList<>();
        int maxViews =
                allNodes.size() > LARGE_CLUSTER_SIZE ? LARGE_CLUSTER_VIEWS : LARGE_CLUSTER_SIZE;
        for (ClusterView.Node node : allNodes) {
            boolean isSeed = node.has(ClusterView.Flag.MYSELF);
            if (!node.member().isUp() || node.has(ClusterView.Flag.HANDSHAKE)) continue;
            List<String> commands = new ArrayList<>(serverCommands(true));
            commands.addFirst("CLUSTER INFO");
            if (isSeed || queries.size() < maxViews) commands.addFirst("CLUSTER NODES");
            queries.add(new ServerQuery(isSeed ? seed : node.member().address(), commands));
        }
        return query(queries);
    }

    private String querySentinels(Address seed, Reply masters) throws InterruptedException {
        if (masters.items().isEmpty())
            throw new CommandFailedException(
                    CommandFailedException.NO_CLUSTER,
                    "The Sentinel %s monitors no master.".formatted(seed));
        List<String> commands =
                new ArrayList<>(List.of("SENTINEL MYID", "INFO server", "INFO sentinel"));
        for (Reply master : masters.items())
            for (String command : List.of("MASTER", "REPLICAS", "SENTINELS"))
                commands.add("SENTINEL %s %s".formatted(command, master.items().get(1).text()));
        String seedTranscript = query(new ServerQuery(seed, commands));
        var input = new ParsedInput(SOURCE);
        SentinelReplyParser.parse(
                LineTokens.ofReplies(Transcript.lines(seedTranscript, false)), input);
        Set<ServerQuery> queries = new LinkedHashSet<>();
        for (SentinelView view : input.sentinelViews)
            for (SentinelView.Entry entry : view.entries) {
                if (entry.hasFlag("s_down") || entry.address().port() == 0) continue;
                boolean isSentinel = entry.role() == Member.Role.SENTINEL;
                queries.add(
                        new ServerQuery(
                                entry.address(), isSentinel ? commands : serverCommands(false)));
            }
        return seedTranscript + query(List.copyOf(queries));
    }

    /// CONFIG GET does not show renamed commands, but COMMAND INFO does not find them.
    private static List<String> serverCommands(boolean isCluster) {
        List<String> commands =
                new ArrayList<>(
                        List.of("INFO server", "INFO replication", ALL_SETTINGS, ALL_USERS));
        for (String command : ConfigRules.neededCommands(isCluster))
            commands.add(COMMAND_INFO + command);
        return commands;
    }

    private String query(List<ServerQuery> queries) throws InterruptedException {
        List<Callable<String>> tasks = new ArrayList<>();
        for (ServerQuery request : queries) tasks.add(() -> query(request));
        ExecutorService executor = Executors.newFixedThreadPool(MAX_CONNECTIONS);
        try {
            var transcript = new StringBuilder();
            for (Future<String> future : executor.invokeAll(tasks)) transcript.append(future.get());
            return transcript.toString();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a query to a server failed", e.getCause());
        } finally {
            executor.shutdownNow();
        }
    }

    private String query(ServerQuery request) throws InterruptedException {
        Address server = request.server();
        var session = new StringBuilder();
        try (NodeLink link = connections.connect(new Endpoint(server.host(), server.port()))) {
            List<Reply> replies =
                    link.pipeline(
                            request.commands().stream()
                                    .map(command -> NodeLink.encode(command.split(" ", 3)))
                                    .toList());
            for (int i = 0; i < replies.size(); i++) {
                String command = request.commands().get(i);
                format(command, replies.get(i))
                        .ifPresent(reply ->
                                session.append("%s> %s\n%s\n".formatted(server, command, reply)));
            }
            return session.toString();
        } catch (NodeRequestException e) {
            // The servers behind Sentinels often have another password. A server that refuses it is
            // alive.
            return REFUSED_LOGIN.matcher(e.text()).find()
                    ? "%s> PING\n(error) %s %s\n"
                            .formatted(server, server, ConfigReplyParser.REFUSED_LOGIN)
                    : "Could not connect to Redis at %s: %s\n"
                            .formatted(server, e.text().replace('\n', ' '));
        }
    }

    /// Returns nothing for a reply that shows nothing about the server.
    private Optional<String> format(String command, Reply reply) {
        boolean isRefused = reply instanceof Reply.Failure;
        if (command.startsWith(COMMAND_INFO))
            return !isRefused && !(reply.items().getFirst() instanceof Reply.Array)
                    ? Optional.of("1) (nil)")
                    : Optional.empty();
        if (command.equals(ALL_USERS))
            return isRefused ? Optional.empty() : Optional.of(settings.formatUsers(reply.items()));
        return Optional.of(
                command.equals(ALL_SETTINGS) && !isRefused
                        ? settings.formatDirectives(reply.items())
                        : formatReply(reply));
    }

    private static String formatReply(Reply reply) {
        // An error may repeat the command, which would read as a setting without its value.
        if (reply instanceof Reply.Failure failure) return "(error) " + failure.code();
        return reply instanceof Reply.Bulk
                ? reply.text().replace("\r", "").strip()
                : reply.pretty();
    }
}
