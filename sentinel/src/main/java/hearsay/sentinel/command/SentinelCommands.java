package hearsay.sentinel.command;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.node.acl.AclCommandTable;
import hearsay.node.command.Commands;
import hearsay.node.config.ConfigException;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.Settings;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.server.Blocked;
import hearsay.node.server.Server;
import hearsay.node.version.ServerVersion;
import hearsay.sentinel.member.Report;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelCommandResult;
import hearsay.sentinel.member.SentinelException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/// The commands that only a Sentinel has or that it answers differently from a data node: SENTINEL,
/// INFO, ROLE, PUBLISH.
///
/// Source: Redis documentation, "High availability with Redis Sentinel", "Sentinel commands".
public final class SentinelCommands {

    private static final String SAVE_ERROR = "ERR Failed to save config file. Check server logs.";
    private static final String ADMIN_FLAGS = "ADMIN SENTINEL ONLY_SENTINEL";

    /// Hearsay-only option: the peers that a deliberate partition cuts off from this Sentinel.
    private static final String CUT_OFF_DIRECTIVE = "hearsay-cut-off";

    /// Command table used only for name lookups. It is not bound to a Sentinel.
    private static final CommandTable LOOKUP_TABLE =
            table(new UnboundSentinelApi(), ServerVersion.DEFAULT, List.of());

    private final SentinelApi api;

    // spotless:off
    private final List<Command> table = List.of(
            command("INFO",    -1, "LOADING STALE SENTINEL",                                "", this::info).acl("DANGEROUS"),
            command("PUBLISH",  3, "PUBSUB LOADING STALE FAST MAY_REPLICATE SENTINEL PUBLISHES_MESSAGE", "", this::publish),
            command("ROLE",     1, "NOSCRIPT LOADING STALE FAST SENTINEL",                  "", this::role).acl("ADMIN DANGEROUS"),
            container("SENTINEL", -2, ADMIN_FLAGS,
                    command("CKQUORUM",                 3, ADMIN_FLAGS, "", this::checkQuorum),
                    command("CONFIG",                  -4, ADMIN_FLAGS, "", this::config),
                    command("DEBUG",                   -2, ADMIN_FLAGS, "", this::debug),
                    command("FAILOVER",                 3, ADMIN_FLAGS, "", this::failover),
                    command("FLUSHCONFIG",              2, ADMIN_FLAGS, "", this::flushConfig),
                    command("GET-MASTER-ADDR-BY-NAME",  3, ADMIN_FLAGS, "", this::masterAddress),
                    command("GET-PRIMARY-ADDR-BY-NAME", 3, ADMIN_FLAGS, "", this::masterAddress).since("-", "8.0"),
                    command("HELP",                     2, "LOADING STALE SENTINEL ONLY_SENTINEL", "", SentinelHelp::reply),
                    command("INFO-CACHE",              -3, ADMIN_FLAGS, "", this::infoCache),
                    command("IS-MASTER-DOWN-BY-ADDR",   6, ADMIN_FLAGS, "", this::isMasterDown),
                    command("IS-PRIMARY-DOWN-BY-ADDR",  6, ADMIN_FLAGS, "", this::isMasterDown).since("-", "8.0"),
                    command("MASTER",                   3, ADMIN_FLAGS, "", this::master),
                    command("MASTERS",                  2, ADMIN_FLAGS, "", this::masters),
                    command("MONITOR",                  6, ADMIN_FLAGS, "", this::monitor),
                    command("MYID",                     2, ADMIN_FLAGS, "", call -> call.reply().bulk(sentinel().myId())),
                    command("PENDING-SCRIPTS",          2, ADMIN_FLAGS, "", this::pendingScripts),
                    command("PRIMARIES",                2, ADMIN_FLAGS, "", this::masters).since("-", "8.0"),
                    command("PRIMARY",                  3, ADMIN_FLAGS, "", this::master).since("-", "8.0"),
                    command("REMOVE",                   3, ADMIN_FLAGS, "", this::remove),
                    command("REPLICAS",                 3, ADMIN_FLAGS, "", this::replicas),
                    command("RESET",                    3, ADMIN_FLAGS, "", this::reset),
                    command("SENTINELS",                3, ADMIN_FLAGS, "", this::sentinels),
                    command("SET",                     -5, ADMIN_FLAGS, "", this::set),
                    command("SIMULATE-FAILURE",        -3, ADMIN_FLAGS, "", this::simulateFailure),
                    command("SLAVES",                   3, ADMIN_FLAGS, "", this::replicas)));
    // spotless:on

    private SentinelCommands(SentinelApi api) {
        this.api = api;
    }

    /// Returns the complete command table of a Sentinel.
    public static CommandTable table(
            SentinelApi api, ServerVersion version, List<LoadedConfig.Rename> renames) {
        return Commands.sentinelTable(version, renames, new SentinelCommands(api).table);
    }

    /// Returns whether a Sentinel has a command with this name, for `rename-command`.
    public static boolean isCommand(String name) {
        return LOOKUP_TABLE.find(name) != null;
    }

    /// Returns the commands that a Sentinel's ACL rules can refer to.
    public static AclCommandTable aclCommands(ServerVersion version) {
        return table(new UnboundSentinelApi(), version, List.of()).aclView();
    }

    /// Adds the Sentinel section to the server's INFO.
    public static void addInfoSection(SentinelApi api, Server server) {
        server.info().register("Sentinel", true, text -> SentinelInfo.write(api, server, text));
    }

    private Sentinel sentinel() {
        return api.sentinel();
    }

    // ---- Queries. ----

    private void info(Call call) {
        call.reply().bulk(call.server().info().render(args(call, 1)));
    }

    private void role(Call call) {
        var names = sentinel().masterNames();
        call.reply().array(2);
        call.reply().bulk("sentinel");
        call.reply().array(names.size());
        names.forEach(call.reply()::bulk);
    }

    private void masters(Call call) {
        SentinelReplies.writeInstances(call.reply(), sentinel().masters(call.nowMillis()));
    }

    private void master(Call call) {
        var master = query(() -> sentinel().master(call.text(2), call.nowMillis()));
        SentinelReplies.writeInstance(call.reply(), master);
    }

    private void replicas(Call call) {
        var instances = query(() -> sentinel().replicas(call.text(2), call.nowMillis()));
        SentinelReplies.writeInstances(call.reply(), instances);
    }

    private void sentinels(Call call) {
        var instances = query(() -> sentinel().sentinels(call.text(2), call.nowMillis()));
        SentinelReplies.writeInstances(call.reply(), instances);
    }

    private void masterAddress(Call call) {
        Report.MasterAddress address = sentinel().masterAddress(call.text(2));
        if (address == null) {
            call.reply().nilArray();
            return;
        }
        call.reply().array(2);
        call.reply().bulk(address.host());
        call.reply().bulk(address.port());
    }

    private void checkQuorum(Call call) {
        call.reply().status(query(() -> sentinel().checkQuorum(call.text(2))));
    }

    private void infoCache(Call call) {
        var cached = sentinel().infoCache(args(call, 2), call.nowMillis());
        SentinelReplies.writeInfoCache(call.reply(), cached);
    }

    private void pendingScripts(Call call) {
        SentinelReplies.scripts(call.reply(), api.scripts().pending(call.nowMillis()));
    }

    // ---- Commands with effects. ----

    private void isMasterDown(Call call) {
        long port = call.integer(3);
        long epoch = call.integer(4);
        var answer =
                execute(
                        sentinel()
                                .isMasterDownByAddr(
                                        call.text(2), port, epoch, call.text(5), call.nowMillis()));
        SentinelReplies.writeMasterDown(call.reply(), answer);
    }

    private void publish(Call call) {
        var result = sentinel().publish(call.text(1), call.text(2), call.nowMillis());
        call.reply().integer(execute(result));
    }

    private void reset(Call call) {
        call.reply().integer(execute(sentinel().reset(call.text(2), call.nowMillis())));
    }

    private void failover(Call call) {
        execute(sentinel().failover(call.text(2), call.nowMillis()));
        call.reply().ok();
    }

    private void debug(Call call) {
        if (call.argCount() == 2) {
            SentinelReplies.pairs(call.reply(), sentinel().debug());
            return;
        }
        execute(sentinel().debug(args(call, 2)));
        call.reply().ok();
    }

    private void simulateFailure(Call call) {
        var help = execute(sentinel().simulateFailure(args(call, 2)));
        if (help.isEmpty()) {
            call.reply().ok();
            return;
        }
        call.reply().array(help.size());
        help.forEach(call.reply()::bulk);
    }

    // ---- Commands that reply once their change is on disk. ----

    private void monitor(Call call) {
        executeAndAwaitSave(
                call,
                sentinel()
                        .monitor(
                                call.text(2),
                                call.text(3),
                                call.text(4),
                                call.text(5),
                                call.nowMillis()));
    }

    private void remove(Call call) {
        executeAndAwaitSave(call, sentinel().remove(call.text(2)));
    }

    private void set(Call call) {
        executeAndAwaitSave(call, sentinel().set(call.text(2), args(call, 3), call.nowMillis()));
    }

    private void flushConfig(Call call) {
        executeAndAwaitSave(call, sentinel().flushConfig());
    }

    private void config(Call call) {
        if (call.is(2, "SET")
                && call.argCount() == 5
                && call.text(3).equalsIgnoreCase(CUT_OFF_DIRECTIVE)) {
            setCutOff(call);
        } else if (call.is(2, "SET") && call.argCount() >= 5) {
            executeAndAwaitSave(call, sentinel().configSet(args(call, 3)));
        } else if (call.is(2, "GET")) {
            var names = args(call, 3);
            var values = new LinkedHashMap<>(sentinel().configGet(names));
            if (names.contains(CUT_OFF_DIRECTIVE))
                values.putAll(call.server().settings().get(List.of(CUT_OFF_DIRECTIVE)));
            SentinelReplies.pairs(call.reply(), values);
        } else {
            throw new CommandError(
                    "ERR Only SENTINEL CONFIG GET <param> [<param> <param> ...]/ SET <param>"
                            + " <value> [<param> <value> ...] are supported.");
        }
    }

    /// Sets `hearsay-cut-off` and has the Sentinel save it to its file, like all its other
    /// settings.
    private void setCutOff(Call call) {
        try {
            var _ =
                    call.server()
                            .settings()
                            .set(
                                    List.of(CUT_OFF_DIRECTIVE, call.text(4)),
                                    new Settings.SetContext(true, false));
        } catch (ConfigException e) {
            throw new CommandError(
                    "ERR Invalid value '%s' to SENTINEL CONFIG SET '%s': %s"
                            .formatted(call.text(4), CUT_OFF_DIRECTIVE, e.text()));
        }
        executeAndAwaitSave(call, sentinel().flushConfig());
    }

    /// Executes the effects and blocks the client until the file is written, so that the reply
    /// reports the result.
    private void executeAndAwaitSave(Call call, SentinelCommandResult<String> result) {
        execute(result);
        var session = call.session();
        if (!api.isSaving()) {
            call.reply().ok();
            return;
        }
        var blockedClients = call.server().blockedClients();
        blockedClients.block(session, new Blocked.OnDisk());
        api.afterEffects(saved -> {
            if (session.isClosed()) return;
            if (!saved) {
                blockedClients.fail(session, SAVE_ERROR);
                return;
            }
            if (!session.isMuted()) session.replies().ok();
            blockedClients.unblock(session);
        });
    }

    /// Executes a command's effects, even if the command was rejected.
    private <T> T execute(SentinelCommandResult<T> result) {
        api.submitEffects(result.effects());
        var value = result.value();
        if (value == null) throw new CommandError(String.valueOf(result.error()));
        return value;
    }

    private static <T> T query(Supplier<T> supplier) {
        try {
            return supplier.get();
        } catch (SentinelException e) {
            throw new CommandError(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> args(Call call, int from) {
        var args = new ArrayList<String>();
        for (int i = from; i < call.argCount(); i++) args.add(call.text(i));
        return args;
    }
}
