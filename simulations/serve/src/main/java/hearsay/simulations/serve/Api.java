package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.client.connection.Reply;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.Endpoint;
import hearsay.simulations.serve.http.Fields;
import hearsay.simulations.serve.http.Request;
import hearsay.simulations.serve.real.RealHosting;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoints of `hearsay serve`. The resource `openapi.json` documents them.
final class Api {

    static final int DEFAULT_PAGE_SIZE = 1_000;
    static final int MAX_PAGE_SIZE = 10_000;

    private static final int MAX_REDIRECTS = 5;

    /// Matches a redirection. The groups are its kind and the port.
    private static final Pattern REDIRECT = Pattern.compile("(MOVED|ASK) [0-9]+ \\S*:([0-9]{1,5})");

    /// Matches the commands whose only effect is on later commands of their connection.
    private static final Pattern STATEFUL = Pattern.compile("(?is)select [1-9]\\d*|multi|watch .*");

    private static final List<String> COMMAND_FILTERS =
            List.of("command", "key", "client", "library", "user", "address");

    @FunctionalInterface
    private interface GroupHandler {
        JsonObject handle(ServedGroup group, Request request) throws InterruptedException;
    }

    private final GroupRegistry groups;

    Api(GroupRegistry groups) {
        this.groups = groups;
    }

    List<Endpoint> endpoints() {
        String group = "/groups/{group}";
        return List.of(
                new Endpoint("GET", "/openapi.json", _ -> HttpResponse.json(openApi())),
                new Endpoint("GET", "/groups", this::listGroups),
                new Endpoint("POST", "/groups", this::createGroup),
                new Endpoint("GET", group, inGroup(200, Api::getGroup)),
                new Endpoint("DELETE", group, this::removeGroup),
                new Endpoint("GET", group + "/nodes", inGroup(200, Api::selectNodes)),
                new Endpoint("GET", group + "/faults", inGroup(200, Api::listFaults)),
                new Endpoint("POST", group + "/faults", inGroup(201, Api::injectFault)),
                new Endpoint("GET", group + "/faults/{fault}", inGroup(200, Api::getFault)),
                new Endpoint("DELETE", group + "/faults/{fault}", inGroup(200, Api::endFault)),
                new Endpoint("GET", group + "/commands", inGroup(200, Api::listCommands)),
                new Endpoint("DELETE", group + "/commands", inGroup(200, Api::clearCommands)),
                new Endpoint("GET", group + "/executions", inGroup(200, Api::countExecutions)),
                new Endpoint("GET", group + "/doubts", inGroup(200, Api::listDoubts)),
                new Endpoint("POST", group + "/call", inGroup(200, Api::call)),
                new Endpoint("POST", group + "/wait", this::await),
                new Endpoint("GET", group + "/events", this::streamEvents),
                new Endpoint("GET", group + "/log", this::getLog));
    }

    static String openApi() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(Api.class.getResourceAsStream("openapi.json"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private Endpoint.Handler inGroup(int status, GroupHandler handler) {
        return request -> {
            ServedGroup group = groupOf(request);
            return json(status, group.run(() -> handler.handle(group, request)));
        };
    }

    private ServedGroup groupOf(Request request) {
        return groups.get(request.pathParameter("group"));
    }

    private static HttpResponse json(int status, JsonObject body) {
        return HttpResponse.json(status, body + "\n");
    }

    // --- Groups

    private HttpResponse listGroups(Request request) {
        request.fields().rejectUnknown();
        var list = groups.list().stream().map(JsonViews::group).toList();
        return json(200, new JsonObject().put("groups", list));
    }

    private HttpResponse createGroup(Request request) {
        GroupSpec spec = GroupSpec.parse(request.fields(), RealHosting::find);
        try {
            return json(201, JsonViews.group(groups.create(spec)));
        } catch (RuntimeException e) {
            throw ServedGroup.translate(e);
        }
    }

    private static JsonObject getGroup(ServedGroup group, Request request) {
        request.fields().rejectUnknown();
        return JsonViews.group(group);
    }

    private HttpResponse removeGroup(Request request) {
        var doubts = new DoubtReport(groupOf(request), request.fields());
        var unmatched =
                groups.remove(request.pathParameter("group")).nemesis().faults().stream()
                        .filter(InjectedFault::isUnmatched)
                        .map(JsonViews::fault)
                        .toList();
        return json(200, doubts.addTo(new JsonObject().put("unmatchedFaults", unmatched)));
    }

    private static JsonObject listDoubts(ServedGroup group, Request request) {
        return new DoubtReport(group, request.fields()).addTo(new JsonObject());
    }

    private static JsonObject selectNodes(ServedGroup group, Request request) {
        List<Integer> ports = group.select(request.fields().text("target").orElse("all"));
        request.fields().rejectUnknown();
        var nodes =
                group.control().nemesis().testbed().roles().snapshot().stream()
                        .filter(node -> ports.contains(node.port()))
                        .map(node -> JsonViews.node(group, node))
                        .toList();
        return new JsonObject().put("nodes", nodes);
    }

    private static JsonObject call(ServedGroup group, Request request) {
        Fields fields = request.fields();
        List<String> command = fields.texts("command");
        if (command.isEmpty()) throw Fields.missing("command", "words, as in [\"GET\", \"a\"]");
        Optional<String> target = fields.text("target");
        int database = fields.integer("database", 0, 0, Integer.MAX_VALUE);
        fields.rejectUnknown();
        if (STATEFUL.matcher(String.join(" ", command)).matches())
            throw ApiException.invalid(
                    "command",
                    "%s would be forgotten, because each call has a connection of its own; use the option database, a script, or a client"
                            .formatted(command.getFirst()));
        int port = group.selectOne(target);
        String[] args = command.toArray(String[]::new);
        Reply reply = callNode(group, port, database, false, args);
        // A caller who names a node wants that node's reply.
        for (int i = 0; i < MAX_REDIRECTS && target.isEmpty(); i++) {
            var redirect = REDIRECT.matcher(reply instanceof Reply.Failure ? reply.text() : "");
            if (!redirect.matches()) break;
            int next = Integer.parseInt(redirect.group(2));
            if (Arrays.stream(group.nodes().ports()).noneMatch(known -> known == next)) break;
            port = next;
            reply = callNode(group, port, database, redirect.group(1).equals("ASK"), args);
        }
        return new JsonObject().put("node", port).put("reply", JsonViews.reply(reply));
    }

    private static Reply callNode(
            ServedGroup group, int port, int database, boolean isAsking, String[] args) {
        if (!group.nodes().isUp(port) || group.nodes().isPaused(port))
            throw ApiException.conflict("Node " + port + " is down or paused.");
        List<List<String>> preamble = new ArrayList<>();
        if (database > 0) preamble.add(List.of("SELECT", Integer.toString(database)));
        if (isAsking) preamble.add(List.of("ASKING"));
        return group.control().callAfter(preamble, port, args);
    }

    private HttpResponse await(Request request) throws IOException, InterruptedException {
        ServedGroup group = groupOf(request);
        Fields fields = request.fields();
        Condition condition = group.run(() -> Condition.parse(fields, group));
        Duration timeout =
                fields.duration("timeout", Condition.MAX_TIMEOUT).orElse(Condition.DEFAULT_TIMEOUT);
        fields.rejectUnknown();
        group.await(condition, timeout);
        return json(200, JsonViews.group(group));
    }

    // --- Faults

    private static JsonObject listFaults(ServedGroup group, Request request) {
        request.fields().rejectUnknown();
        var faults = group.nemesis().faults().stream().map(JsonViews::fault).toList();
        return new JsonObject().put("faults", faults);
    }

    private static JsonObject injectFault(ServedGroup group, Request request)
            throws InterruptedException {
        return JsonViews.fault(group.nemesis().inject(request.fields()));
    }

    private static JsonObject getFault(ServedGroup group, Request request) {
        return JsonViews.fault(faultOf(group, request));
    }

    private static JsonObject endFault(ServedGroup group, Request request) {
        InjectedFault fault = faultOf(group, request);
        fault.fault().end();
        return JsonViews.fault(fault);
    }

    private static InjectedFault faultOf(ServedGroup group, Request request) {
        request.fields().rejectUnknown();
        String id = request.pathParameter("fault");
        return group.nemesis()
                .find(id)
                .orElseThrow(() -> ApiException.notFound("This group has no fault '" + id + "'."));
    }

    // --- The command log

    private static JsonObject listCommands(ServedGroup group, Request request) {
        Fields fields = request.fields();
        List<Integer> ports = group.select(fields.text("target").orElse("all"));
        long after = fields.longInteger("after", 0, 0, Long.MAX_VALUE);
        int limit = fields.integer("limit", DEFAULT_PAGE_SIZE, 1, MAX_PAGE_SIZE);
        var found =
                queryLog(group, fields, group.nodes()::commands).stream()
                        .filter(command ->
                                command.sequence() > after && ports.contains(command.node()))
                        .toList();
        return new JsonObject()
                .put("commands", found.stream().limit(limit).map(JsonViews::command).toList())
                .put("more", found.size() > limit);
    }

    private static JsonObject countExecutions(ServedGroup group, Request request) {
        return new JsonObject()
                .put("executions", queryLog(group, request.fields(), group.nodes()::executions));
    }

    private static <T> T queryLog(
            ServedGroup group, Fields fields, Function<Map<String, String>, T> query) {
        var filter = new LinkedHashMap<String, String>();
        for (String name : COMMAND_FILTERS)
            fields.text(name).ifPresent(text -> filter.put(name, text));
        fields.rejectUnknown();
        requireLog(group);
        try {
            return query.apply(filter);
        } catch (IllegalArgumentException e) {
            throw ApiException.ofMessage(e, "command");
        }
    }

    private static JsonObject clearCommands(ServedGroup group, Request request) {
        request.fields().rejectUnknown();
        requireLog(group);
        group.clearCommandLog();
        return new JsonObject();
    }

    private static void requireLog(ServedGroup group) {
        if (group.spec().commandLogCapacity() == 0)
            throw ApiException.conflict("This group has no command log: its commandLog is 0.");
    }

    // --- The event log

    private HttpResponse getLog(Request request) {
        request.fields().rejectUnknown();
        return HttpResponse.text(groupOf(request).nodes().eventLog());
    }

    private @Nullable HttpResponse streamEvents(Request request)
            throws IOException, InterruptedException {
        ServedGroup group = groupOf(request);
        Fields fields = request.fields();
        long first = fields.longInteger("after", 0, 0, Long.MAX_VALUE);
        boolean withCommands = fields.flag("commands", false);
        fields.rejectUnknown();
        var header = new HashMap<String, @Nullable Object>();
        header.put("Last-Event-ID", request.exchange().header("Last-Event-ID"));
        long after = new Fields(header).longInteger("Last-Event-ID", first, 0, Long.MAX_VALUE);
        group.runStream(() -> {
            request.exchange().stream(stream -> {
                var sender = new EventSender(group, stream, after);
                if (withCommands) sender.sendEventsAndCommands();
                else sender.sendEvents();
            });
            return true;
        });
        return null;
    }
}
