package hearsay.node.fault;

import hearsay.node.fault.ClientFaultRule.Action;
import hearsay.node.fault.ClientFaultRule.CutReply;
import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.DelayReply;
import hearsay.node.fault.ClientFaultRule.DropReply;
import hearsay.node.fault.ClientFaultRule.ErrorReply;
import hearsay.node.fault.ClientFaultRule.RefuseConnections;
import hearsay.node.fault.ClientFaultRule.ResetConnection;
import hearsay.node.fault.ClientFaultRule.Silence;
import hearsay.node.fault.ClientFaultRule.SlowReply;
import hearsay.node.resp.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// The HEARSAY command, with which another process manages the [ClientFaults] of a node or a proxy.
/// This class is both ends of that private protocol. A reply is an error or an array of strings.
public final class FaultControl {

    public static final String COMMAND = "HEARSAY";

    public static final int PAGE_SIZE = 10_000;

    /// The first word of a reply that gives a reason instead of a count.
    private static final String UNCERTAIN = "uncertain";

    private FaultControl() {}

    // --- The caller's end

    /// @param id an unused ID from 1, so that the rule can have the same one on every node
    public static String[] addRequest(long id, ClientFaultRule rule) {
        return addRequest(id, rule, Set.of());
    }

    /// @param nodes the ports of a proxy that the rule applies to; empty for all
    public static String[] addRequest(long id, ClientFaultRule rule, Set<Integer> nodes) {
        return request("ADD").add(id).addRule(rule).addList(new TreeSet<>(nodes)).toArray();
    }

    /// The reply is `1` if the rule existed, otherwise `0`.
    public static String[] removeRequest(long id) {
        return request("REMOVE").add(id).toArray();
    }

    public static String[] clearRequest() {
        return request("CLEAR").toArray();
    }

    /// The reply is for [#parseList].
    public static String[] listRequest() {
        return request("LIST").toArray();
    }

    public static String[] startLogRequest(int capacity) {
        return request("START-LOG").add(capacity).toArray();
    }

    public static String[] stopLogRequest() {
        return request("STOP-LOG").toArray();
    }

    /// Asks for one page of the log, so that no reply takes much of the server's time or memory.
    /// The reply is for [#parseLog], and has fewer than [#PAGE_SIZE] commands only on the last
    /// page.
    ///
    /// @param after the sequence number of the previous page's last command, or 0
    public static String[] findRequest(CommandFilter filter, long after) {
        return request("FIND").addFilter(filter).add(after).toArray();
    }

    /// The reply is for [#parseCount].
    ///
    /// @param nodes the ports of a proxy whose commands count; empty for all
    public static String[] countRequest(CommandFilter filter, Set<Integer> nodes) {
        return request("COUNT").addFilter(filter).addList(new TreeSet<>(nodes)).toArray();
    }

    /// The reply lists the ports that lead to a proxy's servers. It is empty for a node.
    public static String[] portsRequest() {
        return request("PORTS").toArray();
    }

    private static Writer request(String subcommand) {
        return new Writer().add(COMMAND, subcommand);
    }

    public static List<ClientFaults.Status> parseList(List<String> reply) {
        var statuses = new ArrayList<ClientFaults.Status>();
        for (var in = new Reader(reply); in.hasNext(); ) {
            statuses.add(
                    new ClientFaults.Status(
                            in.number(), in.rule(), in.ports(), in.number(), in.number()));
        }
        return statuses;
    }

    /// Returns the number of matching commands that were executed.
    ///
    /// @throws UncertainCountException if the log cannot tell
    public static int parseCount(List<String> reply) {
        if (reply.getFirst().equals(UNCERTAIN)) throw new UncertainCountException(reply.get(1));
        return Integer.parseInt(reply.getFirst());
    }

    public static List<LoggedCommand> parseLog(List<String> reply) {
        var commands = new ArrayList<LoggedCommand>();
        for (var in = new Reader(reply); in.hasNext(); ) {
            commands.add(
                    new LoggedCommand(
                            in.number(),
                            in.number(),
                            in.integer(),
                            in.number(),
                            in.text(),
                            in.text(),
                            in.text(),
                            in.text(),
                            in.text(),
                            in.list(),
                            in.list(),
                            LoggedCommand.Outcome.valueOf(in.text()),
                            in.text(),
                            LoggedCommand.Delivery.valueOf(in.text()),
                            in.number()));
        }
        return commands;
    }

    // --- The server's end

    /// Executes a HEARSAY command and returns its encoded reply.
    public static byte[] execute(ClientFaults faults, Arguments request) {
        return execute(faults, List.of(), request);
    }

    static byte[] execute(ClientFaults faults, Collection<Integer> proxyPorts, Arguments request) {
        var args = IntStream.range(1, request.count()).mapToObj(request::text).toList();
        try {
            return encode(execute(faults, proxyPorts, new Reader(args)).words);
        } catch (NoSuchElementException _) {
            return ReplyFrame.line("-ERR wrong number of arguments for 'hearsay' command").bytes();
        } catch (IllegalArgumentException | IllegalStateException invalid) {
            var message = String.valueOf(invalid.getMessage()).replaceAll("[\r\n]", " ");
            return ReplyFrame.line("-ERR " + message).bytes();
        }
    }

    /// Encodes a successful reply.
    public static byte[] encode(List<String> words) {
        return ReplyFrame.array(words.stream().map(ReplyFrame::bulk).toList()).bytes();
    }

    private static Writer execute(ClientFaults faults, Collection<Integer> proxyPorts, Reader in) {
        var out = new Writer();
        var subcommand = in.text();
        switch (subcommand) {
            case "ADD" -> faults.add(in.number(), in.rule(), in.ports());
            case "REMOVE" -> out.add(faults.remove(in.number()) ? 1 : 0);
            case "CLEAR" -> faults.clear();
            case "LIST" -> {
                for (var status : faults.list()) {
                    out.add(status.id()).addRule(status.rule()).addList(status.nodes());
                    out.add(status.matched(), status.applied());
                }
            }
            case "PORTS" -> out.add(proxyPorts.toArray());
            case "START-LOG" -> faults.log().start(in.integer());
            case "STOP-LOG" -> faults.log().stop();
            case "FIND" ->
                    faults.log().find(in.filter(), in.number(), PAGE_SIZE).forEach(out::addCommand);
            case "COUNT" -> {
                try {
                    out.add(faults.log().executions(in.filter(), in.ports()));
                } catch (UncertainCountException uncertain) {
                    out.add(UNCERTAIN, String.valueOf(uncertain.getMessage()));
                }
            }
            default ->
                    throw new IllegalArgumentException(
                            "unknown subcommand '%s'; use ./hearsay fault".formatted(subcommand));
        }
        return out;
    }

    private static final class Writer {

        final List<String> words = new ArrayList<>();

        Writer add(Object... values) {
            for (var value : values) words.add(value.toString());
            return this;
        }

        Writer addList(Collection<?> values) {
            return add(values.size()).add(values.toArray());
        }

        Writer addRule(ClientFaultRule rule) {
            add(rule.action().keyword());
            switch (rule.action()) {
                case RefuseConnections _ -> {}
                case ResetConnection _ -> {}
                case Silence _ -> {}
                case ErrorReply error -> add(error.error());
                case DelayCommand delay -> add(delay.by().toNanos());
                case DropReply drop -> add(drop.keepOpen());
                case CutReply cut -> add(cut.bytes(), cut.keepOpen());
                case DelayReply delay -> add(delay.by().toNanos());
                case SlowReply slow -> add(slow.bytesPerSecond());
            }
            return addFilter(rule.filter()).add(rule.skip(), rule.times(), rule.probability());
        }

        Writer addFilter(CommandFilter filter) {
            addList(filter.commands());
            return add(
                    filter.key(),
                    filter.client(),
                    filter.library(),
                    filter.user(),
                    filter.address());
        }

        void addCommand(LoggedCommand command) {
            add(command.sequence(), command.timeMillis(), command.node(), command.connection());
            add(command.address(), command.client(), command.library(), command.user());
            add(command.command()).addList(command.args()).addList(command.keys());
            add(command.outcome(), command.reply(), command.delivery(), command.faultId());
        }

        String[] toArray() {
            return words.toArray(String[]::new);
        }
    }

    private static final class Reader {

        private final Iterator<String> words;

        Reader(List<String> words) {
            this.words = words.iterator();
        }

        boolean hasNext() {
            return words.hasNext();
        }

        String text() {
            return words.next();
        }

        long number() {
            return Long.parseLong(text());
        }

        int integer() {
            return Integer.parseInt(text());
        }

        List<String> list() {
            var list = new ArrayList<String>();
            for (int count = integer(); count > 0; count--) list.add(text());
            return List.copyOf(list);
        }

        Set<Integer> ports() {
            return new TreeSet<>(list().stream().map(Integer::valueOf).toList());
        }

        ClientFaultRule rule() {
            return new ClientFaultRule(
                    action(), filter(), number(), number(), Double.parseDouble(text()));
        }

        private Action action() {
            var keyword = text();
            return switch (keyword) {
                case "refuse-connections" -> new RefuseConnections();
                case "reset-connection" -> new ResetConnection();
                case "silence" -> new Silence();
                case "error-reply" -> new ErrorReply(text());
                case "delay-command" -> new DelayCommand(Duration.ofNanos(number()));
                case "drop-reply" -> new DropReply(Boolean.parseBoolean(text()));
                case "cut-reply" -> new CutReply(number(), Boolean.parseBoolean(text()));
                case "delay-reply" -> new DelayReply(Duration.ofNanos(number()));
                case "slow-reply" -> new SlowReply(number());
                default -> throw new IllegalArgumentException("unknown fault '" + keyword + "'");
            };
        }

        CommandFilter filter() {
            return new CommandFilter(list(), text(), text(), text(), text(), text());
        }
    }
}
