package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;

import hearsay.gossip.version.Difference;
import hearsay.node.acl.Users;
import hearsay.node.config.ByteStrings;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Connection commands: authentication, protocol version and database selection.
public final class ConnectionCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("AUTH",   -2, "NOSCRIPT LOADING STALE FAST NO_AUTH SENTINEL ALLOW_BUSY",                               "", ConnectionCommands::auth),
            command("ECHO",    2, "LOADING STALE FAST",                                                                    "", ConnectionCommands::echo),
            command("HELLO",  -1, "NOSCRIPT LOADING STALE FAST NO_AUTH SENTINEL ALLOW_BUSY",                               "", ConnectionCommands::hello),
            command("PING",   -1, "FAST SENTINEL ALLOWED_IN_PUBSUB HEALTH_CHECK",                                              "", ConnectionCommands::ping),
            command("QUIT",   -1, "ALLOW_BUSY NOSCRIPT LOADING STALE FAST NO_AUTH RUNS_IN_MULTI ENDS_MULTI ALLOWED_IN_PUBSUB", "", ConnectionCommands::quit),
            command("RESET",   1, "NOSCRIPT LOADING STALE FAST NO_AUTH ALLOW_BUSY RUNS_IN_MULTI ENDS_MULTI ALLOWED_IN_PUBSUB", "", ConnectionCommands::reset),
            command("SELECT",  2, "LOADING STALE FAST",                                                                    "", ConnectionCommands::select));

    /// Commands in the cluster group that change connection state.
    public static final List<Command> CLUSTER_TABLE = List.of(
            command("ASKING",    1, "FAST KEEPS_ASKING",  "", ConnectionCommands::asking),
            command("READONLY",  1, "FAST LOADING STALE", "", ConnectionCommands::readOnly),
            command("READWRITE", 1, "FAST LOADING STALE", "", ConnectionCommands::readWrite));
    // spotless:on

    private static final String WRONG_PASSWORD =
            "WRONGPASS invalid username-password pair or user is disabled.";

    private ConnectionCommands() {}

    private static void auth(Call call) {
        if (call.argCount() > 3) throw CommandError.syntax();
        for (int i = 1; i < call.argCount(); i++) call.redact(i);
        var users = call.server().authenticator().users();
        if (call.argCount() == 2 && users.defaultUser().rights().acceptsAnyPassword()) {
            throw new CommandError(
                    "ERR AUTH <password> called without any password configured for the default"
                            + " user. Are you sure your configuration is correct?");
        }
        var user = call.argCount() == 2 ? Users.DEFAULT : ByteStrings.of(call.bytes(1));
        authenticate(call, user, call.bytes(call.argCount() - 1));
        call.reply().ok();
    }

    private static void echo(Call call) {
        call.reply().bulk(call.bytes(1));
    }

    private static void hello(Call call) {
        var session = call.session();
        var args = HelloArguments.of(call);
        var user = args.user;
        if (user != null) authenticate(call, user, call.bytes(args.passwordIndex));
        if (!session.isAuthenticated()) {
            throw new CommandError(
                    "NOAUTH HELLO must be called with the client already authenticated, otherwise"
                            + " the HELLO <proto> AUTH <user> <pass> option can be used to"
                            + " authenticate the client and select the RESP protocol version at the"
                            + " same time");
        }
        if (args.name != null) session.name(args.name);
        if (args.protocol != 0) call.reply().protocol(args.protocol);
        replyServerInfo(call);
    }

    private static void replyServerInfo(Call call) {
        var reply = call.reply();
        var server = call.server();
        boolean isSentinel = call.components().isSentinel();
        var availabilityZone =
                call.version().has(Difference.HELLO_AVAILABILITY_ZONE)
                        ? server.settings().server().availabilityZone()
                        : "";
        reply.map((isSentinel ? 6 : 7) + (availabilityZone.isEmpty() ? 0 : 1));
        reply.bulk("server");
        var version = server.settings().server().version();
        reply.bulk(version.serverName());
        reply.bulk("version");
        reply.bulk(version.number());
        reply.bulk("proto");
        reply.integer(reply.protocol());
        reply.bulk("id");
        reply.integer(call.session().id());
        reply.bulk("mode");
        reply.bulk(call.components().mode());
        if (!isSentinel) {
            reply.bulk("role");
            reply.bulk(server.conditions().isSet(Condition.REPLICA) ? "replica" : "master");
        }
        reply.bulk("modules");
        reply.array(0);
        if (availabilityZone.isEmpty()) return;
        reply.bulk("availability_zone");
        reply.bulk(availabilityZone);
    }

    private static void ping(Call call) {
        if (call.argCount() > 2) throw CommandError.wrongArity("ping");
        var reply = call.reply();
        if (call.session().kind() == Session.Kind.PUBSUB && !reply.isResp3()) {
            // In RESP2 subscriber mode, a reply must have the shape of a message.
            reply.array(2);
            reply.bulk("pong");
            reply.bulk(call.argCount() == 2 ? call.bytes(1) : hearsay.node.resp.EmptyArrays.BYTES);
        } else if (call.argCount() == 2) {
            reply.bulk(call.bytes(1));
        } else {
            reply.pong();
        }
    }

    private static void quit(Call call) {
        call.reply().ok();
        call.session().closeAfterReply();
    }

    private static void reset(Call call) {
        var session = call.session();
        if (session.isReplicated() || session.isReplica()) {
            throw new CommandError("ERR can only reset normal client connections");
        }
        call.server().clearTransaction(session);
        call.server().resetSession(session);
        call.reply().status("RESET");
    }

    private static void select(Call call) {
        long index = call.integer(1);
        if (index < Integer.MIN_VALUE || index > Integer.MAX_VALUE) {
            throw new CommandError(
                    "ERR value is out of range, value must between -2147483648 and 2147483647");
        }
        if (call.server().isClusterEnabled()
                && index != 0
                && !call.version().has(Difference.CLUSTER_DATABASES)) {
            throw new CommandError("ERR SELECT is not allowed in cluster mode");
        }
        if (index < 0 || index >= call.server().keyspaces().count()) {
            throw new CommandError("ERR DB index is out of range");
        }
        call.session().database((int) index);
        call.reply().ok();
    }

    private static void asking(Call call) {
        requireCluster(call);
        call.session().asking(true);
        call.reply().ok();
    }

    private static void readOnly(Call call) {
        if (!call.version().has(Difference.READONLY_WITHOUT_CLUSTER)) requireCluster(call);
        call.session().readOnly(true);
        call.reply().ok();
    }

    private static void readWrite(Call call) {
        if (!call.version().has(Difference.READONLY_WITHOUT_CLUSTER)) requireCluster(call);
        call.session().readOnly(false);
        call.reply().ok();
    }

    private static void requireCluster(Call call) {
        if (!call.server().isClusterEnabled()) {
            throw new CommandError("ERR This instance has cluster support disabled");
        }
    }

    private static void authenticate(Call call, String user, byte[] password) {
        var command = ByteStrings.of(call.bytes(0));
        if (!call.server().authenticator().authenticate(call.session(), user, password, command)) {
            throw new CommandError(WRONG_PASSWORD);
        }
    }

    /// The arguments of HELLO.
    ///
    /// @param protocol the requested version, or 0 to keep the current one
    private record HelloArguments(
            int protocol, @Nullable String user, int passwordIndex, @Nullable String name) {

        static HelloArguments of(Call call) {
            int protocol = call.argCount() > 1 ? protocol(call) : 0;
            @Nullable String user = null;
            @Nullable String name = null;
            int password = 0;
            for (int i = 2; i < call.argCount(); ) {
                if (call.is(i, "AUTH") && i + 2 < call.argCount()) {
                    user = ByteStrings.of(call.bytes(i + 1));
                    password = i + 2;
                    call.redact(i + 1);
                    call.redact(i + 2);
                    i += 3;
                } else if (call.is(i, "SETNAME") && i + 1 < call.argCount()) {
                    name = ClientCommands.parseClientName(call, i + 1);
                    i += 2;
                } else {
                    throw new CommandError(
                            "ERR Syntax error in HELLO option '" + call.text(i) + "'");
                }
            }
            return new HelloArguments(protocol, user, password, name);
        }

        private static int protocol(Call call) {
            long protocol =
                    call.integer(
                            1,
                            Long.MIN_VALUE,
                            Long.MAX_VALUE,
                            "ERR Protocol version is not an integer or out of range");
            if (protocol < 2 || protocol > 3) {
                throw new CommandError("NOPROTO unsupported protocol version");
            }
            return (int) protocol;
        }
    }
}
